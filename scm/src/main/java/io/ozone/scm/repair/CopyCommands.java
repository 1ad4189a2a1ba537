package io.ozone.scm.repair;

import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.NodeHealth;
import java.util.List;
import java.util.stream.Stream;

/** Tells a datanode how to make a replica. */
final class CopyCommands {
    private CopyCommands() {}

    /**
     * The room that one more replica needs. The container's row has its size from before any deletion. A replica
     * reports only the blocks that it still has, and a copy stores these without gaps, whether or not the source could
     * free the deleted ones. The largest report applies: the target may use any source, and indexes differ in size.
     */
    static long neededBytes(ContainerRow row, Verdict verdict, List<Replica> all) {
        // Too few intact indexes may all be small ones.
        int enough = Math.max(1, row.getReplication().getCode().getData());
        return largest(
                Replica.count(row.getReplication(), verdict.sources().stream()) >= enough ? verdict.sources() : all);
    }

    private static long largest(List<Replica> replicas) {
        return replicas.stream()
                .mapToLong(replica -> replica.report().getUsedBytes())
                .max()
                .orElse(0);
    }

    /** @param sources of one replica index, the preferred one first */
    static CopyContainerCommand copy(ContainerRow row, List<Replica> sources, boolean urgent) {
        int index = sources.get(0).index();
        return of(row, index, largest(sources), urgent)
                .setBcsid(
                        index == 0
                                ? Math.min(
                                        row.getBcsid(), sources.get(0).report().getBcsid())
                                : 0)
                .addAllSources(sources.stream().map(Replica::datanode).toList())
                .build();
    }

    /**
     * Names every replica that can be read, because the datanode reports a block as lost when too few of the named
     * ones have it. Those that are not whole come last.
     */
    static CopyContainerCommand compute(
            ContainerRow row, int index, List<Replica> preferred, Verdict verdict, List<Replica> all) {
        CopyContainerCommand.Builder command = of(row, index, neededBytes(row, verdict, all), verdict.lives() <= 1)
                .setCode(row.getReplication().getCode());
        Stream.of(preferred, verdict.sources(), all)
                .flatMap(List::stream)
                .distinct()
                .filter(replica -> replica.index() > 0 && replica.isReachable() && !replica.isWritable())
                // The list of a silent datanode is not waited for.
                .forEach(replica -> command.addShardsBuilder()
                        .setDatanode(replica.datanode())
                        .setReplicaIndex(replica.index())
                        .setWhole(verdict.sources().contains(replica) && replica.health() == NodeHealth.HEALTHY));
        return command.build();
    }

    private static CopyContainerCommand.Builder of(ContainerRow row, int index, long bytes, boolean urgent) {
        return CopyContainerCommand.newBuilder()
                .setContainerId(row.getId())
                .setReplicaIndex(index)
                .setUsedBytes(bytes)
                .setUrgent(urgent);
    }
}
