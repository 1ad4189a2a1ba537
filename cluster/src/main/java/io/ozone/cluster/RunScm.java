package io.ozone.cluster;

import io.ozone.backup.Restore;
import io.ozone.cluster.node.Node;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.scm.ScmServer;
import io.ozone.scm.ScmSettings;
import io.ozone.server.VersionFile;
import io.ozone.server.security.JoinSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ozone scm}. */
@Command(
        name = "scm",
        mixinStandardHelpOptions = true,
        description =
                "Run a Storage Container Manager (SCM). Before the first start, run 'ozone scm --init' on one SCM of"
                        + " the cluster. On each other SCM, run 'ozone scm --bootstrap' while the first SCM is running.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone scm --init",
            "  ozone scm --bootstrap",
            "  ozone --daemon start scm",
            "  ozone scm --restore /backup/ozone",
            "  ozone scm --join-secret --role datanode --valid-for 1h"
        })
final class RunScm extends DaemonCommand {
    @Option(names = "--init", description = "Create the cluster's identity in the metadata directory, and exit.")
    private boolean init;

    @Option(
            names = "--clusterid",
            paramLabel = "CID-UUID",
            description = "With --init: use this cluster id instead of generating one.")
    private String clusterId;

    @Option(
            names = "--bootstrap",
            description =
                    "Initialise the metadata directory of an SCM that joins the running SCMs, and exit. Also use this"
                            + " option for an SCM that has lost its data.")
    private boolean bootstrap;

    @Option(
            names = "--found-or-join",
            description =
                    "Start without --init or --bootstrap, as 'ozone node' does: found a cluster if all SCMs of the settings"
                            + " are empty, or else join theirs. All SCMs need this option and OZONE_CLUSTER_SECRET.")
    private boolean foundOrJoin;

    @Option(
            names = "--join-secret",
            description =
                    "Get a join secret from the running SCMs, print it, and exit. New daemons of a secure cluster use"
                            + " the secret to get their certificates. See docs/operating/security.md.")
    private boolean joinSecret;

    @Option(
            names = "--valid-for",
            paramLabel = "DURATION",
            description = "With --join-secret: how long the secret is valid (default: 1d). The maximum is"
                    + " hdds.secret.key.expiry.duration minus hdds.secret.key.rotate.duration, which is 8d by default.")
    private String validFor;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            description =
                    "With --join-secret: the roles that may use the secret, from scm, om, datanode, s3g and recon. By"
                            + " default all roles may use it, so anyone who holds the secret can become an administrator.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--genclusterid", description = "Print a new cluster id, and exit.")
    private boolean generate;

    @Mixin
    private RestoreOptions restore;

    @Option(names = "--force", description = "With --restore: accept an earlier state if files are damaged.")
    private boolean force;

    @Override
    int run(String name, Settings settings) throws Exception {
        if (clusterId != null && !init) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--clusterid needs --init");
        }
        if (!roles.isEmpty() && !joinSecret) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--role needs --join-secret");
        }
        if (foundOrJoin && (init || bootstrap)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--found-or-join replaces --init and --bootstrap");
        }
        if (restore.isGiven() ? init || bootstrap || foundOrJoin || generate || joinSecret : force) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--force needs --restore, which goes with no other action");
        }
        if (restore.isGiven()) {
            requireDisks(settings);
            say(restore.run("SCM", settings, force, Restore::scm));
            return 0;
        }
        if (generate) {
            say(VersionFile.newClusterId());
            return 0;
        }
        if (joinSecret) {
            say(JoinSecrets.create(settings, lifetime(settings), roles));
            return 0;
        }
        if (init || bootstrap) {
            requireDirectories(settings);
            prepare(settings);
            return 0;
        }
        return super.run(name, settings);
    }

    @Override
    boolean isClient() {
        return joinSecret;
    }

    @Override
    boolean printsResult() {
        return generate || joinSecret;
    }

    private Duration lifetime(Settings settings) {
        if (validFor == null) {
            return JoinSecrets.lifetime(settings, Duration.ofDays(1));
        }
        try {
            return Units.parseDuration(validFor);
        } catch (IllegalArgumentException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--valid-for: %s", e.getMessage());
        }
    }

    /**
     * Prepares the metadata directory. With both options, as in one script for all hosts, {@code
     * ozone.scm.primordial.node.id} selects the one that applies to this host.
     */
    private void prepare(Settings settings) {
        boolean ready = init && ScmServer.init(settings, clusterId) == ScmServer.Outcome.READY
                || bootstrap && ScmServer.bootstrap(settings) == ScmServer.Outcome.READY;
        say(
                ready
                        ? "SCM of cluster %s is initialised.".formatted(ScmServer.clusterId(settings))
                        : "Nothing to do here: ozone.scm.primordial.node.id says that --init is for that SCM and"
                                + " --bootstrap for the others.");
    }

    @Override
    List<Path> directories(Settings settings) {
        return replicaDirectories(settings, ScmSettings.DB_DIRS, ScmSettings.RATIS_STORAGE_DIR);
    }

    @Override
    boolean isNewIn(Path metadata) {
        return Files.notExists(VersionFile.pathIn(metadata, "scm"));
    }

    @Override
    Running start(Settings settings) {
        if (foundOrJoin) {
            Node node = closeAtExit(
                    new Node(Node.Options.ofScm(settings), awaited -> report("scm waits for " + awaited), this::fail));
            return running(node, node.startOnlyScm(settings));
        }
        ScmServer scm = ScmServer.start(settings, this::fail);
        return running(scm, scm);
    }

    private Running running(AutoCloseable daemon, ScmServer scm) {
        return new Running(daemon, scm.address(), () -> scm.members().warnings().forEach(this::warn));
    }
}
