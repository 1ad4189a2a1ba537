package io.ozone.scm.safemode;

import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.scm.ContainerReport;
import java.util.concurrent.atomic.AtomicLong;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Counts the erasure-coded containers of which enough indexes are reported to read them. That takes a look at each
 * one's replicas, and there may be millions. So one that was readable once is not looked at again.
 */
final class ReadableStripes {
    /** Of one {@link #check}, which shares its thread with other tasks. */
    private static final int MOST_MISSES = 20_000;

    private final BlockSpace space;
    private final Nodes nodes;
    private final long total;
    private final AtomicLong readable = new AtomicLong();
    private LongIterator round = new Roaring64Bitmap().getLongIterator();
    /** For the next round. */
    private Roaring64Bitmap missed;

    /** @param awaited ids of containers; this takes them over */
    ReadableStripes(BlockSpace space, Nodes nodes, Roaring64Bitmap awaited) {
        this.space = space;
        this.nodes = nodes;
        this.total = awaited.getLongCardinality();
        this.missed = awaited;
    }

    long total() {
        return total;
    }

    long readable() {
        return readable.get();
    }

    /** Goes on where the last call has ended. */
    synchronized void check() {
        if (!round.hasNext()) {
            round = missed.getLongIterator();
            missed = new Roaring64Bitmap();
        }
        int misses = 0;
        while (round.hasNext() && misses < MOST_MISSES) {
            long id = round.next();
            if (isReadable(id)) {
                readable.incrementAndGet();
            } else {
                missed.addLong(id);
                misses++;
            }
        }
    }

    /** Also when it has been emptied meanwhile, or has only the shards of failed writes, which its BCSID 0 says. */
    private boolean isReadable(long id) {
        long indexes = nodes.replicas(id).values().stream()
                .mapToInt(ContainerReport::getReplicaIndex)
                .filter(index -> index > 0)
                .distinct()
                .count();
        return !space.containers().striped().contains(id)
                || space.container(id).orElseThrow().getBcsid() == 0
                || indexes
                        >= space.container(id)
                                .orElseThrow()
                                .getReplication()
                                .getCode()
                                .getData();
    }
}
