package io.ozone.datanode.reconcile;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.Lanes;
import io.ozone.datanode.container.ChunkSink;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.erasure.BlockList;
import io.ozone.datanode.erasure.ShardComputer;
import io.ozone.datanode.reconcile.Peer.ChunkStore;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.ReconcileContainerCommand;
import io.ozone.wire.scm.ShardSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The other replicas of a container, as sources of this replica's blocks. One thread uses it. */
final class Peers {
    private static final Logger LOG = LoggerFactory.getLogger(Peers.class);

    private final Container container;
    private final Lanes lanes;
    private final ErasureCode code;
    private final List<ShardSource> all = new ArrayList<>();
    /** Peers that have answered so far: a silent one is not asked for each block. */
    private final List<ShardSource> answering;

    private final ShardComputer computer;

    Peers(Container container, ReconcileContainerCommand command, Lanes lanes) {
        this.container = container;
        this.lanes = lanes;
        this.code = command.getCode();
        for (int i = 0; i < command.getPeersCount(); i++) {
            all.add(ShardSource.newBuilder()
                    .setDatanode(command.getPeers(i))
                    .setReplicaIndex(i < command.getPeerIndexesCount() ? command.getPeerIndexes(i) : 0)
                    .build());
        }
        this.answering = new ArrayList<>(all);
        this.computer = new ShardComputer(
                CopyContainerCommand.newBuilder()
                        .setContainerId(container.id())
                        .setReplicaIndex(container.replicaIndex())
                        .setCode(code)
                        .addAllShards(all.stream()
                                .filter(peer -> peer.getReplicaIndex() > 0)
                                .toList())
                        .build(),
                lanes,
                Peer.IDLE_TIMEOUT,
                bytes -> {});
    }

    int count() {
        return all.size();
    }

    /** The lists of the peers that answer. */
    List<BlockList> lists() {
        List<BlockList> lists = new ArrayList<>();
        for (ShardSource peer : List.copyOf(answering)) {
            try {
                lists.add(BlockList.counted(lanes, peer, container.id(), 0));
            } catch (OzoneException e) {
                failed(peer, e);
            }
        }
        return lists;
    }

    /** Returns false when the peer can't send the list's next page. It then counts as one that has not answered. */
    boolean advance(BlockList list) {
        try {
            list.advance();
            return true;
        } catch (OzoneException e) {
            failed(list.source(), e);
            return false;
        }
    }

    /** Whether this replica's part of a block can be had from the peers of these lists. */
    boolean suffice(List<BlockList> lists) {
        List<ShardSource> peers = lists.stream().map(BlockList::source).toList();
        long indexes = peers.stream()
                .map(ShardSource::getReplicaIndex)
                .filter(index -> index > 0)
                .distinct()
                .count();
        return peers.stream().anyMatch(this::hasSameIndex) || (isStriped() && indexes >= code.getData());
    }

    /**
     * Fetches a block from a peer with the same index, or computes it from other indexes.
     *
     * @param mayHave the peers to ask
     * @return its row with the chunks as they are stored; empty when the peers can't give it now
     */
    Optional<BlockRow> fetch(long localId, Predicate<ShardSource> mayHave, ChunkStore store) throws IOException {
        // A lost block is found again only when it can be decoded, which one shard does not show.
        boolean lost = container.stats().getLostBlocksList().contains(localId);
        for (ShardSource peer : List.copyOf(answering)) {
            if (!lost && hasSameIndex(peer) && mayHave.test(peer)) {
                Optional<BlockRow> row = copy(peer, localId, store);
                if (row.isPresent()) {
                    return row;
                }
            }
        }
        return isStriped() ? compute(localId, mayHave.and(answering::contains), store) : Optional.empty();
    }

    private Optional<BlockRow> copy(ShardSource peer, long localId, ChunkStore store) throws IOException {
        try {
            return new Peer(lanes, peer, container.id()).fetch(localId, store);
        } catch (OzoneException e) {
            failed(peer, e);
            return Optional.empty();
        }
    }

    private Optional<BlockRow> compute(long localId, Predicate<ShardSource> mayHave, ChunkStore store)
            throws IOException {
        // A merge frees the chunks that get no row.
        ChunkSink sink = (offset, checksum, data) -> {
            try {
                return store.add(offset, checksum, data.duplicate());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        try {
            ShardComputer.Result result = computer.compute(localId, mayHave, sink);
            result.failures().forEach(this::failed);
            return result.row();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (OzoneException e) {
            LOG.warn("Block {}/{} can't be computed: {}", container.id(), localId, e.getMessage());
            return Optional.empty();
        }
    }

    private void failed(ShardSource peer, OzoneException failure) {
        LOG.info(
                "Container {} at {} fails as a peer: {}",
                container.id(),
                BlockList.address(peer),
                failure.getMessage());
        boolean onlyThisBlock = failure.code() == ErrorCode.CONTAINER_UNHEALTHY
                || failure.code() == ErrorCode.BLOCK_NOT_FOUND
                || failure.code() == ErrorCode.CORRUPT;
        if (!onlyThisBlock) {
            answering.remove(peer);
        }
    }

    private boolean hasSameIndex(ShardSource peer) {
        return peer.getReplicaIndex() == container.replicaIndex();
    }

    private boolean isStriped() {
        return container.replicaIndex() > 0 && code.getData() > 0;
    }
}
