package io.ozone.simulation.cluster;

import io.ozone.simulation.cluster.Census.Copy;
import io.ozone.simulation.cluster.Census.Replica;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.runtime.SimulatedProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks each replica at the instant at which a datanode erases it: the cluster must not need what it destroys. */
final class RemovalWatch {
    private final Cluster cluster;
    private final Ledger ledger;
    private final Destruction destruction;
    private final Mistakes mistakes;

    private final Executor observer = SimulatedProcess.current();

    RemovalWatch(Cluster cluster, Ledger ledger, Destruction destruction, Mistakes mistakes) {
        this.mistakes = mistakes;
        this.cluster = cluster;
        this.ledger = ledger;
        this.destruction = destruction;
    }

    /** Runs in a thread of a datanode. The check runs elsewhere, where files can be opened, and takes no time. */
    void beforeRemoval(Path path) {
        Path directory = path.toString().endsWith(".data") ? path.getParent() : path;
        if (directory.getParent().getFileName().toString().startsWith("containerDir")) {
            CompletableFuture.runAsync(() -> check(directory), observer).join();
        }
    }

    private void check(Path directory) {
        long container = Long.parseLong(directory.getFileName().toString());
        List<BlockName> blocks = ledger.liveBlocks().stream()
                .filter(block -> block.container() == container)
                .toList();
        cluster.daemons.stream()
                .filter(daemon -> directory.startsWith(daemon.home))
                .forEach(daemon -> daemon.noteLoss(container));
        if (blocks.isEmpty()) {
            return;
        }
        cluster.journal.count("erasures");
        Census census = new Census(cluster, id -> id == container);
        census.replicas().stream()
                .filter(replica -> replica.directory.equals(directory))
                .forEach(erased -> blocks.forEach(block -> check(census, erased, block)));
    }

    /**
     * What clones add to the reserve of the copies that stay. A clone takes the place of a datanode that SCM can't
     * hear, and then receives replicas.
     */
    private long reserveOnClones(Census census, Replica erased, BlockName block) {
        boolean striped = erased.index > 0;
        Set<Object> counted = census.copies(block).stream()
                .map(Copy::replica)
                .filter(replica -> replica != erased)
                .map(replica -> striped ? replica.index : replica.datanode.uuid)
                .collect(Collectors.toSet());
        return mistakes.acceptedClones()
                .flatMap(clone -> clone.keptIndex(block).<Object>map(index -> striped ? index : clone.uuid).stream())
                .filter(place -> !counted.contains(place))
                .distinct()
                .count();
    }

    private void check(Census census, Replica erased, BlockName block) {
        Predicate<Copy> stays = copy -> copy.replica() != erased;
        if (census.reserve(block, Copy::intact) >= 0 && census.reserve(block, stays.and(Copy::intact)) < 0) {
            cluster.journal.violation(
                    "%s erases a replica without which block %s is lost; it is on %s",
                    erased, block, census.copies(block));
        }
        // Only rows count here, because nobody knows of flipped bits before a scan.
        int promised = Math.min(Census.FULL_RESERVE, census.reserve(block, any -> true));
        if (erased.isSound()
                && !erased.datanode.seesErrors
                && census.reserve(block, stays) < promised
                && !destruction.hasHitProof(erased)
                && !destruction.hasTakenRow(erased.datanode, block)
                && census.reserve(block, stays) + reserveOnClones(census, erased, block) < promised) {
            cluster.journal.violation(
                    "%s erases an intact replica that is not surplus: block %s is on %s",
                    erased, block, census.copies(block));
        }
    }
}
