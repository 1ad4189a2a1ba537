package io.ozone.cli.iam;

import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone iam key policy}. */
@Command(
        description = "Show or set the policy of one access key. The key and its sessions may do only what both this"
                + " policy and the user's permissions allow, and can't change identities.",
        footerHeading = IamAction.EXAMPLES,
        footer = {"  ozone iam key policy backup-job", "  ozone iam key policy backup-job read-only.json"})
final class KeyPolicy extends IamAction {
    @Parameters(index = "0", paramLabel = "ACCESS_ID", description = "The key's id, as 'ozone iam key list' shows it.")
    private String accessId = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "The new policy; - is standard input.")
    private Optional<String> file = Optional.empty();

    @Option(names = "--remove", description = "Remove the policy, so that the key has all permissions of its user.")
    private boolean remove;

    @Override
    void run(OzoneClient client, Iam iam) throws IOException {
        String user = KeyCommands.userOf(client, accessId);
        if (remove || file.isPresent()) {
            String document = file.isPresent() ? readDocument(file.get()) : "";
            if (remove ? file.isPresent() : document.isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "Give either a file with a policy, or --remove; the file is '%s'", file.orElseThrow());
            }
            iam.change(rows -> AccessKeys.setPolicy(rows, user, accessId, document));
        }
        String policy =
                iam.run(rows -> AccessKeys.get(rows, user, accessId)).getKey().getPolicy();
        output().lines(
                        policy.isEmpty() ? "Key " + accessId + " has all permissions of user " + user + "." : policy,
                        Map.of("accessId", accessId, "user", user, "policy", policy));
    }
}
