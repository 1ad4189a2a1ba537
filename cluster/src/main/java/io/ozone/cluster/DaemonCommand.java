package io.ozone.cluster;

import io.ozone.cli.ErrorReport;
import io.ozone.cli.LocalNode;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.ServiceNodes;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.UnknownNames;
import io.ozone.datanode.volume.MountTable;
import io.ozone.server.ServerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * A command that runs one daemon in this process until the process gets a signal. Failures during the start are one
 * line on the console; the log file has them with their stack.
 */
abstract class DaemonCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonCommand.class);

    /** Parts of the cluster's security, which are all on with it. */
    private static final List<String> PROTECTIONS =
            List.of("hdds.grpc.tls.enabled", "hdds.block.token.enabled", "hdds.container.token.enabled");

    /** As long as systemd waits for a device by default. */
    private static final int SPARE_DISK_SECONDS = 90;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-conf", "--conf"},
            paramLabel = "FILE",
            description = "Read the settings from this file.")
    private Path siteFile;

    @Option(
            names = "--config",
            paramLabel = "DIR",
            description = "Read the settings from ozone-site.xml in this directory (default: $OZONE_CONF_DIR).")
    private Path directory;

    @Option(names = "-D", paramLabel = "NAME=VALUE", description = "Override a setting for this daemon.")
    private Map<String, String> overrides = new TreeMap<>();

    private final CountDownLatch ended = new CountDownLatch(1);
    private boolean closesAtExit;
    private volatile boolean stopping;
    private volatile boolean failed;
    private final UsedDirectories used = UsedDirectories.besideLogs(logDirectory());

    /** Starts the daemon and returns when it answers. Closing the result shuts the daemon down in order. */
    abstract Running start(Settings settings);

    /** The directories that make the daemon a member of its cluster. */
    List<Path> directories(Settings settings) {
        return List.of();
    }

    /** The directories without which this start is refused, if a member on this host has used them before. */
    List<Path> requiredDirectories(Settings settings) {
        return directories(settings);
    }

    /** The directories whose disks must be mounted: at least those in which this start would begin anew. */
    List<Path> awaitedDirectories(Settings settings) {
        List<Path> required = requiredDirectories(settings);
        return required.isEmpty() || isNewIn(required.get(0)) ? required : withoutFiles(required);
    }

    /** Whether the daemon would become a new member. Files in a shared directory may be those of other daemons. */
    boolean isNewIn(Path metadata) {
        return false;
    }

    private static List<Path> withoutFiles(List<Path> directories) {
        return directories.stream()
                .filter(path -> {
                    String[] files = path.toFile().list();
                    return files == null || files.length == 0;
                })
                .toList();
    }

    /** The directories of an OM or SCM. */
    static List<Path> replicaDirectories(Settings settings, Setting<List<Path>> metadata, Setting<List<Path>> log) {
        return Stream.concat(
                        metadataDirectory(settings, metadata),
                        settings.get(log).stream().limit(1))
                .toList();
    }

    /** Empty when the settings name none, because some options of daemons need none. */
    static Stream<Path> metadataDirectory(Settings settings, Setting<List<Path>> own) {
        return Stream.of(own, ServerSettings.METADATA_DIRS)
                .filter(settings::isSet)
                .flatMap(setting -> settings.get(setting).stream())
                .limit(1);
    }

    /**
     * A daemon that was started.
     *
     * @param address of its main service
     * @param afterwards runs when the daemon has said that it is up
     */
    record Running(AutoCloseable daemon, String address, Runnable afterwards) {
        Running(AutoCloseable daemon, String address) {
            this(daemon, address, () -> {});
        }
    }

    @Override
    public final Integer call() throws Exception {
        String name = spec.qualifiedName("-").replaceFirst("^ozone-", "");
        DaemonLog.toFile(logDirectory(), "ozone-" + name, printsResult());
        IdleMemory.start();
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> LOG.error("Thread {} ended", thread.getName(), failure));
        try {
            Settings settings = LiveSettings.start(
                    settingsFile(), () -> settings().with(Environment.ofProcess()), SettingsManual.all());
            settings.remarks().forEach(this::warn);
            UnknownNames.warnings(settings, SettingsManual.all()).forEach(this::warn);
            List<String> idle = UnknownNames.withoutEffect(settings, SettingsManual.all());
            if (!idle.isEmpty()) {
                LOG.warn("Settings that have no effect in this release: {}", String.join(", ", idle));
            }
            ServiceNodes.strays(settings).forEach(LOG::warn);
            refuseMissingProtection(settings);
            return run(name, settings);
        } catch (Exception e) {
            failed = true;
            LOG.error("ozone {} failed", name, e);
            throw e;
        } catch (Error e) {
            explain(e);
            return 1;
        }
    }

    /** A daemon that passed over them would seem protected, and serve everybody. */
    private static void refuseMissingProtection(Settings settings) {
        if (settings.get(SecuritySettings.ENABLED)) {
            return;
        }
        for (String name : PROTECTIONS) {
            if (settings.text(name).filter("true"::equalsIgnoreCase).isPresent()) {
                throw ErrorCode.CONFIGURATION.failure(
                        "%s=true needs %s=true as well: calls would be neither encrypted nor authenticated. Set it to"
                                + " false to run without, in a network that only trusted hosts reach",
                        name, SecuritySettings.ENABLED.name());
            }
        }
    }

    /** Runs the command. Subclasses override it for options that do not start the daemon. */
    int run(String name, Settings settings) throws Exception {
        audited(name).forEach(daemon -> DaemonLog.auditToFile(logDirectory(), daemon));
        awaitDisks(settings);
        requireDirectories(settings);
        Running running;
        try {
            running = start(settings);
        } catch (RuntimeException e) {
            if (!stopping) {
                throw e;
            }
            // A stop during the start makes the start fail; users need not see that error.
            ended.await();
            return 0;
        }
        if (!closesAtExit) {
            closeAtExit(running.daemon());
        }
        if (Files.isDirectory(logDirectory())) {
            used.remember(directories(settings));
        }
        report("%s is up at %s".formatted(name, running.address()));
        DaemonLog.errorsToConsole();
        running.afterwards().run();
        ended.await();
        return 0;
    }

    /** systemd does not wait for disks with "nofail". The wait for a spare disk ends, as it may have failed. */
    private void awaitDisks(Settings settings) throws InterruptedException {
        Thread onSignal = new Thread(this::reportSignal, "stop");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            for (int seconds = 0; ; seconds++) {
                Optional<String> disk = MountTable.OF_HOST.findUnmounted(awaitedDirectories(settings));
                if (disk.isEmpty() && seconds < SPARE_DISK_SECONDS) {
                    disk = MountTable.OF_HOST.findUnmounted(withoutFiles(directories(settings)));
                }
                if (disk.isEmpty()) {
                    return;
                }
                if (seconds % 60 == 0) {
                    report(spec.name() + " waits for " + disk.get());
                }
                TimeUnit.SECONDS.sleep(1);
            }
        } finally {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        }
    }

    /** Enough for a restore, which is meant to create lost directories. */
    final void requireDisks(Settings settings) {
        MountTable.OF_HOST.findUnmounted(awaitedDirectories(settings)).ifPresent(disk -> {
            throw ErrorCode.CONFIGURATION.failure("Mount %s", disk);
        });
        used.requireMounted(requiredDirectories(settings));
    }

    /** Also for --init and --bootstrap, because scripts run these before each start. */
    final void requireDirectories(Settings settings) {
        requireDisks(settings);
        used.requirePresent(requiredDirectories(settings));
    }

    private void reportSignal() {
        report(spec.name() + " stops because it has received a signal");
    }

    /** The daemons whose audit logs this process writes. */
    List<String> audited(String name) {
        return List.of(name);
    }

    /** A daemon whose start takes several steps calls this first, so that a signal ends the start in order. */
    final <T extends AutoCloseable> T closeAtExit(T daemon) {
        closesAtExit = true;
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            stopping = true;
                            if (!failed) {
                                reportSignal();
                            }
                            DaemonLog.nothingToConsole();
                            close(daemon);
                            DaemonLog.endAudits();
                            ended.countDown();
                        },
                        "stop"));
        return daemon;
    }

    /** Ends the process after a fatal error of the daemon, so that a supervisor such as systemd can restart it. */
    final void fail(Throwable failure) {
        explain(failure);
        // On a thread of its own, because the shutdown of the daemon may wait for the caller's thread.
        Thread exit = new Thread(() -> System.exit(1), "exit");
        exit.setDaemon(true);
        exit.start();
    }

    /** The log alone is not enough: its errors reach the console only in the foreground, and only after the start. */
    private void explain(Throwable failure) {
        failed = true;
        DaemonLog.nothingToConsole();
        LOG.error("ozone {} ends because it can't go on", spec.name(), failure);
        if (!DaemonLog.isOnStandardOutput()) {
            spec.commandLine().getErr().println(ErrorReport.line(ErrorReport.error(failure)));
            spec.commandLine().getErr().flush();
        }
    }

    boolean printsResult() {
        return false;
    }

    /** Says how the daemon is doing. {@code ozone --daemon start} waits for such a line as it is. */
    final void report(String line) {
        if (DaemonLog.isOnStandardOutput() && System.getProperty(DaemonLog.PID_FILE_PROPERTY) == null) {
            LOG.info(line.strip());
        } else {
            say(line);
        }
    }

    final void say(String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }

    /** Writes a warning to the log and to the console. */
    final void warn(String warning) {
        LOG.warn(warning);
        if (DaemonLog.isOnStandardOutput()) {
            return;
        }
        spec.commandLine().getErr().println("Warning: " + warning);
        spec.commandLine().getErr().flush();
    }

    private static void close(AutoCloseable daemon) {
        try {
            daemon.close();
        } catch (Exception e) {
            LOG.error("The daemon did not shut down in order", e);
        }
    }

    private Path settingsFile() {
        return siteFile != null
                ? siteFile
                : (directory != null ? directory : Settings.defaultDirectory()).resolve(Settings.SITE_FILE);
    }

    /** A client may use the settings of the node on its machine. A daemon must not take that node's directories. */
    boolean isClient() {
        return spec.qualifiedName().startsWith("ozone backup");
    }

    private Settings settings() {
        if (siteFile != null) {
            return Settings.loadFile(siteFile, overrides);
        }
        if (directory == null && isClient()) {
            return LocalNode.settings(overrides);
        }
        return Settings.load(directory != null ? directory : Settings.defaultDirectory(), overrides);
    }

    static Path logDirectory() {
        String configured = System.getenv("OZONE_LOG_DIR");
        return configured != null && !configured.isEmpty()
                ? Path.of(configured)
                : Path.of(System.getProperty("ozone.home", "."), "logs");
    }
}
