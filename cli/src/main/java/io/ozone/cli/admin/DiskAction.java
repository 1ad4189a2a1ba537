package io.ozone.cli.admin;

import io.ozone.cli.DurationText;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.text.PrintableText;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ListDatanodesRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes one disk of a datanode. */
@NullMarked
abstract class DiskAction extends ScmAction {
    private static final long POLL_MILLIS = 500;
    private static final long REGISTRATION_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    @Parameters(index = "0", paramLabel = "DIR", description = "The disk's directory, as in --data-dir.")
    private String directory = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "HOST",
            description = "The node, or a datanode's host:port or UUID (default: this machine).")
    private @Nullable String host;

    @Option(names = "--dry-run", description = "Only check, and say what the command would do.")
    boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationText.class,
            description = "Stop waiting after this time (default: never). The same command continues later.")
    private @Nullable Duration timeout;

    private final long startNanos = System.nanoTime();

    /** @return the sentence that says what was done */
    abstract String run(Calls scm, DiskCalls disk) throws InterruptedException;

    @Override
    final void run(Calls scm) throws InterruptedException {
        String name = host == null ? ownHost() : host;
        Supplier<Optional<Datanode>> chosen = () -> DiskCalls.choose(
                scm.call(stub -> stub.listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                        .getDatanodesList(),
                name);
        // A new leader of SCM needs a heartbeat to learn of the datanode.
        await(() -> Optional.of("the datanode of " + name + " to report to SCM")
                .filter(any -> !dryRun
                        && System.nanoTime() - startNanos < REGISTRATION_NANOS
                        && chosen.get().isEmpty()));
        Datanode datanode = chosen.get()
                .orElseThrow(() -> ErrorCode.NOT_READY.failure(
                        "The datanode of %s does not report to SCM. Start it, and mount at least one of its disks",
                        name));
        String path =
                host == null ? Path.of(directory).toAbsolutePath().normalize().toString() : directory;
        try (Channels channels = new Channels(ClientCredentials.of(settings()))) {
            DiskCalls disk = new DiskCalls(channels, datanode, path);
            String result = run(scm, disk);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("datanode", disk.datanode().getUuid());
            fields.put("host", disk.datanode().getHost());
            fields.put("directory", path);
            fields.put("dryRun", dryRun);
            fields.put("result", result);
            output().done(PrintableText.of(result), fields);
        }
    }

    /** As a datanode finds its name. */
    private String ownHost() {
        return settings()
                .text("hdds.datanode.hostname")
                .filter(name -> !name.isBlank())
                .orElseGet(() -> {
                    try {
                        return InetAddress.getLocalHost().getCanonicalHostName();
                    } catch (UnknownHostException e) {
                        throw ErrorCode.INVALID_ARGUMENT.failure(
                                "This machine has no name that resolves. Add the HOST that 'ozone admin datanode"
                                        + " list' shows");
                    }
                });
    }

    /** Returns when the supplier names nothing to wait for, and shows the progress until then. */
    final void await(Supplier<Optional<String>> obstacle) throws InterruptedException {
        String shown = "";
        long dueNanos = System.nanoTime();
        for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
            long now = System.nanoTime();
            if (timeout != null && now - startNanos > timeout.toNanos()) {
                throw ErrorCode.TIMEOUT.failure(
                        "Still waiting for %s. Keep the old disk, and repeat the command to continue", found.get());
            }
            if (!found.get().equals(shown) && now - dueNanos >= 0) {
                shown = found.get();
                dueNanos = now + PROGRESS_NANOS;
                progress("Waiting for " + shown);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    final void progress(String line) {
        note("%s", PrintableText.of(line));
    }

    /** A disk that was just pulled counts as working until three checks have failed. */
    final DiskState describeSettled(DiskCalls disk) throws InterruptedException {
        await(() -> Optional.of(disk.describe().getFailing())
                .filter(reason -> !reason.isEmpty())
                .map(reason -> "the datanode to take the disk out of use, within a minute: " + reason));
        return disk.describe();
    }

    static boolean works(DiskState state) {
        return !state.getWorkingId().isEmpty();
    }

    static boolean hasLostDisk(DiskState state) {
        return state.getLostIdsCount() > 0;
    }

    static OzoneException unknown(DiskCalls disk, DiskState state) {
        return ErrorCode.INVALID_ARGUMENT.failure(
                "%s is no data disk. Name one of these: %s", disk, String.join(", ", state.getDirectoriesList()));
    }
}
