package io.ozone.cli.sh;

import io.ozone.cli.Action;
import io.ozone.cli.Connection;
import io.ozone.cli.Output;
import io.ozone.client.OzoneClient;
import io.ozone.client.TokenInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.login.DelegationToken;
import io.ozone.common.signin.ClientCredentials;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command on delegation tokens. */
public abstract class TokenCommand extends Action {
    final OzoneClient connect() {
        return Connection.open(settings(), "", reason -> note("Waiting: %s", reason));
    }

    /** What may be shown of a token. */
    static Map<String, Object> fields(DelegationToken token) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", token.id());
        fields.put("user", token.owner());
        fields.put("realUser", token.realUser().isEmpty() ? null : token.realUser());
        fields.put("renewer", token.renewer());
        fields.put("issued", Show.time(token.issuedMillis()));
        fields.put("renewableUntil", Show.time(token.maxMillis()));
        fields.put("maySetS3Secrets", token.maySetS3Secrets());
        fields.put("service", token.serviceId());
        fields.put("addresses", token.omAddresses());
        return fields;
    }

    @Command(
            description = {
                "Get a token that lets its holder sign in as you, or as another user.",
                "",
                "By default, a token is valid for one day, and its renewer can renew it for up to one week. The"
                        + " cluster's settings can change both periods. Administrators can get a token for any"
                        + " user."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  ozone sh token get -t my.token",
                "  ozone sh token get --user alice -t alice.token",
                "  OZONE_TOKEN_FILE=alice.token ozone sh volume list"
            })
    public static final class Get extends TokenCommand {
        @Option(
                names = {"-t", "--token"},
                paramLabel = "FILE",
                description = "Write the token to this file, which only you can read (default: print the token).")
        private Path file;

        @Option(
                names = {"-r", "--renewer"},
                paramLabel = "USER",
                defaultValue = "",
                description = "The user who may renew the token (default: the token's user).")
        private String renewer;

        @Option(
                names = {"-u", "--user"},
                paramLabel = "USER",
                defaultValue = "",
                description = "The user as whom the token's holder signs in (default: the current user).")
        private String user;

        @Option(
                names = "--allow-s3-secrets",
                description =
                        "Allow the token's holder to set S3 secrets. These secrets remain valid after the token expires"
                                + " or is cancelled.")
        private boolean maySetS3Secrets;

        @Override
        protected void run() throws IOException {
            DelegationToken token;
            try (OzoneClient client = connect()) {
                token = client.createToken(user, renewer, maySetS3Secrets);
            }
            Map<String, Object> fields = fields(token);
            if (file == null || OutputFile.isStandardOutput(file.toString())) {
                fields.put("token", token.text());
                output().done(token.text(), fields);
                return;
            }
            write(file, token.text());
            fields.put("file", file.toString());
            output().done("The token of " + token.owner() + " is in " + file + ".", fields);
        }

        private static void write(Path file, String text) throws IOException {
            byte[] line = (text + "\n").getBytes(StandardCharsets.US_ASCII);
            OutputFile.write(
                    file,
                    OutputFile.Mode.SECRET,
                    out -> Channels.newOutputStream(out).write(line));
        }
    }

    /** A command on a token that the user has. */
    abstract static class OfFile extends TokenCommand {
        @Option(
                names = {"-t", "--token"},
                paramLabel = "FILE",
                description = "The file that contains the token (default: $OZONE_TOKEN_FILE).")
        Path file;

        abstract void run(DelegationToken token);

        @Override
        protected void run() {
            run(DelegationToken.read(
                    file != null
                            ? file
                            : ClientCredentials.tokenFile(settings())
                                    .orElseThrow(() ->
                                            ErrorCode.INVALID_ARGUMENT.failure("name the token's file with -t"))));
        }
    }

    @Command(
            description = {
                "Renew a token, by default for one more day.",
                "",
                "Only the token's renewer and administrators can renew a token."
            },
            footerHeading = "%nExample:%n",
            footer = "  ozone sh token renew -t my.token")
    public static final class Renew extends OfFile {
        @Override
        void run(DelegationToken token) {
            try (OzoneClient client = OzoneClient.connectToCluster(settings(), token)) {
                long until = client.renewToken(token);
                Map<String, Object> fields = fields(token);
                fields.put("validUntil", Show.time(until));
                output().done("The token is valid until " + Show.time(until) + ".", fields);
            }
        }
    }

    @Command(
            description = {
                "List valid tokens.",
                "",
                "Administrators see all tokens. Other users see the tokens that they own or may renew."
            },
            footerHeading = "%nExample:%n",
            footer = "  ozone sh token list --user alice")
    public static final class ListAll extends TokenCommand {
        @Option(
                names = {"-u", "--user"},
                paramLabel = "USER",
                defaultValue = "",
                description = "List only the tokens of this user.")
        private String user;

        @Override
        protected void run() {
            try (OzoneClient client = connect();
                    Output.Rows rows =
                            output().rows("id", "user", "renewer", "issued", "validUntil", "renewableUntil")) {
                for (TokenInfo token : client.listTokens(user)) {
                    rows.add(
                            token.id(),
                            token.owner(),
                            token.renewer(),
                            Show.time(token.issuedMillis()),
                            Show.time(token.expiresMillis()),
                            Show.time(token.maxMillis()));
                }
            }
        }
    }

    @Command(
            description =
                    "Cancel tokens immediately. A token's user, its renewer and administrators can cancel the token.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  ozone sh token cancel -t my.token",
                "  ozone sh token cancel --user alice",
                "  ozone sh token cancel --id 3f2a9c0d5e7b1a4c6d8e0f12"
            })
    public static final class Cancel extends OfFile {
        @Option(
                names = {"-u", "--user"},
                paramLabel = "USER",
                description = "Cancel all tokens of this user.")
        private String user;

        @Option(
                names = "--id",
                paramLabel = "ID",
                description = "Cancel the token with this id. 'ozone sh token list' shows the ids.")
        private String id;

        @Override
        protected void run() {
            if (user == null && id == null) {
                super.run();
                return;
            }
            if (file != null || "".equals(user)) {
                throw ErrorCode.INVALID_ARGUMENT.failure("give a file with -t, or else a name with --user or an --id");
            }
            try (OzoneClient client = connect()) {
                List<String> ids = client.listTokens(user == null ? "" : user).stream()
                        .map(TokenInfo::id)
                        .filter(found -> id == null || id.equals(found))
                        .toList();
                if (ids.isEmpty()) {
                    throw ErrorCode.INVALID_ARGUMENT.failure(
                            "%s that you may cancel; 'ozone sh token list' shows those",
                            id == null ? "'" + user + "' has no valid token" : "There is no valid token " + id);
                }
                client.cancelTokens(ids);
                output().done(
                                ids.size() == 1 ? "The token is cancelled." : ids.size() + " tokens are cancelled.",
                                Map.of("cancelled", ids));
            }
        }

        @Override
        void run(DelegationToken token) {
            try (OzoneClient client = OzoneClient.connectToCluster(settings(), token)) {
                client.cancelToken(token);
                output().done("The token is cancelled.", fields(token));
            }
        }
    }

    @Command(
            description =
                    "Show the properties of a token, without its secret. The command does not contact the cluster.",
            footerHeading = "%nExample:%n",
            footer = "  ozone sh token print -t my.token --json")
    public static final class Print extends OfFile {
        @Override
        void run(DelegationToken token) {
            output().record(fields(token));
        }
    }
}
