package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.background.RewriteSearch;
import io.ozone.om.check.Invariants;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.snapshot.SnapshotReader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.BlockReplacement;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.ContinueRewritePassCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.LeaseCopiesCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.ReplaceBlocksCommand;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.Versioning;
import io.ozone.wire.scm.RewriteConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Mixes the rewriter's commands, which may come late or twice, with those of clients on few names. No rewrite may
 * change what a client sees, each row must lead to its bytes ({@link BlockModel}), the work must end, and all blocks
 * must be freed with their keys. {@code -Dom.simulation.seeds} and {@code -Dom.simulation.first} choose the seeds.
 */
@Tag("slow")
class RewriteSimulation {
    private static final long FIRST = Long.getLong("om.simulation.first", 1);
    private static final long SEEDS = Long.getLong("om.simulation.seeds", 40);
    private static final String V = "vol0";
    private static final String B = "bucket";
    private static final String BUCKET_ROW = Rows.bucket(V, B);
    private static final List<String> NAMES = List.of("a", "b", "c", "d/e");
    private static final List<Replication> TARGETS = List.of(Commands.THREE, Commands.CODE, Schemes.parse("rs-2-2"));

    @Test
    void noClientSeesARewriteAndNoBlockIsLost() {
        Set<String> seen = new TreeSet<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                new Run(new Random(seed), seed % 3 > 0, seen).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(seen)
                .contains(
                        "forward",
                        "a forward",
                        OmTables.REWRITES.name(),
                        "in place",
                        "TRUNCATE_FILE",
                        "CONCAT_FILES",
                        "CONTINUE_RESTORE",
                        "SYNC_FILE",
                        "END_BLOCK_LEASES");
    }

    private static final class Run implements Clock {
        private final OmStateMachine state = new OmStateMachine();
        private final MemoryStore store = new MemoryStore();
        private final Reader rows = store.reader();
        private final BlockModel blocks = new BlockModel();
        private final RewriteSearch search = new RewriteSearch(this, Duration.ofMinutes(1));
        private final List<OmCommand> swaps = new ArrayList<>();
        private final Random random;
        private final boolean tree;
        private final Set<String> seen;
        private long index;
        private long localId;

        Run(Random random, boolean tree, Set<String> seen) {
            this.random = random;
            this.tree = tree;
            this.seen = seen;
        }

        @Override
        public long millis() {
            return 1_000_000 + 10_000 * index;
        }

        @Override
        public long nanos() {
            return TimeUnit.MILLISECONDS.toNanos(millis());
        }

        void run() {
            apply(Commands.of(Commands.volume(V)));
            apply(Commands.of(Commands.bucket(V, B)
                    .setLayout(tree ? BucketLayout.FILE_SYSTEM_OPTIMIZED : BucketLayout.OBJECT_STORE)));
            if (!tree && random.nextBoolean()) {
                apply(Commands.versioning(V, B, Versioning.ENABLED));
            }
            ShadowMove move = new ShadowMove(random, rows, this::apply, seen);
            for (int step = 0; step < 80; step++) {
                new RandomSnapshots(random).continuation(rows).ifPresent(this::apply);
                change();
                meddle();
                move.advance(BUCKET_ROW);
                move.advance(BUCKET_ROW);
            }
            move.giveUp();
            finish();
        }

        private void change() {
            String name = any(NAMES);
            switch (random.nextInt(8)) {
                case 0 -> write(name);
                case 1, 2 ->
                    apply(tree ? truncation(name) : Commands.tag(V, B, name, Commands.pair("step", "" + index)));
                case 3 -> apply(tree ? Commands.deletePath(V, B, name.substring(0, 1)) : Commands.delete(V, B, name));
                case 4 -> apply(Commands.rename(V, B, name, any(NAMES)));
                case 5 -> {
                    if (tree) {
                        OmCommand.Builder concat = OmCommand.newBuilder();
                        concat.getConcatFilesBuilder()
                                .setVolume(V)
                                .setBucket(B)
                                .setPath(name)
                                .addSourcePath(any(NAMES));
                        apply(concat.build());
                    } else {
                        new RandomSnapshots(random).copy(rows, V, B, name).ifPresent(this::apply);
                    }
                }
                default -> write(any(NAMES));
            }
        }

        private OmCommand truncation(String name) {
            OmCommand.Builder command = OmCommand.newBuilder();
            command.getTruncateFileBuilder()
                    .setVolume(V)
                    .setBucket(B)
                    .setPath(name)
                    .setLength(random.nextInt(25));
            return command.build();
        }

        /** A file syncs twice in each block, with other commands in between. */
        private void write(String name) {
            Replication wanted = random.nextInt(4) == 0 ? Commands.ONE : any(TARGETS);
            OmCommand.Builder append = OmCommand.newBuilder();
            append.getAppendFileBuilder()
                    .setVolume(V)
                    .setBucket(B)
                    .setPath(name)
                    .setLease(1);
            CreateKeyCommand.Builder create = Commands.open(V, B, name).setReplication(wanted);
            if (tree) {
                create.getFileBuilder().setCreateParents(true).setReplace(true).setLease(1);
            }
            OpenedKey opened = apply(tree && random.nextInt(3) == 0 ? append.build() : Commands.of(create))
                    .getOpenedKey();
            long session = opened.getSession();
            List<Block> unsynced = new ArrayList<>();
            long length = opened.getLength();
            for (int count = random.nextInt(1, 3); count > 0 && session != 0; count--) {
                Block block = allocate(name, opened);
                if (tree && unsynced.isEmpty() && random.nextBoolean()) {
                    apply(Commands.sync(
                            V,
                            B,
                            name,
                            session,
                            block.toBuilder().setLength(4).setOpenEnded(true).build()));
                    meddle();
                    block = block.toBuilder().setLaterSegments(1).build();
                }
                unsynced.add(block);
                length += block.getLength();
            }
            CommitKeyCommand.Builder commit = Commands.commit(V, B, name, session, unsynced.toArray(Block[]::new));
            apply(Commands.of(commit.setLength(length)));
            apply(Commands.abort(V, B, name, session));
        }

        /** Returns the block as a writer names it, at times with marks that OM must ignore. */
        private Block allocate(String name, OpenedKey opened) {
            Block block =
                    Commands.block(localId += 30, 10).toBuilder().setBcsid(1).build();
            boolean fallsBack = Schemes.isStriped(opened.getReplication()) && random.nextBoolean();
            Block given = fallsBack
                    ? block.toBuilder()
                            .setReplication(Commands.THREE)
                            .setConverting(true)
                            .build()
                    : block;
            if (apply(Commands.allocate(V, B, name, opened.getSession(), given)).hasBlock()) {
                blocks.written(block.getId(), fallsBack ? Commands.THREE : opened.getReplication());
            }
            return random.nextInt(4) > 0
                    ? block
                    : block.toBuilder()
                            .setReplication(any(TARGETS))
                            .setConverting(true)
                            .setOrigin(Commands.block(1, 0).getId())
                            .build();
        }

        /** What happens besides the commands of the one client. */
        private void meddle() {
            if (random.nextInt(3) == 0) {
                apply(new RandomSnapshots(random).next(rows, V, B));
            }
            OmCommand.Builder command = OmCommand.newBuilder();
            switch (random.nextInt(14)) {
                case 0, 1 ->
                    command.getRewriteBucketBuilder()
                            .setVolume(V)
                            .setBucket(B)
                            .setReplication(any(TARGETS))
                            .setLeastStripedLength(random.nextInt(15));
                case 2 ->
                    LongStream.rangeClosed(1, 1 + localId / 100)
                            .filter(id -> random.nextBoolean())
                            .forEach(command.getSweepContainersBuilder()::addContainers);
                case 3 ->
                    command.getNoteDefaultReplicationBuilder()
                            .setReplication(random.nextBoolean() ? Commands.ONE : Commands.THREE);
                case 4 -> free(lease -> random.nextBoolean());
                default -> take();
            }
            if (command.getCommandCase() != CommandCase.COMMAND_NOT_SET) {
                apply(command.build());
            }
            Passes.running(rows).forEach(pass -> continuePass(pass, random.nextInt(1, 12)));
            for (OmCommand swap : List.copyOf(swaps)) {
                if (random.nextBoolean()) {
                    apply(swap);
                    swaps.removeIf(other -> other.equals(swap) && random.nextInt(4) > 0);
                }
            }
        }

        private void continuePass(RewritePass pass, int page) {
            ContinueRewritePassCommand.Builder command = ContinueRewritePassCommand.newBuilder()
                    .setName(pass.getName())
                    .setNumber(pass.getNumber())
                    .setSteps(pass.getSteps());
            KeyRows.walk(
                            rows,
                            Passes.prefixOf(pass),
                            pass.getPosition(),
                            (name, row) -> command.addRows(name).getRowsCount() < page)
                    .ifPresent(command::setPosition);
            apply(OmCommand.newBuilder().setContinueRewritePass(command).build());
        }

        /** As a gateway and the leader do. The swap comes later. */
        private void take() {
            RewriteSearch.Found found = search.next(
                    rows,
                    random.nextInt(2),
                    random.nextInt(300_000),
                    RewriteConditions.newBuilder().setWritableDatanodes(4).build());
            ReplaceBlocksCommand.Builder swap =
                    ReplaceBlocksCommand.newBuilder().addAllReplacements(found.settled);
            LeaseCopiesCommand.Builder lease = LeaseCopiesCommand.newBuilder().setReplication(found.target);
            for (RewriteSearch.Copy copy : found.copies) {
                Block target = Commands.block(localId += 30, 0);
                lease.addBlocks(target);
                blocks.copied(copy.source(), target.getId(), found.target);
                swap.addReplacements(copy.replacement().toBuilder()
                        .setCopy(target.toBuilder()
                                .setBcsid(1)
                                .setLength(copy.source().getLength())));
            }
            if (lease.getBlocksCount() > 0) {
                swap.setLease(apply(OmCommand.newBuilder().setLeaseCopies(lease).build())
                        .getOpenedKey()
                        .getSession());
            }
            if (swap.getReplacementsCount() > 0) {
                swaps.add(OmCommand.newBuilder().setReplaceBlocks(swap).build());
            }
        }

        private void free(LongPredicate ends) {
            List<Long> leases = new ArrayList<>();
            try (Cursor<Long, BlockLease> all = rows.scan(OmTables.BLOCK_LEASES, null, null)) {
                while (all.next()) {
                    leases.add(all.key());
                }
            }
            leases.stream().filter(ends::test).forEach(lease -> apply(Commands.endLease(lease)));
            OmCommand.Builder command = OmCommand.newBuilder();
            command.getPurgeDirectoriesBuilder().setLimit(1_000);
            apply(command.build());
            Map<String, DeletedBlocks> deleted = SnapshotModel.all(rows, OmTables.DELETED, null);
            deleted.values().forEach(row -> row.getBlocksList().forEach(blocks::freed));
            command.getPurgeKeysBuilder().addAllRows(deleted.keySet());
            apply(command.build());
        }

        private void finish() {
            RandomSnapshots.finishRestore(rows, V, B, this::apply);
            if (!tree) {
                drain();
            }
            RandomSnapshots.deleteAll(rows, V, B, this::apply);
            // Two files to which a restore has given the same blocks wait until one of them is deleted.
            if (SnapshotModel.all(rows, OmTables.SHARED_BLOCKS, null).values().stream()
                    .allMatch(shared -> shared.getLive() == 1)) {
                drain();
            }
            SnapshotModel.all(rows, OmTables.VERSIONS, null)
                    .forEach((row, version) ->
                            apply(Commands.deleteVersion(V, B, Rows.keyName(row), Versions.id(version))));
            for (String name : NAMES) {
                apply(
                        tree
                                ? Commands.deletePath(V, B, name.substring(0, 1))
                                : Commands.deleteVersion(
                                        V,
                                        B,
                                        name,
                                        Versions.id(rows.get(OmTables.KEYS, Rows.key(V, B, name))
                                                .orElse(Key.getDefaultInstance()))));
            }
            free(lease -> true);
            assertThat(blocks.unfreed()).as("blocks that are never freed").isEmpty();
        }

        private void drain() {
            for (int round = 0;
                    !Passes.running(rows).isEmpty()
                            || !RewriteQueue.backlogs(rows, null).isEmpty();
                    round++) {
                assertThat(round)
                        .as("rounds for %s and %s", Passes.running(rows), RewriteQueue.backlogs(rows, null))
                        .isLessThan(300);
                Passes.running(rows).forEach(pass -> continuePass(pass, 1_000));
                take();
                List.copyOf(swaps).forEach(this::apply);
                swaps.clear();
                free(lease -> true);
            }
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        /** Everything about the rows that a rewrite must leave as it is. */
        private Map<KeyRow, Key> visible(boolean withReplication) {
            Map<KeyRow, Key> visible = new HashMap<>();
            KeyRows.walk(rows, null, KeyRow.getDefaultInstance(), (name, row) -> {
                visible.put(
                        name,
                        SnapshotReader.asWritten(row)
                                .setReplication(withReplication ? row.getReplication() : Commands.ONE)
                                .build());
                return true;
            });
            return visible;
        }

        private OmReply apply(OmCommand command) {
            boolean swap = command.hasReplaceBlocks();
            Map<KeyRow, Key> before = swap || command.hasContinueRewritePass() ? visible(swap) : null;
            Tx tx = store.begin();
            OmReply reply = state.apply(tx, new Stamp(++index, millis()), command);
            if (state.failed(reply)) {
                store.advance(new Applied(1, index));
                return reply;
            }
            store.commit(tx, new Applied(1, index));
            seen.add(command.getCommandCase().name());
            assertThat(Invariants.violations(rows)).as("after %s", command).isEmpty();
            blocks.check(rows);
            if (before != null) {
                assertThat(visible(swap)).as("after %s", command).isEqualTo(before);
            }
            for (BlockReplacement one : command.getReplaceBlocks().getReplacementsList()) {
                KeyRows.get(rows, one.getRow()).stream()
                        .flatMap(row -> row.getBlocksList().stream())
                        .filter(block -> SharedBlocks.resolve(rows, block)
                                .getId()
                                .equals(one.getCopy().getId()))
                        .forEach(block -> seen.add(block.getId().equals(one.getBlock()) ? "forward" : "in place"));
            }
            return reply;
        }
    }
}
