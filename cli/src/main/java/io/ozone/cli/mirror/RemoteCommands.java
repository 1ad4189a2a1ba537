package io.ozone.cli.mirror;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.text.TextFile;
import io.ozone.common.tls.Pem;
import io.ozone.wire.om.Remote;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Registers the stores that mirrors follow. */
final class RemoteCommands {
    private RemoteCommands() {}

    static Group group() {
        return new Group("Register the S3 stores that mirrors follow.")
                .add(word("add", "Register a store, or replace its address and key", Add::new))
                .addDefault(word("list ls", "List the remotes (the default)", ListAll::new))
                .add(word("remove rm", "Remove a remote that no mirror follows", Remove::new))
                .example("ozone mirror remote list");
    }

    @Command(
            description = "Register an S3 store. Gateways only read from it. To replace its address or key, add it"
                    + " again.",
            footerHeading = MirrorAction.EXAMPLES,
            footer =
                    "  ozone mirror remote add old https://s3.example.com --access-key reader --secret-file secret.txt")
    static final class Add extends MirrorAction {
        @Parameters(index = "0", paramLabel = "NAME", description = "Your name for the store.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "URL", description = "Its S3 endpoint; HTTPS unless the URL says http.")
        private String endpoint = "";

        @Option(names = "--access-key", paramLabel = "ID", required = true, description = "A key that may read it.")
        private String accessId = "";

        @Option(
                names = "--secret-file",
                paramLabel = "FILE",
                required = true,
                description = "The file with the secret key; - reads standard input.")
        private String secretFile = "";

        @Option(names = "--region", paramLabel = "REGION", description = "Its region (default: us-east-1).")
        private String region = "us-east-1";

        @Option(
                names = "--ca-file",
                paramLabel = "FILE",
                description = "Trust only these root certificates, in PEM (default: the roots of the gateways' Java).")
        private Optional<Path> roots = Optional.empty();

        @Option(
                names = "--site",
                description = "It is another Ozone cluster, and this one is to be its second site. The key needs the"
                        + " policy MirrorSource there.")
        private boolean site;

        /** The file may also have a private key, which must not leave it. */
        private static String readCertificates(Path file) throws IOException {
            try {
                String withoutKeys = TextFile.read(file).replace("PRIVATE KEY-----", "-----");
                List<X509Certificate> found = Pem.parse(withoutKeys).certificates();
                if (found.isEmpty()) {
                    throw ErrorCode.INVALID_ARGUMENT.failure("%s has no certificate in PEM", file);
                }
                return new Pem(null, found).format();
            } catch (GeneralSecurityException e) {
                throw ErrorCode.INVALID_ARGUMENT.failure("%s has no certificate in PEM: %s", file, e.getMessage());
            }
        }

        @Override
        void run(Mirrors mirrors) throws IOException {
            String url = endpoint.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", "");
            Remote.Builder remote = Remote.newBuilder()
                    .setName(name)
                    .setEndpoint(url.contains("://") ? url : "https://" + url)
                    .setRegion(region)
                    .setSite(site)
                    .setAccessId(accessId)
                    .setSecret(
                            secretFile.equals("-")
                                    ? TextFile.decode(terminal().in().readAllBytes())
                                            .strip()
                                    : Environment.readSecret("--secret-file", Path.of(secretFile)));
            if (roots.isPresent()) {
                remote.setTrustedRoots(readCertificates(roots.get()));
            }
            mirrors.setRemote(remote.build());
            output().done(
                            remote.getSite()
                                    ? "Site %s is registered. At the second site, run 'ozone mirror create --all'."
                                            .formatted(name)
                                    : "Remote %s is registered; 'ozone mirror create %1$s/BUCKET' copies a bucket."
                                            .formatted(name),
                            Map.of("name", name, "endpoint", remote.getEndpoint()));
        }
    }

    @Command(
            description = "List the remotes.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = "  ozone mirror remote list")
    static final class ListAll extends MirrorAction {
        @Override
        void run(Mirrors mirrors) {
            try (Output.Rows rows = output().rows("name", "endpoint", "region", "accessKey", "site")) {
                mirrors.remotes()
                        .forEach(one -> rows.add(
                                one.getName(), one.getEndpoint(), one.getRegion(), one.getAccessId(), one.getSite()));
            }
        }
    }

    @Command(
            description = "Remove a remote with its key. No mirror may follow it.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = "  ozone mirror remote remove old")
    static final class Remove extends MirrorAction {
        @Parameters(paramLabel = "NAME", description = "The remote.")
        private String name = "";

        @Override
        void run(Mirrors mirrors) {
            mirrors.removeRemote(name);
            output().done("Remote " + name + " is removed.", Map.of("name", name));
        }
    }
}
