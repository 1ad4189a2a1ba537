package io.ozone.backup;

import com.google.protobuf.ByteString;
import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.om.OmRestore;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeReader;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.server.DurableFiles;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.FreeOrphansRequest;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.CheckpointFile;
import io.ozone.wire.raft.CheckpointFiles;
import io.ozone.wire.raft.Epoch;
import io.ozone.wire.raft.NewCheckpoint;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OmServiceRow;
import io.ozone.wire.scm.RestoreStatusRequest;
import io.ozone.wire.scm.ScmInfoRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the blocks that OM's rows refer to with those that datanodes have.
 *
 * <p>The datanodes are asked first, and OM's rows are read afterwards. A block is in a row before a client writes it,
 * and stays in one until SCM is told to delete it. So a listed block that no later row has can never be needed again.
 */
public final class BlockCheck {
    private static final int BLOCKS_IN_COMMAND = 5_000;

    /** Hears each finding. */
    public interface Findings {
        /** @param name a key's path, with the version or the part after it */
        void unreadable(String name, BlockId block);

        void orphaned(BlockId block);
    }

    /** @param uncheckedContainers those that still take writes */
    public record Result(long keys, long unreadable, long orphans, int uncheckedContainers) {}

    private final Settings settings;
    private final ClusterCalls cluster;
    private final Steps steps;
    private final Findings findings;
    private long keys;
    private long unreadable;
    private long orphans;

    public BlockCheck(Settings settings, ClusterCalls cluster, Steps steps, Findings findings) {
        this.settings = settings;
        this.cluster = cluster;
        this.steps = steps;
        this.findings = findings;
    }

    /**
     * @param directory empty; gets a copy of OM's store
     * @param free queue the orphans for deletion
     */
    public Result run(Path directory, boolean free) throws IOException {
        BackupStatus status = cluster.status();
        if (free && status.getRestoredMillis() > 0) {
            throw ErrorCode.READ_ONLY.failure("Orphans are freed only after 'ozone admin restore confirm'");
        }
        if (!cluster.scm(stub -> stub.getScmInfo(ScmInfoRequest.getDefaultInstance()))
                .getClusterId()
                .equals(status.getClusterId())) {
            throw ErrorCode.WRONG_CLUSTER.failure("The OM and the SCM of the settings belong to different clusters");
        }
        try (StoredBlocks blocks = new StoredBlocks(cluster, directory.resolve("blocks"), steps)) {
            long unhealthy = countUnhealthyDatanodes();
            blocks.fetch();
            NewCheckpoint checkpoint = cluster.takeCheckpoint(Group.OM);
            blocks.noteNewContainers();
            try (OfflineReplica<OmCommand, OmReply> om =
                    OmRestore.open(download(checkpoint.getFiles(), directory.resolve("om.db")))) {
                Optional<String> doubt = findDoubt(om.epoch());
                if (doubt.isPresent() && free) {
                    throw ErrorCode.INVALID_STATE.failure("No block is freed: %s", doubt.get());
                }
                compare(om.store(), blocks);
                if (unreadable > 0 && unhealthy > 0) {
                    steps.warn("Unreadable keys may be on the datanodes that were not healthy (" + unhealthy
                            + "). Check again when 'ozone admin datanode list' shows that they are back");
                }
                FreeOrphansRequest.Builder request = FreeOrphansRequest.newBuilder()
                        .setGroupId(checkpoint.getGroupId())
                        .setIncarnation(om.epoch().getIncarnation());
                doubt.ifPresentOrElse(
                        reason -> steps.warn("Orphans are not listed: " + reason), () -> sweep(blocks, request, free));
            }
            return new Result(keys, unreadable, orphans, blocks.uncheckedContainers());
        }
    }

    /** Includes the datanodes that have not registered since SCM started. */
    private long countUnhealthyDatanodes() {
        return cluster
                .scm(stub -> stub.listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                .getDatanodesList()
                .stream()
                .filter(datanode -> datanode.getHealth() != NodeHealth.HEALTHY)
                .count();
    }

    private Path download(CheckpointFiles checkpoint, Path directory) throws IOException {
        DurableFiles.createDirectories(directory);
        long total = checkpoint.getFilesList().stream()
                .mapToLong(CheckpointFile::getLength)
                .sum();
        CheckpointDirectory.requireSpace(directory, total);
        long done = 0;
        for (CheckpointFile file : checkpoint.getFilesList()) {
            try (OutputStream out = Files.newOutputStream(CheckpointDirectory.fileIn(directory, file.getName()))) {
                for (long offset = 0; offset < file.getLength(); ) {
                    ByteString data = cluster.read(Group.OM, checkpoint, file, offset);
                    data.writeTo(out);
                    offset += data.size();
                    steps.progress("Fetching OM", done + offset, total);
                }
            }
            done += file.getLength();
        }
        return directory;
    }

    /** Why these rows may not be all that refer to the cluster's blocks. */
    private Optional<String> findDoubt(Epoch epoch) {
        List<OmServiceRow> services = cluster.scm(
                        stub -> stub.getRestoreStatus(RestoreStatusRequest.getDefaultInstance()))
                .getOmServicesList();
        if (services.size() > 1
                || settings.text("ozone.om.service.ids")
                        .filter(ids -> ids.contains(","))
                        .isPresent()) {
            return Optional.of("several OM services share the cluster, and the check reads only one");
        }
        boolean current = services.stream().anyMatch(row -> row.getEpoch().getIncarnation() == epoch.getIncarnation());
        return current ? Optional.empty() : Optional.of("SCM does not know this OM group as the current one");
    }

    private void compare(ReplicatedStore store, StoredBlocks blocks) {
        Reader rows = store.reader();
        long total = store.estimateRows(OmTables.KEYS);
        Set<String> damagedBuckets = new TreeSet<>();
        forEach(rows, OmTables.KEYS, null, (row, key) -> {
            if (use(blocks, resolved(rows, key)).isPresent()) {
                damagedBuckets.add(Rows.bucketOf(row));
            }
            if (++keys % 1000 == 0) {
                steps.progress("Comparing keys", keys, Math.max(total, keys));
            }
        });
        // The stored row of a file has the id of its directory in place of the path.
        for (String bucket : damagedBuckets) {
            forEach(
                    new TreeReader(rows),
                    OmTables.KEYS,
                    bucket + "/",
                    (path, key) -> report(path, blocks, resolved(rows, key)));
        }
        forEach(
                rows,
                OmTables.VERSIONS,
                null,
                (row, key) -> report(
                        row.substring(0, row.indexOf(0)) + " version " + key.getVersion(),
                        blocks,
                        resolved(rows, key)));
        forEach(
                rows,
                OmTables.PARTS,
                null,
                (row, part) -> report(row.replace("\0", " upload "), blocks, part.getBlocksList()));
        forEach(
                rows,
                OmTables.SAVED_ROWS,
                null,
                (row, key) -> report(Snapshots.describe(rows, row), blocks, resolved(rows, key)));
        forEach(rows, OmTables.OPEN_KEYS, null, (row, key) -> use(blocks, key.getBlocksList()));
        forEach(rows, OmTables.BLOCK_LEASES, null, (row, lease) -> use(blocks, lease.getBlocksList()));
        forEach(rows, OmTables.DELETED, null, (row, deleted) -> use(blocks, deleted.getBlocksList()));
    }

    /** Whatever the bucket's row says, because the files of a deleted bucket can outlive that row. */
    private static List<Block> resolved(Reader rows, Key key) {
        return key.getBlocksList().stream()
                .map(block -> SharedBlocks.resolve(rows, block))
                .toList();
    }

    /** Marks the blocks as used, and returns the first one that can't be read. */
    private static Optional<BlockId> use(StoredBlocks stored, List<Block> blocks) {
        blocks.forEach(block -> stored.markUsed(block.getId()));
        return blocks.stream()
                .filter(block -> block.getLength() > 0)
                .filter(block -> Segments.of(block).anyMatch(stored::isUnreadable))
                .map(Block::getId)
                .findFirst();
    }

    private void report(String name, StoredBlocks stored, List<Block> blocks) {
        use(stored, blocks).ifPresent(block -> {
            unreadable++;
            findings.unreadable(name, block);
        });
    }

    private void sweep(StoredBlocks blocks, FreeOrphansRequest.Builder request, boolean free) {
        Runnable send = () -> {
            if (free && request.getCommand().getBlocksCount() > 0) {
                cluster.om(stub -> stub.freeOrphans(request.build()));
            }
            request.clearCommand();
        };
        blocks.forEachOrphan(block -> {
            orphans++;
            findings.orphaned(block);
            if (request.getCommandBuilder().addBlocks(block).getBlocksCount() == BLOCKS_IN_COMMAND) {
                send.run();
            }
        });
        send.run();
    }

    private static <K, V> void forEach(Reader rows, Table<K, V> table, @Nullable K prefix, BiConsumer<K, V> action) {
        try (Cursor<K, V> cursor = rows.scan(table, prefix, null)) {
            while (cursor.next()) {
                action.accept(cursor.key(), cursor.value());
            }
        }
    }
}
