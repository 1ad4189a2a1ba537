package io.ozone.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.Group;
import io.ozone.backup.Replay;
import io.ozone.cli.Terminal;
import io.ozone.client.OmGroups;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone backup open}. */
@Command(
        name = "open",
        mixinStandardHelpOptions = true,
        description = "Serve a backup's namespace read-only beside the live cluster, to list and read its keys. In a"
                + " secure cluster, run it on the host of an OM. 'ozone backup fetch' brings keys back.",
        footerHeading = "%nExample:%n",
        footer = {
            "  ozone backup open /backup/ozone --until 1h",
            "  ozone sh key get o3://127.0.0.1:9864/vol1/bucket1/key1 key1.bin"
        })
final class OpenBackup extends DaemonCommand {
    private static final int PORT = 9864;

    @Parameters(arity = "0..1", paramLabel = "BACKUP", description = BackupActions.FROM_HELP)
    private String from;

    @Option(names = "--until", paramLabel = "TIME", description = PointInTime.HELP)
    private String until;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Serve clients at this address (default: 127.0.0.1:9864).")
    private String listen = "";

    @Option(
            names = "--om-group",
            paramLabel = "NAME",
            description = "In a cluster with several OM groups, serve the buckets of this one (default: root).")
    private String group = "root";

    @Option(names = "--work-dir", paramLabel = "DIR", description = WorkDirectory.HELP)
    private Path work;

    @Override
    Running start(Settings settings) {
        try (ShownSteps steps = new ShownSteps(Terminal.system())) {
            InetSocketAddress address = address();
            Archive archive = BackupActions.open(settings, from);
            long untilMillis = PointInTime.parse(until);
            // Reading harms nothing, so damage and freed blocks are only warnings.
            OpenedBackup opened = OpenedBackup.open(
                    settings,
                    name -> new Replay(archive.ofGroup(name), Group.OM, untilMillis, true, steps),
                    _ -> OmGroups.fromName(group),
                    address,
                    work);
            return new Running(
                    opened,
                    opened.address(),
                    () -> say("It has the state of %s. Read it with: ozone sh key list o3://%s/VOLUME/BUCKET"
                            .formatted(opened.state(), opened.address())));
        }
    }

    private InetSocketAddress address() {
        try {
            return Units.parseAddress(listen, "127.0.0.1", PORT);
        } catch (IllegalArgumentException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--listen: '%s' %s", listen, e.getMessage());
        }
    }
}
