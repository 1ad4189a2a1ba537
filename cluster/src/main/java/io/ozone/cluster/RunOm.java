package io.ozone.cluster;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.om.OmServer;
import io.ozone.om.OmSettings;
import io.ozone.server.VersionFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ozone om}. */
@Command(
        name = "om",
        mixinStandardHelpOptions = true,
        description = "Run an Ozone Manager (OM). Before the first start, run 'ozone om --init' while SCM is running.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone om --init",
            "  ozone om --bootstrap",
            "  ozone om --take-over",
            "  ozone om --restore /backup/ozone --until 1h",
            "  ozone --daemon start om"
        })
final class RunOm extends DaemonCommand {
    @Option(names = "--init", description = "Initialise the metadata directory with the cluster id from SCM, and exit.")
    private boolean init;

    @Option(
            names = "--bootstrap",
            description =
                    "Initialise the metadata directory of an OM that joins an existing group, and exit. Also use this"
                            + " option for an OM that rejoins after losing its directories.")
    private boolean bootstrap;

    @Option(
            names = "--force",
            description =
                    "With --bootstrap: join even if the leader's settings do not list this OM. With --restore: accept an"
                            + " earlier state if files are damaged, and a state whose deleted blocks may have been freed.")
    private boolean force;

    @Mixin
    private RestoreOptions restore;

    @Option(names = "--until", paramLabel = "TIME", description = "With --restore: " + PointInTime.HELP)
    private String until;

    @Option(
            names = "--take-over",
            description =
                    "Permit this stopped OM to replace the namespace that SCM has recorded for its service, and exit."
                            + " Use this option after starting from copied directories, or with --init to start an empty namespace."
                            + " Writes that the replaced OMs acknowledged after the backup are lost. Stop the replaced OMs"
                            + " permanently first. After an upgrade, this option also confirms a second OM service, so that the"
                            + " service may delete blocks.")
    private boolean takeOver;

    @Option(
            names = {"--upgrade", "--downgrade"},
            hidden = true)
    private boolean absent;

    @Override
    int run(String name, Settings settings) throws Exception {
        if (absent) {
            throw ErrorCode.NOT_IMPLEMENTED.failure(
                    "OM needs neither --upgrade nor --downgrade; start it without. See docs/operating/upgrades.md");
        }
        if (restore.isGiven() ? init || bootstrap || takeOver : until != null) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--until needs --restore, which replaces --init, --bootstrap and --take-over");
        }
        if (restore.isGiven()) {
            requireDisks(settings);
            long untilMillis = PointInTime.parse(until);
            say(restore.run("OM", settings, force, backup -> backup.om(untilMillis)));
            return 0;
        }
        if (takeOver && bootstrap) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--bootstrap joins a group and --take-over replaces one: choose one");
        }
        if (init || bootstrap || takeOver) {
            requireDirectories(settings);
        }
        if (init) {
            OmServer.init(settings);
            say("OM is initialised.");
        }
        if (takeOver) {
            say(OmServer.takeOver(settings)
                    .map(known -> "At its start this OM %s service %s, last heard from %s at %s."
                            .formatted(
                                    known.getUnconfirmed() ? "confirms or replaces" : "replaces",
                                    known.getService(),
                                    known.getOm(),
                                    Instant.ofEpochMilli(known.getHeardMillis())))
                    .orElse("SCM knows no OM of this service: there is nothing to take over."));
        }
        if (init || takeOver) {
            return 0;
        }
        if (bootstrap) {
            OmServer.bootstrap(settings, force);
            say("OM is initialised; its group adds it when it is started.");
            return 0;
        }
        return super.run(name, settings);
    }

    @Override
    List<Path> directories(Settings settings) {
        return replicaDirectories(settings, OmSettings.DB_DIRS, OmSettings.RATIS_STORAGE_DIR);
    }

    @Override
    boolean isNewIn(Path metadata) {
        return Files.notExists(VersionFile.pathIn(metadata, "om"));
    }

    @Override
    Running start(Settings settings) {
        OmServer om = OmServer.start(settings, this::fail, reason -> report("om waits for " + reason));
        return new Running(om, om.address(), () -> om.members().warnings().forEach(this::warn));
    }
}
