package io.ozone.cli.s3;

import io.ozone.cli.RemainingTokens;
import io.ozone.client.OzoneClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = {
            "Delete the secret of an access id. The S3 gateway then refuses requests signed with it.",
            "",
            "If the access id is the name of its user, the command also deletes the keys that IAM has created for that"
                    + " user. 'ozone iam key delete' deletes only one key."
        },
        footerHeading = "%nExample:%n",
        footer = "  ozone s3 revokesecret --user alice")
final class RevokeSecret extends SecretAction {
    @Option(
            names = {"-y", "--yes"},
            description =
                    "Has no effect, because the command never asks for confirmation. Accepted for existing scripts.")
    private boolean yes;

    @Override
    void run(OzoneClient client, String accessId) {
        client.revokeS3Secret(accessId);
        output().done("Secret of " + accessId + " revoked.", Map.of("accessId", accessId));
        RemainingTokens.warning(client, accessId).ifPresent(text -> note("%s", text));
    }
}
