package io.ozone.cli;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a site file with the settings that have no usable default. */
@Command(
        description = "Write a minimal ozone-site.xml to a directory, as a starting point for your configuration.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone genconf etc/hadoop",
            "  ozone genconf --datanodes 1 etc/hadoop      one of each daemon, on this host",
            "  ozone genconf --security etc/hadoop         with TLS, tokens and permissions"
        })
public final class GenConf extends Action {
    private static final String JOINING =
            " Start SCM first. Each other daemon needs the output of 'ozone scm --join-secret --role ROLE' in OZONE_JOIN_SECRET for its first start.";

    @Parameters(
            paramLabel = "DIR",
            description = "Directory for the file. The command creates the directory if it is missing.")
    private Path directory;

    @Option(
            names = "--datanodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Planned number of datanodes (default: 3). With fewer than 3 datanodes, keys have one copy.")
    private int datanodes;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory in which the daemons store their data (default: /var/lib/ozone, or ~/ozone if you"
                    + " cannot write to /var/lib/ozone).")
    private Path dataDirectory;

    @Option(names = "--security", description = "Include the settings for a secure cluster.")
    private boolean security;

    @Override
    protected void run() throws IOException {

        if (datanodes < 1) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--datanodes is %d; there must be one at least", datanodes);
        }
        Path file = directory.resolve(Settings.SITE_FILE);
        // The distribution contains a site file without settings, which may be replaced.
        if (Files.exists(file) && !Settings.loadFile(file, Map.of()).given().isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s has settings already; it was left as it is", file);
        }
        Files.createDirectories(directory);
        Files.writeString(file, text());
        output().done(
                        file + " written. Put the real hosts and directories in, and copy it to every host."
                                + (security ? JOINING : ""),
                        Map.of("file", file.toString()));
    }

    private String text() {
        Path data = dataDirectory == null ? defaultData() : dataDirectory.toAbsolutePath();
        Map<String, String[]> settings = new LinkedHashMap<>();
        settings.put(
                "ozone.om.address",
                new String[] {"localhost", "Host of the Ozone Manager, which clients ask for keys."});
        settings.put(
                "ozone.scm.names",
                new String[] {"localhost", "Hosts of the Storage Container Managers, which datanodes register with."});
        settings.put(
                "ozone.scm.client.address",
                new String[] {"localhost", "Host of the Storage Container Manager, for administrators and OM."});
        settings.put("ozone.s3g.http-address", new String[] {
            "localhost:9878", "Where an S3 gateway serves S3; 0.0.0.0:9878 = at all addresses of its host."
        });
        settings.put(
                "ozone.s3g.webadmin.http-address",
                new String[] {"localhost:19878", "Where an S3 gateway has its console."});
        settings.put("ozone.metadata.dirs", new String[] {
            data.resolve("metadata").toString(), "Where each daemon keeps its metadata: a fast, reliable disk."
        });
        settings.put("hdds.datanode.dir", new String[] {
            data.resolve("data").toString(),
            "Where a datanode keeps data: one directory for each disk, comma separated."
        });
        if (datanodes < 3) {
            settings.put("ozone.server.default.replication", new String[] {
                "1", "Copies of each key. A lost disk loses keys: take this out once there are three datanodes."
            });
            settings.put("hdds.scm.safemode.min.datanode", new String[] {
                Integer.toString(datanodes), "Datanodes that must have registered before blocks are handed out."
            });
        }
        if (security) {
            settings.put(SecuritySettings.ENABLED.name(), new String[] {
                "true", "Encrypts and authenticates all calls, and checks permissions. The same on all hosts."
            });
            settings.put("ozone.http.policy", new String[] {
                "HTTPS_ONLY", "S3 and the consoles serve only HTTPS, each at its HTTP port plus one."
            });
            settings.put(SecuritySettings.ADMINISTRATORS.name(), new String[] {
                "", "Users who may administer the cluster, comma separated, besides the users that OM and SCM run as."
            });
        }
        StringBuilder text = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<configuration>\n");
        settings.forEach((name, value) -> text.append("  <property>\n    <name>")
                .append(name)
                .append("</name>\n    <value>")
                .append(value[0].replace("&", "&amp;").replace("<", "&lt;"))
                .append("</value>\n    <description>")
                .append(value[1])
                .append("</description>\n  </property>\n"));
        return text.append("</configuration>\n").toString();
    }

    private static Path defaultData() {
        Path shared = Path.of("/var/lib/ozone");
        boolean own = Files.isWritable(Files.exists(shared) ? shared : shared.getParent());
        // For users without a home directory, Java's user.home names a directory that does not exist.
        String home = Optional.ofNullable(System.getenv("HOME")).orElseGet(() -> System.getProperty("user.home"));
        return own ? shared : Path.of(home, "ozone");
    }
}
