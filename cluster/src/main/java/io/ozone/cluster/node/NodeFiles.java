package io.ozone.cluster.node;

import io.ozone.cli.LocalNode;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Pem;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that a node writes for operators. It never reads them, so a failed write does not end its start. */
final class NodeFiles {
    private static final Logger LOG = LoggerFactory.getLogger(NodeFiles.class);

    private NodeFiles() {}

    static void writeSettings(NodeDirectories directories, Settings settings) {
        write(directories.configuration().resolve(Settings.SITE_FILE), settings.toSiteFile());
        try {
            LocalNode.announce(directories.configuration());
        } catch (IOException e) {
            LOG.warn("Commands on this machine need --config {}: {}", directories.configuration(), e.toString());
        }
    }

    static Optional<Path> writeRoot(NodeDirectories directories, Settings settings) {
        return Optional.ofNullable(ClientCredentials.ofMember(settings)).map(credentials -> {
            Path file = directories.configuration().resolve("root.crt");
            write(file, new Pem(null, credentials.trust().roots()).format());
            return file;
        });
    }

    private static void write(Path file, String text) {
        try {
            DurableFiles.replaceSecret(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("{} can't be written: {}", file, e.toString());
        }
    }
}
