package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.ozone.common.block.Segments;
import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.check.Invariants;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.DeletedDirectories;
import io.ozone.om.tree.DirectoryLinks;
import io.ozone.om.tree.TreeReader;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.AppendFileCommand;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.DeleteOpenKeysCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PurgeDirectoriesCommand;
import io.ozone.wire.om.RecoverLeaseCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SyncedEnd;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Syncs files whose blocks grow by segments, and closes or removes them in random order, on the real state machine.
 *
 * <p>No freed id ever covers a segment of a file. After the last session, every segment that a datanode may store
 * belongs to a file or is freed. {@code -Dom.simulation.seeds} and {@code -Dom.simulation.first} choose the seeds.
 */
@Tag("slow")
class GrowingFilesSimulation {
    private static final long FIRST = Long.getLong("om.simulation.first", 1);
    private static final long SEEDS = Long.getLong("om.simulation.seeds", 100);
    private static final int STEPS = 100;
    private static final List<Action> ACTIONS = List.of(Action.values());
    private static final String V = "vol1";
    private static final String B = "tree";
    private static final List<String> PATHS = List.of("a", "b", "c", "x/d/a", "x/d/b", "y/d/a", "y/d/b");

    private enum Action {
        SYNC,
        COMMIT,
        ABORT,
        EXPIRE,
        RECOVER,
        RENAME_PATH,
        RENAME_KEY,
        RENAME_DIRECTORY,
        DELETE_DIRECTORY,
        OVERWRITE,
        DELETE_PATH,
        DELETE_KEY
    }

    @Test
    void everySegmentIsEitherLiveOrFreed() {
        Set<Action> covered = EnumSet.noneOf(Action.class);
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                new Run(seed, covered).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + seed + ": " + e.getMessage(), e);
            }
        }
        if (SEEDS >= 100) {
            assertThat(covered).as("actions that succeeded on a growing file").containsExactly(Action.values());
        }
    }

    /** Names its blocks as the client's {@code KeyBlocks} does. */
    private static final class Writer {
        final String path;
        final long session;
        final List<Block> blocks = new ArrayList<>();
        int firstChanged;
        boolean lastMayGrow;
        boolean hasLease;
        boolean isVisible;
        /** Blocks of the file before an append. */
        List<Block> earlier = List.of();
        /** As of the last successful sync. */
        List<Block> synced = List.of();

        BlockId growing;

        Writer(String path, long session) {
            this.path = path;
            this.session = session;
        }

        Block[] takeChanged() {
            Block[] changed = blocks.subList(firstChanged, blocks.size()).toArray(Block[]::new);
            int last = changed.length - 1;
            if (last >= 0 && lastMayGrow) {
                changed[last] = changed[last].toBuilder().setOpenEnded(true).build();
            }
            firstChanged = blocks.size();
            return changed;
        }
    }

    private static final class Run {
        private final OmStateMachine state = new OmStateMachine();
        private final MemoryStore store = new MemoryStore();
        private final SnapshotModel snapshots = new SnapshotModel();
        private final List<Writer> writers = new ArrayList<>();
        private final Set<BlockId> written = new HashSet<>();
        /** How far the datanodes have each block. */
        private final Map<BlockId, Block> stored = new HashMap<>();
        /** Sessions whose directory may have been renamed. Without a lease, they can't follow their file any more. */
        private final Set<Long> movedAway = new HashSet<>();
        /** Synced bytes, by the {@link #identity} of their file. */
        private final Map<List<Long>, Long> promised = new HashMap<>();

        private final Random random;
        private final Set<Action> covered;
        private long index;
        private long localId;

        Run(long seed, Set<Action> covered) {
            this.random = new Random(seed);
            this.covered = covered;
        }

        void run() {
            must(Commands.of(Commands.volume(V)));
            must(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
            boolean takesSnapshots = random.nextInt(3) == 0;
            for (int step = 0; step < STEPS; step++) {
                if (takesSnapshots && random.nextInt(4) == 0) {
                    changeSnapshots();
                }
                if (writers.size() < 3) {
                    writers.add(appendOrOpen(anyPath()));
                }
                Writer writer = writers.get(random.nextInt(writers.size()));
                for (int left = random.nextInt(4); left > 0; left--) {
                    writeSegment(writer);
                }
                Action action = random.nextInt(3) > 0 ? Action.SYNC : ACTIONS.get(random.nextInt(ACTIONS.size()));
                String path = PATHS.stream()
                        .filter(name -> file(name).getWriter() == writer.session)
                        .findAny()
                        .orElse(writer.path);
                boolean growing = file(path).getWriter() == writer.session
                        && file(path).getBlocksList().stream().anyMatch(block -> block.getLaterSegments() > 0);
                if (action == Action.SYNC
                        && writer.firstChanged == writer.blocks.size() - 1
                        && writer.blocks.get(writer.firstChanged).getId().equals(writer.growing)) {
                    // Only the datanodes hear of it. They refuse it when the file was taken from the writer.
                    if (file(path).getWriter() == writer.session) {
                        acknowledge(writer, path);
                    }
                    continue;
                }
                OmReply reply = apply(command(action, writer, path));
                if (action == Action.RENAME_DIRECTORY && !state.failed(reply)) {
                    PATHS.stream()
                            .filter(name -> name.contains("/"))
                            .forEach(name -> movedAway.add(file(name).getWriter()));
                }
                if (growing && !state.failed(reply)) {
                    covered.add(action);
                }
                if (action == Action.SYNC || action == Action.COMMIT) {
                    checkWrite(
                            writer,
                            reply,
                            growing
                                    && (writer.hasLease
                                            || !(path.contains("/") || movedAway.contains(writer.session))));
                }
                // A writer continues until OM refuses it, also after its session or file was deleted.
                if (action == Action.COMMIT || (action == Action.SYNC && state.failed(reply))) {
                    writers.remove(writer);
                }
            }
            RandomSnapshots.deleteAll(store.reader(), V, B, this::must);
            DeleteOpenKeysCommand.Builder expiry = DeleteOpenKeysCommand.newBuilder();
            try (Cursor<String, Key> sessions = store.reader().scan(OmTables.OPEN_KEYS, null, null)) {
                while (sessions.next()) {
                    expiry.addRows(sessions.key());
                }
            }
            PATHS.forEach(path -> expiry.addEnds(endOf(path)));
            must(OmCommand.newBuilder().setDeleteOpenKeys(expiry).build());
            if (takesSnapshots) {
                // A tail that a snapshot has held stays until its block is deleted.
                PATHS.forEach(path -> apply(Commands.delete(V, B, path)));
            }
            while (DeletedDirectories.next(store.reader(), "") != null) {
                must(OmCommand.newBuilder()
                        .setPurgeDirectories(
                                PurgeDirectoriesCommand.newBuilder().setLimit(100))
                        .build());
            }
            try (var claims = store.reader().scan(OmTables.FILE_CLAIMS, null, null);
                    var links = store.reader().scan(OmTables.DIRECTORY_PATHS, null, null)) {
                assertThat(claims.next()).as("a claim is left").isFalse();
                while (links.next()) {
                    assertThat(store.reader().get(OmTables.KEYS, links.value()).map(Key::getDirectoryId))
                            .map(id -> DirectoryLinks.row(Rows.bucketOf(links.value()), id))
                            .contains(links.key());
                }
            }
            liveSegments().forEach(written::remove);
            assertThat(written.stream().filter(isFreed().negate()))
                    .as("leaked segments")
                    .isEmpty();
        }

        /** A new snapshot gets the ends that the leader would find. It misses files that have just begun to grow. */
        private void changeSnapshots() {
            Reader rows = store.reader();
            OmCommand.Builder command = new RandomSnapshots(random).next(rows, V, B).toBuilder();
            if (command.hasCreateSnapshot()) {
                for (String session :
                        SnapshotModel.all(rows, OmTables.OPEN_KEYS, null).keySet()) {
                    SyncedFiles.fileOf(rows, session)
                            .filter(file -> random.nextInt(3) > 0)
                            .ifPresent(file -> command.getCreateSnapshotBuilder()
                                    .addEnds(SyncedEnd.newBuilder()
                                            .setSessionRow(session)
                                            .setEnd(endOf(file.path()))));
                }
            }
            if (command.hasRestoreSnapshot() && random.nextBoolean()) {
                PATHS.forEach(path -> apply(OmCommand.newBuilder()
                        .setRecoverLease(RecoverLeaseCommand.newBuilder()
                                .setEnd(endOf(path))
                                .setVolume(V)
                                .setBucket(B)
                                .setPath(path))
                        .build()));
            }
            if (!state.failed(apply(command.build())) && command.hasRestoreSnapshot()) {
                // The files become shorter on purpose.
                promised.clear();
                RandomSnapshots.finishRestore(rows, V, B, this::must);
            }
            snapshots.check(rows);
        }

        private void checkWrite(Writer writer, OmReply reply, boolean growing) {
            if (state.failed(reply)) {
                assertThat(growing)
                        .as("the file's own writer is refused: %s", reply.getMessage())
                        .isFalse();
                return;
            }
            String path = PATHS.stream()
                    .filter(name -> file(name).getUpdateId() == index)
                    .findAny()
                    .orElseThrow();
            assertThat(file(path).getBlocksList())
                    .isEqualTo(Stream.concat(writer.earlier.stream(), writer.blocks.stream())
                            .map(block -> block.toBuilder().clearOpenEnded().build())
                            .toList());
            writer.growing = reply.getKey().getGrowing().getId();
            writer.isVisible = true;
            acknowledge(writer, path);
        }

        private void acknowledge(Writer writer, String path) {
            writer.synced = List.copyOf(writer.blocks);
            promised.put(
                    identity(path),
                    Stream.concat(writer.earlier.stream(), writer.blocks.stream())
                            .mapToLong(Block::getLength)
                            .sum());
        }

        private Block endOf(String path) {
            return stored.getOrDefault(
                    file(path).getGrowing().getId(), file(path).getGrowing());
        }

        /** As readers see it. */
        private Key visible(String path) {
            return SyncedFiles.grown(file(path), endOf(path));
        }

        private OmCommand command(Action action, Writer writer, String path) {
            OmCommand.Builder command = OmCommand.newBuilder();
            return switch (action) {
                case SYNC ->
                    command.setSyncFile(
                                    Commands.sync(V, B, writer.path, writer.session, writer.takeChanged())
                                            .getSyncFile()
                                            .toBuilder()
                                            .setGrowth(1))
                            .build();
                case COMMIT -> commit(writer);
                case ABORT ->
                    command.setAbortKey(Commands.abort(V, B, writer.path, writer.session).getAbortKey().toBuilder()
                                    .setEnd(Iterables.getLast(writer.synced, Block.getDefaultInstance())))
                            .build();
                case RENAME_DIRECTORY ->
                    command.setRenamePath(RenamePathCommand.newBuilder()
                                    .setVolume(V)
                                    .setBucket(B)
                                    .setFromPath(path.startsWith("x") ? "x" : "y")
                                    .setToPath(path.startsWith("x") ? "y" : "x"))
                            .build();
                case DELETE_DIRECTORY ->
                    command.setDeletePath(DeletePathCommand.newBuilder()
                                    .setVolume(V)
                                    .setBucket(B)
                                    .setPath(random.nextBoolean() ? "x" : "y")
                                    .setRecursive(true))
                            .build();
                case EXPIRE ->
                    command.setDeleteOpenKeys(DeleteOpenKeysCommand.newBuilder()
                                    .addRows(Rows.openKey(V, B, writer.path, writer.session))
                                    .addEnds(endOf(random.nextBoolean() ? path : anyPath())))
                            .build();
                case RECOVER ->
                    command.setRecoverLease(RecoverLeaseCommand.newBuilder()
                                    .setEnd(endOf(random.nextBoolean() ? path : anyPath()))
                                    .setVolume(V)
                                    .setBucket(B)
                                    .setPath(path))
                            .build();
                case RENAME_PATH ->
                    command.setRenamePath(RenamePathCommand.newBuilder()
                                    .setVolume(V)
                                    .setBucket(B)
                                    .setFromPath(path)
                                    .setToPath(anyPath()))
                            .build();
                case RENAME_KEY -> Commands.rename(V, B, path, anyPath());
                case OVERWRITE -> {
                    Writer other = open(path);
                    writeSegment(other);
                    yield commit(other);
                }
                case DELETE_PATH ->
                    command.setDeletePath(DeletePathCommand.newBuilder()
                                    .setVolume(V)
                                    .setBucket(B)
                                    .setPath(path))
                            .build();
                case DELETE_KEY -> Commands.delete(V, B, path);
            };
        }

        private static OmCommand commit(Writer writer) {
            return Commands.of(Commands.commit(
                            V,
                            B,
                            writer.path,
                            writer.session,
                            writer.blocks.stream()
                                    .skip(writer.hasLease && writer.isVisible ? writer.firstChanged : 0)
                                    .toArray(Block[]::new))
                    .setLength(Stream.concat(writer.earlier.stream(), writer.blocks.stream())
                            .mapToLong(Block::getLength)
                            .sum()));
        }

        private Writer open(String path) {
            int lease = random.nextInt(3);
            OmReply reply = must(Commands.of(Commands.open(V, B, path)
                    .setFile(FileCreation.newBuilder()
                            .setReplace(true)
                            .setCreateParents(true)
                            .setLease(lease))));
            Writer writer = new Writer(path, reply.getOpenedKey().getSession());
            writer.hasLease = lease != 0;
            return writer;
        }

        /** A restore can give two files one object id, and an append then changes only one of them. */
        private List<Long> identity(String path) {
            return List.of(file(path).getObjectId(), file(path).getReopenedId());
        }

        private Writer appendOrOpen(String path) {
            long synced = promised.getOrDefault(identity(path), 0L);
            OmReply reply = apply(OmCommand.newBuilder()
                    .setAppendFile(AppendFileCommand.newBuilder()
                            .setVolume(V)
                            .setBucket(B)
                            .setPath(path)
                            .setLease(1))
                    .build());
            if (state.failed(reply)) {
                return open(path);
            }
            Writer writer = new Writer(path, reply.getOpenedKey().getSession());
            promised.put(identity(path), synced);
            writer.hasLease = true;
            writer.isVisible = true;
            writer.earlier = file(path).getBlocksList();
            return writer;
        }

        /** A segment that fails may be stored nevertheless. Its block grows no further. */
        private void writeSegment(Writer writer) {
            boolean fails = random.nextInt(6) == 0;
            int length = 1 + random.nextInt(100);
            if (writer.lastMayGrow) {
                int last = writer.blocks.size() - 1;
                Block.Builder block = writer.blocks.get(last).toBuilder();
                int number = block.getLaterSegments() + 1;
                written.add(Segments.id(block.getId(), number));
                stored.put(
                        block.getId(),
                        block.clone()
                                .setLaterSegments(number)
                                .setLength(block.getLength() + length)
                                .build());
                if (fails) {
                    block.setOpenEnded(true);
                } else {
                    block.setLaterSegments(number).setLength(block.getLength() + length);
                    writer.firstChanged = Math.min(writer.firstChanged, last);
                }
                writer.blocks.set(last, block.build());
            } else {
                Block block = Commands.block(++localId, length);
                if (state.failed(apply(Commands.allocate(V, B, writer.path, writer.session, block)))) {
                    return;
                }
                written.add(block.getId());
                if (!fails) {
                    writer.blocks.add(block);
                }
            }
            boolean full = random.nextInt(8) == 0;
            writer.lastMayGrow = !fails && !full;
        }

        private OmReply must(OmCommand command) {
            OmReply reply = apply(command);
            assertThat(reply.getError()).as(reply.getMessage()).isEmpty();
            return reply;
        }

        private OmReply apply(OmCommand command) {
            index++;
            Tx tx = store.begin();
            OmReply reply = state.apply(tx, new Stamp(index, 1_000_000 + index), command);
            if (state.failed(reply)) {
                store.advance(new Applied(1, index));
                return reply;
            }
            store.commit(tx, new Applied(1, index));
            snapshots.done(command, store.reader());
            assertThat(liveSegments().filter(isFreed()))
                    .as("live segments that are freed after %s", command)
                    .isEmpty();
            for (String path : PATHS) {
                assertThat(visible(path).getLength())
                        .as("synced bytes of %s after %s", path, command)
                        .isGreaterThanOrEqualTo(promised.getOrDefault(identity(path), 0L));
            }
            assertThat(Invariants.violations(store.reader()))
                    .as("invariants after %s", command)
                    .isEmpty();
            return reply;
        }

        /** A freed id covers its segment and all later segments of the block. */
        private Predicate<BlockId> isFreed() {
            Map<Long, Integer> firstFreed = new HashMap<>();
            try (var rows = store.reader().scan(OmTables.DELETED, null, null)) {
                while (rows.next()) {
                    for (Block block : rows.value().getBlocksList()) {
                        long id = block.getId().getLocalId();
                        firstFreed.merge(Segments.blockOf(id), Segments.numberOf(id), Math::min);
                    }
                }
            }
            return id -> Segments.numberOf(id.getLocalId())
                    >= firstFreed.getOrDefault(Segments.blockOf(id.getLocalId()), Segments.MAX);
        }

        private Stream<BlockId> liveSegments() {
            return PATHS.stream()
                    .flatMap(path -> visible(path).getBlocksList().stream())
                    .flatMap(Segments::of);
        }

        private Key file(String path) {
            return new TreeReader(store.reader())
                    .get(OmTables.KEYS, Rows.key(V, B, path))
                    .orElse(Key.getDefaultInstance());
        }

        private String anyPath() {
            return PATHS.get(random.nextInt(PATHS.size()));
        }
    }
}
