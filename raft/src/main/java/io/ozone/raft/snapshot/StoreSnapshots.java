package io.ozone.raft.snapshot;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.kv.Reader;
import io.ozone.kv.Schema;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.storage.StoreFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's directory and its siblings: opens the store, takes snapshots, and replaces the store by one that the
 * leader sent.
 *
 * <pre>
 *   db                  the store
 *   db.checkpoints/t_i  copies (hard links) as of entry i of term t, for sending to other peers;
 *                       with an i after the store's own position: a received snapshot that is not installed yet
 *   db.receiving/       the snapshot being received; Ratis renames it to db.checkpoints when it is complete.
 *                       Its table files outlast a restart, for the next transfer
 *   db.old              the store that an installation replaced, until the new one has opened
 * </pre>
 *
 * <p>Ratis uses one index from here, {@link #getLatestSnapshot}: after a start it replays its log from there, and the
 * log is purged up to there. So every start takes a checkpoint at the position of the opened store, and every
 * snapshot takes one. Its files exist when a peer needs them, and its position is on stable storage. Rejected:
 * reporting the store's durable position and making the copy when a peer needs it. Ratis reads the position first and
 * the files later.
 *
 * <p>Ratis deletes its log as soon as it has renamed a received snapshot. So the snapshot is synced before that, and
 * afterwards only proven damage lets this class drop it.
 *
 * <p>Installation: verify the received files, open them in place as a store and check its position. Then
 * rename {@code db → db.old} and {@code db.checkpoints/t_i → db}, open the store, and delete {@code db.old}. After a
 * crash at any step, {@link #open} finds {@code db} (old or new), or between the renames only {@code db.old}, which
 * it renames back. It then installs a received snapshot that is ahead of the store. The caller takes, installs and
 * deletes snapshots one at a time; transfers read checkpoints on other threads.
 */
public final class StoreSnapshots implements StateMachineStorage {
    private static final Logger log = LoggerFactory.getLogger(StoreSnapshots.class);
    /**
     * A transfer reads its checkpoint continuously. A checkpoint that was not read for this time is not being
     * transferred.
     */
    private static final long TRANSFER_IDLE_NANOS = Duration.ofMinutes(10).toNanos();

    private final Path directory;
    private final Path checkpoints;
    private final Path receiving;
    private final Path old;
    private final Schema schema;
    private final ReplicatedStoreOptions options;
    private final Clock clock;
    /** Earlier checkpoints of this process that are not deleted yet. */
    private final List<Checkpoint> superseded = new ArrayList<>();

    private volatile Checkpoint latest;
    private Consumer<Reader> admission = rows -> {};

    public StoreSnapshots(Path directory, Schema schema, ReplicatedStoreOptions options, Clock clock) {
        this.directory = directory;
        this.checkpoints = sibling("checkpoints");
        this.receiving = sibling("receiving");
        this.old = sibling("old");
        this.schema = schema;
        this.options = options;
        this.clock = clock;
    }

    /** @param check sees the rows of a received snapshot before they replace the store */
    public StoreSnapshots admitBy(Consumer<Reader> check) {
        admission = check;
        return this;
    }

    private Path sibling(String suffix) {
        return directory.resolveSibling(directory.getFileName() + "." + suffix);
    }

    /** Opens the store, after finishing an installation that a crash interrupted. */
    public ReplicatedStore open() throws IOException {
        PrivateDirectories.createMissing(directory.getParent());
        OfferedFiles.recover(receiving);

        for (Path path : StoreFiles.children(directory.getParent())) {
            if (path.getFileName().toString().startsWith(checkpoints.getFileName() + ".tmp")) {
                StoreFiles.delete(path); // Ratis moves replaced files there
            }
        }
        if (!Files.exists(directory) && Files.exists(old)) {
            StoreFiles.rename(old, directory);
        }
        ReplicatedStore store = ReplicatedStore.open(directory, schema, options);
        StoreFiles.delete(old);
        Optional<Path> received = received(store.applied());
        try {
            if (received.isPresent() && isUsable(received.get())) {
                store = install(store, received.get());
            }
            StoreFiles.delete(checkpoints);
            take(store);
            return store;
        } catch (IOException | RuntimeException e) {
            store.abandon();
            throw e;
        }
    }

    private boolean isUsable(Path received) {
        try {
            check(received);
            return true;
        } catch (IOException | OzoneException e) {
            if (e instanceof OzoneException known
                    && known.code() != ErrorCode.IO_ERROR
                    && known.code() != ErrorCode.DISK_OUT_OF_SPACE) {
                log.warn("the snapshot {} cannot be used, the leader will have to send another", received, e);
                return false;
            }
            throw new OzoneException(
                    ErrorCode.IO_ERROR,
                    ("the leader's snapshot in %s can't be installed: %s. Check the disk and start again. If the error"
                                    + " stays, move that directory aside")
                            .formatted(received, e.getMessage()),
                    e);
        }
    }

    /** Brings the snapshot that has just arrived to stable storage. After a failure the leader sends another. */
    public void syncReceiving() throws IOException {
        try {
            StoreFiles.syncAll(receiving);
        } catch (IOException e) {
            StoreFiles.delete(receiving); // a second sync could succeed although data is lost
            throw e;
        }
    }

    /** The received snapshot that is furthest ahead of the store. */
    private Optional<Path> received(Applied applied) throws IOException {
        return StoreFiles.children(checkpoints).stream()
                .filter(path -> Checkpoint.position(path)
                        .filter(position -> position.index() > applied.index())
                        .isPresent())
                .max(Comparator.comparing(
                        path -> Checkpoint.position(path).orElseThrow().index()));
    }

    /** Replaces the store by the snapshot received last. Closes {@code current} on success. */
    public ReplicatedStore installReceived(ReplicatedStore current) throws IOException {
        Path received = received(current.applied())
                .orElseThrow(() -> new IOException(
                        "no snapshot after %s was received in %s".formatted(current.applied(), checkpoints)));
        check(received);
        ReplicatedStore installed = install(current, received);
        take(installed);
        return installed;
    }

    private void check(Path received) throws IOException {
        Applied expected = Checkpoint.position(received).orElseThrow();
        StoreFiles.verifyReceived(received);
        try (ReplicatedStore candidate = ReplicatedStore.open(received, schema, options)) {
            if (!candidate.applied().equals(expected)) {
                throw ErrorCode.CORRUPT.failure("snapshot %s holds the state at %s", received, candidate.applied());
            }
            admission.accept(candidate.reader());
        }
    }

    private ReplicatedStore install(ReplicatedStore current, Path received) throws IOException {
        current.abandon();
        StoreFiles.delete(old);
        StoreFiles.rename(directory, old);
        StoreFiles.rename(received, directory);
        ReplicatedStore store = ReplicatedStore.open(directory, schema, options);
        StoreFiles.delete(old);
        log.info("installed the leader's snapshot at {} in {}", store.applied(), directory);
        return store;
    }

    /**
     * Brings the store to stable storage and makes a checkpoint of it. Entries may be applied meanwhile.
     *
     * @return its position; index -1 = empty
     */
    public Applied take(ReplicatedStore store) throws IOException {
        if (store.applied().index() < 0) {
            return Applied.NONE;
        }
        Checkpoint known = latest;
        if (known != null && known.getIndex() == store.applied().index()) {
            return new Applied(known.getTerm(), known.getIndex());
        }
        Path fresh = checkpoints.resolve("new");
        try {
            PrivateDirectories.create(checkpoints);
            StoreFiles.delete(fresh);
            Applied position = store.checkpoint(fresh);
            Path target = checkpoints.resolve(Checkpoint.name(position));
            StoreFiles.rename(fresh, target);
            publish(Checkpoint.at(target, clock::nanos));
            return position;
        } catch (RuntimeException e) {
            throw new IOException("cannot take a snapshot of " + directory, e);
        }
    }

    private void publish(Checkpoint checkpoint) {
        Checkpoint before = latest;
        if (before != null) {
            superseded.add(before);
        }
        latest = checkpoint;
    }

    /** The size of the store's table files at the latest checkpoint. */
    public long tableBytes() {
        Checkpoint known = latest;
        return known == null ? 0 : known.tableBytes();
    }

    @Override
    public void init(RaftStorage storage) {}

    @Override
    public SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public void format() {}

    /** Deletes checkpoints that no transfer reads. Checkpoints of earlier processes were deleted at the start. */
    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
        for (Iterator<Checkpoint> i = superseded.iterator(); i.hasNext(); ) {
            Checkpoint checkpoint = i.next();
            if (!checkpoint.readWithin(TRANSFER_IDLE_NANOS)) {
                StoreFiles.delete(checkpoint.directory());
                i.remove();
            }
        }
    }

    @Override
    public File getSnapshotDir() {
        return checkpoints.toFile();
    }

    /** Ratis would create this directory with the process's umask. */
    @Override
    public File getTmpDir() {
        try {
            PrivateDirectories.create(receiving);
        } catch (IOException e) {
            // Ratis may keep the answer, so it must get one; its own attempt to create the directory reports the error.
            log.warn("{} can't be created", receiving, e);
        }
        return receiving.toFile();
    }
}
