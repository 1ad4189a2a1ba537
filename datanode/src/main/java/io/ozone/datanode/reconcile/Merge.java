package io.ozone.datanode.reconcile;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.CommittedBlocks;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.ContentChecksum;
import io.ozone.datanode.container.DamagedFile;
import io.ozone.datanode.container.DeletedBlocks;
import io.ozone.datanode.erasure.BlockList;
import io.ozone.datanode.pipeline.LogTies;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.wire.Checksum;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.scm.ShardSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a replica the blocks and the deletions of its peers. Blocks are immutable and their ids are never used again,
 * so the union of all blocks, without the union of all deletions, is right whatever the replicas have missed.
 *
 * <p>A block that is neither here nor among the {@link DeletedBlocks} of any replica is fetched. It may be one that was
 * never acknowledged; Ozone Manager has those deleted later. Fetched blocks are stored behind all data, and their rows
 * are written after their data is on stable storage.
 */
final class Merge {
    private static final Logger LOG = LoggerFactory.getLogger(Merge.class);
    /** Blocks that share one sync, and deletions that share one batch. */
    private static final int BATCH = 1_000;

    /** What the replica has after a merge. */
    enum Outcome {
        /** It may lack blocks of its peers, or too few peers have answered. */
        INCOMPLETE,
        /** All blocks of its peers, of which too few are intact to show that these are all. */
        LIKE_PEERS,
        /** All blocks of intact peers. */
        LIKE_INTACT
    }

    private final Container container;
    private final Peers peers;
    private final LogTies ties;
    private final DiskPace pace;
    private final Map<Long, BlockRow> fetched = new LinkedHashMap<>();
    private final List<Long> deleted = new ArrayList<>();
    /** Extents that this merge has written, and that no row names. */
    private final Set<Extent> unused = new LinkedHashSet<>();

    private boolean prepared;
    private boolean complete = true;
    private long restored;

    Merge(Container container, Peers peers, LogTies ties, DiskPace pace) {
        this.container = container;
        this.peers = peers;
        this.ties = ties;
        this.pace = pace;
    }

    /**
     * @throws IOException when the replica can't store a block
     * @throws OzoneException when the merge must be tried again later
     */
    Outcome run() throws IOException {
        List<BlockList> lists = peers.lists();
        try {
            CommittedBlocks own = new CommittedBlocks(container, 0);
            while (BlockList.lowest(lists) != Long.MAX_VALUE) {
                long localId = BlockList.lowest(lists);
                while (own.hasNext() && own.peek().localId() < localId) {
                    own.next();
                }
                List<BlockList> having =
                        lists.stream().filter(list -> list.peek() == localId).toList();
                merge(
                        localId,
                        own.hasNext() && own.peek().localId() == localId
                                ? Optional.of(own.peek().block())
                                : Optional.empty(),
                        having,
                        lists);
                for (BlockList list : having) {
                    if (!peers.advance(list)) {
                        lists.remove(list);
                    }
                }
                if (fetched.size() + deleted.size() >= BATCH) {
                    commit();
                }
            }
        } finally {
            commit();
        }
        complete &= peers.suffice(lists);
        // A damaged or quasi-closed replica may lack blocks below its BCSID.
        boolean vouched = complete
                && peers.suffice(lists.stream().filter(BlockList::isIntact).toList());
        for (BlockList list : lists) {
            BlockChanges.caughtUp(container, list.deletedTransaction(), vouched && list.isIntact() ? list.bcsid() : 0);
        }
        container.volume().store().flush();
        LOG.info(
                "Container {} is merged with {} of {} other replicas: {} blocks fetched{}",
                container.id(),
                lists.size(),
                peers.count(),
                restored,
                complete ? "" : ", and it may still lack some");
        return vouched ? Outcome.LIKE_INTACT : complete ? Outcome.LIKE_PEERS : Outcome.INCOMPLETE;
    }

    private void merge(long localId, Optional<BlockRow> own, List<BlockList> listing, List<BlockList> all)
            throws IOException {
        boolean contested = own.filter(BlockRow::getContested).isPresent() || BlockList.isContested(listing);
        List<BlockList> having = listing.stream()
                .filter(list ->
                        !list.entry().getLost() && !(contested && list.entry().getDeleted()))
                .toList();

        if (having.stream().anyMatch(list -> list.entry().getDeleted())) {
            if (own.isPresent() || !BlockChanges.isDeleted(container, localId)) {
                prepareChange();
                deleted.add(localId);
            }
        } else if (own.isPresent()) {
            long hash = ContentChecksum.ofBlock(localId, own.get());
            if (having.stream().anyMatch(list -> list.entry().getHash() != hash)) {
                LOG.error(
                        "Replicas have different bytes for block {}/{}. All are kept; compare its key with a backup",
                        container.id(),
                        localId);
            }
        } else if (contested || !container.deletedBlocks().contains(localId)) {
            List<ShardSource> holders = having.stream().map(BlockList::source).toList();
            Optional<BlockRow> row = Optional.empty();
            if (peers.suffice(having)) {
                prepareChange();
                row = peers.fetch(localId, holders::contains, this::append);
                row.ifPresent(block -> fetched.put(
                        localId,
                        block.toBuilder()
                                .setContested(contested || block.getContested())
                                .build()));
                complete &= row.isPresent();
            }
            if (row.isEmpty() && listing.stream().anyMatch(list -> list.entry().getLost())) {
                prepareChange();
                complete &= BlockChanges.markLost(container, localId);
            } else if (container.isUnhealthy() && !holders.isEmpty() && !peers.suffice(having)) {
                judgeRemains(localId, listing, all);
            }
        }
    }

    /** Too few shards are the rest of a failed write only if an intact index lacks the block. */
    private void judgeRemains(long localId, List<BlockList> listing, List<BlockList> all) throws IOException {
        if (all.stream().anyMatch(list -> list.isIntact() && !listing.contains(list))) {
            return;
        }
        if (all.size() == peers.count() && peers.suffice(all)) {
            prepareChange();
            complete &= BlockChanges.markLost(container, localId);
        } else {
            complete = false;
        }
    }

    private void prepareChange() throws IOException {
        if (prepared) {
            return;
        }
        if (!ties.cut(container)) {
            throw ErrorCode.NOT_READY.failure("not all members of its pipeline have applied the log yet");
        }
        container.writes().writesDone().join();
        DamagedFile.reserveOldExtents(container);
        prepared = true;
    }

    private ChunkRow append(long offset, Checksum checksum, ByteBuffer data) throws IOException {
        int length = data.remaining();
        pace.await(length, container.volume().servesClients());
        try {
            container.volume().requireSpace(length);
        } catch (OzoneException e) {
            throw new IOException(e.getMessage(), e);
        }
        long position = container.writes().allocate(length);
        Extent extent =
                Extent.newBuilder().setPosition(position).setLength(length).build();
        container.data().write(position, data);
        unused.add(extent);
        return ChunkRow.newBuilder()
                .setOffset(offset)
                .setChecksum(checksum)
                .setExtent(extent)
                .build();
    }

    private void commit() throws IOException {
        if (!deleted.isEmpty()) {
            BlockChanges.deleteAsPeer(container, deleted);
            deleted.clear();
        }
        if (!fetched.isEmpty()) {
            Map<Long, BlockRow> rows = new LinkedHashMap<>(fetched);
            fetched.clear();
            container.data().sync();
            rows.forEach((localId, row) -> {
                List<Extent> extents =
                        row.getChunksList().stream().map(ChunkRow::getExtent).toList();
                // Before the row, which may be stored although its write fails.
                extents.forEach(unused::remove);
                if (BlockChanges.restore(container, localId, row)) {
                    restored++;
                } else {
                    unused.addAll(extents);
                    complete &= container.deletedBlocks().contains(localId) && !row.getContested();
                }
            });
        }
        BlockChanges.discard(container, unused);
        unused.clear();
    }
}
