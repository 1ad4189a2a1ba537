package io.ozone.cli.s3;

import io.ozone.cli.DurationText;
import io.ozone.cli.S3Secrets;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.text.TextFile;
import io.ozone.wire.om.IdentityList;
import io.ozone.wire.om.ReadIdentitiesQuery;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = "Set the S3 secret of an access id. Without --secret, generate a random secret and show it.",
        footerHeading = "%nExamples:%n",
        footer = {"  ozone s3 setsecret --user alice --secret - < alice.secret", "  ozone s3 setsecret --keep-former 1d"
        })
final class SetSecret extends SecretAction {
    private static final int SHORTEST = 8;

    @Option(
            names = {"-s", "--secret", "--secretKey"},
            paramLabel = "SECRET",
            description = "At least " + SHORTEST
                    + " characters (default: a random secret). With -, the command reads the secret from the first line"
                    + " of standard input, which hides it from other users of this host.")
    private String secret;

    @Option(
            names = "--keep-former",
            paramLabel = "TIME",
            defaultValue = "0s",
            converter = DurationText.class,
            description = "How long the previous secret remains valid (default: ${DEFAULT-VALUE}).")
    private Duration keepFormer;

    @Override
    void run(OzoneClient client, String accessId) throws IOException {
        if (secret == null) {
            String made = S3Secrets.make(client, accessId, keepFormer).secret();
            output().record(Map.of("accessId", accessId, "secret", made));
            noteOtherKeys(client, accessId);
            return;
        }
        if (secret.equals("-")) {
            secret = TextFile.firstLine(terminal().in());
        }
        if (secret.length() < SHORTEST) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "the secret has %d characters; give at least %d", secret.length(), SHORTEST);
        }
        client.setS3Secret(accessId, secret, "", keepFormer);
        output().done("Secret of " + accessId + " set.", Map.of("accessId", accessId));
        noteOtherKeys(client, accessId);
    }

    /** Whoever replaces a stolen secret must know that the thief may have created keys with it. */
    private void noteOtherKeys(OzoneClient client, String user) {
        IdentityList keys;
        try {
            keys = client.identities()
                    .read(ReadIdentitiesQuery.newBuilder()
                            .setPrefix(IdentityNames.key(user, ""))
                            .build());
        } catch (OzoneException e) {
            // Only administrators may list keys, and older clusters have none. The secret is set in any case.
            return;
        }
        List<String> others = keys.getIdentitiesList().stream()
                .map(key -> key.getRow().getName())
                .filter(accessId -> !accessId.equals(user))
                .toList();
        if (!others.isEmpty()) {
            note(
                    "User %s has other keys, which have not changed: %s. 'ozone iam key revoke' deletes a key.",
                    user, String.join(", ", others));
        }
    }
}
