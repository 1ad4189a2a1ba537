package io.ozone.simulation.cluster;

import io.ozone.common.erasure.Schemes;
import io.ozone.wire.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * What a seed decides before the run: the shape of the cluster, its sizes and timers, and the kinds of faults.
 *
 * @param longestCalm between two faults of one thread
 * @param wideShare the share of faults that hit several daemons
 * @param burstShare the share of faults that begin together with many writes
 * @param changeShare the share of reads after which the key is replaced or deleted
 * @param severe whether faults may destroy all but one copy of a block, and operators may force SCM
 * @param syncs whether clients also write {@link Logs}
 * @param snapshots whether clients also write {@link Snapshots}
 * @param otherGroups the OM groups besides the root, between which an operator moves the buckets: see {@link Moves}
 * @param rewrites whether gateways run the rewriter, and an operator gives it work: see {@link Rewrites}
 */
record Plan(
        int oms,
        int scms,
        int datanodes,
        int racks,
        List<Replication> replications,
        List<Fault> faults,
        int concurrentFaults,
        Duration longestCalm,
        double wideShare,
        double burstShare,
        double changeShare,
        boolean severe,
        boolean syncs,
        Duration duration,
        Map<String, String> settings,
        boolean snapshots,
        boolean rewrites,
        List<String> otherGroups) {

    static final int LONGEST_VALUE = 30_000;
    private static final Replication WIDE_CODE = withSmallCells("rs-3-2");

    /** Its data shards are no majority. It survives as much as the other replications. */
    private static final Replication SMALL_CODE = withSmallCells("rs-2-2");

    private static Replication withSmallCells(String name) {
        Replication.Builder code = Schemes.parse(name).toBuilder();
        code.getCodeBuilder().setCellBytes(4096);
        return code.build();
    }

    static Plan draw(Random random) {
        int datanodes = oneOf(random, 3, 3, 4, 4, 5, 5, 6, 6, 6, 7, 9);
        List<Replication> replications = new ArrayList<>();
        if (datanodes >= 5 && random.nextInt(4) > 0) {
            replications.add(WIDE_CODE);
        }
        if (replications.isEmpty() || random.nextBoolean()) {
            replications.add(Schemes.THREE_COPIES);
        }
        int oms = oneOf(random, 1, 1, 1, 3);
        int scms = oneOf(random, 1, 1, 1, 3);
        boolean severe = random.nextInt(3) == 0;
        List<Fault> possible = Arrays.stream(Fault.values())
                .filter(fault -> switch (fault) {
                    case ROTTEN_BLOCK, LOST_ROW -> severe;
                    case CLONED_OM -> oms == 1; // one member of three can't lead
                    case CLONED_SCM -> scms > 1; // nobody would call the clone of the only one
                    case RESTORED_OM -> oms == 1;
                    case RESTORED_SCM -> scms == 1;
                    default -> true;
                })
                .toList();
        double share = oneOf(random, 0.05, 0.1, 0.25, 0.5);
        List<Fault> faults = new ArrayList<>(
                possible.stream().filter(fault -> random.nextDouble() < share).toList());
        faults.add(possible.get(random.nextInt(possible.size())));
        if (faults.contains(Fault.REINITIALIZED_SCM)) {
            // An empty datanode joins whichever cluster it finds.
            faults.removeAll(List.of(Fault.NEW_DATANODE));
        }
        int concurrentFaults = oneOf(random, 1, 2, 3, 4);
        String wanted = System.getProperty("cluster.simulation.faults", "");
        Plan plan = new Plan(
                oms,
                scms,
                datanodes,
                oneOf(random, 1, 1, 2, 3),
                replications,
                wanted.isEmpty()
                        ? faults
                        : Arrays.stream(wanted.split(",")).map(Fault::valueOf).toList(),
                concurrentFaults,
                Duration.ofSeconds(concurrentFaults == 1 ? oneOf(random, 40, 200) : 40),
                oneOf(random, 0.0, 0.2, 0.6),
                oneOf(random, 0.0, 0.0, 0.1, 0.6),
                oneOf(random, 0.0, 0.5, 0.9, 0.9),
                severe,
                random.nextBoolean(),
                Duration.ofSeconds(Long.getLong("cluster.simulation.seconds", 900)),
                settings(random),
                random.nextBoolean(),
                random.nextBoolean(),
                new ArrayList<>());
        if (plan.rewrites) {
            plan.addRewrites(random);
        }
        if (!plan.beginsAtOldestVersion() && random.nextBoolean()) {
            plan.otherGroups.addAll(oms == 1 && random.nextBoolean() ? List.of("second", "third") : List.of("second"));
        }
        return plan;
    }

    private void addRewrites(Random random) {
        if (datanodes >= 4 && !beginsAtOldestVersion() && (datanodes == 4 || random.nextInt(3) == 0)) {
            replications.remove(WIDE_CODE);
            replications.add(0, SMALL_CODE);
        }
        settings.put("ozone.om.rewrite.lease", oneOf(random, "30s", "30s", "3m"));
        settings.put("ozone.om.block.lease.expire.threshold", "20s");
        settings.put("ozone.om.rewrite.sweep.interval", oneOf(random, "1m", "4m"));
        settings.put("ozone.scm.container.sparse.age", oneOf(random, "10s", "2m"));
    }

    /** The only erasure code of the run, if it has one. */
    Replication code() {
        return replications.contains(SMALL_CODE) ? SMALL_CODE : WIDE_CODE;
    }

    /** Small sizes and short timers, so that a run crosses every boundary. */
    private static Map<String, String> settings(Random random) {
        Map<String, String> values = new TreeMap<>();
        values.put("ozone.scm.chunk.size", oneOf(random, "4KB", "8KB"));
        values.put("ozone.client.bytes.per.checksum", "1KB");
        values.put("ozone.scm.block.size", oneOf(random, "12KB", "24KB"));
        values.put("ozone.scm.container.size", oneOf(random, "96KB", "256KB"));
        values.put("ozone.datanode.small.chunk.limit", oneOf(random, "512", "64KB"));
        values.put("ozone.om.ec.min.key.size", "0");
        values.put("ozone.om.block.prefetch.count", "4");
        values.put("ozone.scm.pipeline.owner.container.count", oneOf(random, "1", "2"));
        values.put("ozone.scm.datanode.pipeline.limit", oneOf(random, "1", "1", "2"));
        values.put("ozone.scm.ec.pipeline.minimum", "1");
        values.put("ozone.scm.pipeline.creation.auto.factor.one", "false");
        values.put("hdds.datanode.volume.min.free.space", "1MB");

        for (String log : List.of("hdds.container.ratis", "ozone.om.ratis", "ozone.scm.ha.ratis")) {
            values.put(log + ".segment.size", oneOf(random, "32KB", "256KB"));
            values.put(log + ".segment.preallocated.size", "16KB");
        }
        values.put("ozone.datanode.snapshot.interval", oneOf(random, "45s", "5m"));
        values.put("ozone.om.ratis.snapshot.auto.trigger.threshold", oneOf(random, "200", "100000"));
        values.put("ozone.om.ratis.log.purge.preservation.log.num", "20");

        String election = oneOf(random, "4s", "8s");
        values.put("ozone.om.ratis.minimum.timeout", election);
        values.put("ozone.scm.ha.ratis.leader.election.timeout", election);
        values.put("hdds.ratis.leader.election.minimum.timeout.duration", election);
        values.put("hdds.heartbeat.interval", oneOf(random, "6s", "12s", "12s"));
        values.put("ozone.scm.heartbeat.thread.interval", "10s");
        values.put("ozone.scm.stale.node.interval", "40s");
        values.put("ozone.scm.dead.node.interval", oneOf(random, "80s", "120s"));
        values.put("hdds.container.report.interval", oneOf(random, "1m", "5m"));
        values.put("hdds.node.report.interval", "30s");
        values.put("hdds.scm.pipeline.missing.timeout", "30s");
        values.put("ozone.scm.pipeline.allocated.timeout", "60s");
        values.put("ozone.scm.pipeline.destroy.timeout", "15s");
        values.put("hdds.scm.replication.thread.interval", "60s");
        values.put("hdds.scm.replication.under.replicated.interval", "10s");
        values.put("hdds.scm.replication.event.timeout", "60s");
        values.put("hdds.scm.replication.datanode.replication.limit", oneOf(random, "1", "20"));
        values.put("hdds.scm.replication.datanode.delete.container.limit", oneOf(random, "1", "40"));
        values.put("hdds.datanode.replication.queue.limit", oneOf(random, "3", "4096", "4096"));
        values.put("ozone.datanode.replication.bandwidth", oneOf(random, "20KB", "200KB", "100MB"));
        values.put("hdds.datanode.replication.streams.limit", oneOf(random, "1", "2", "10"));
        values.put("ozone.datanode.disk.check.interval", "45s");
        values.put("hdds.scm.wait.time.after.safemode.exit", "10s");

        values.put("ozone.block.deleting.service.interval", "20s");
        values.put("hdds.scm.block.deleting.service.interval", "20s");
        values.put("hdds.datanode.block.deleting.service.interval", "30s");
        values.put("ozone.block.deleting.unused.delay", oneOf(random, "20s", "2m"));
        values.put("ozone.om.open.key.expire.threshold", oneOf(random, "1m", "3m"));
        values.put("ozone.om.open.key.cleanup.service.interval", "30s");
        values.put("hdds.container.scrub.data.scan.interval", oneOf(random, "3m", "8m"));
        values.put("hdds.container.scrub.metadata.scan.interval", "6m");
        values.put("hdds.container.scrub.min.gap", "20s");
        values.put("hdds.datanode.disk.balancer.enabled", oneOf(random, "true", "false"));
        values.put("hdds.datanode.disk.balancer.service.interval", "60s");
        values.put("hdds.datanode.disk.balancer.volume.density.threshold.percent", "2");
        values.put("ozone.om.client.rpc.timeout", "40s");
        values.put("ozone.network.topology.aware.read", "false");
        // Blocks then grow by several segments.
        values.put("ozone.client.stream.buffer.max.size", oneOf(random, "8KB", "24KB", "24KB", "64MB"));
        values.put("ozone.client.elastic.byte.buffer.pool.max.size", oneOf(random, "10KB", "256MB", "256MB"));
        values.put("ozone.client.checksum.type", oneOf(random, "CRC32C", "CRC32C", "CRC32C", "CRC32"));
        return values;
    }

    /** That version has no protection against these mistakes. */
    boolean beginsAtOldestVersion() {
        return faults.contains(Fault.FINALIZATION)
                && Collections.disjoint(
                        faults,
                        List.of(Fault.CLONED_OM, Fault.REINITIALIZED_OM, Fault.RESTORED_OM, Fault.RESTORED_SCM));
    }

    boolean logsAllChunks() {
        return settings.get("ozone.datanode.small.chunk.limit").equals("64KB");
    }

    @SafeVarargs
    static <T> T oneOf(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Override
    public String toString() {
        return "%d OMs, %d SCMs, %d datanodes in %d racks; %s; %d kinds, %d at a time: %s; wide %s, bursts %s%s"
                .formatted(
                        oms,
                        scms,
                        datanodes,
                        racks,
                        replications.stream()
                                .map(one -> Schemes.isStriped(one)
                                        ? "rs-" + one.getCode().getData() + "-2"
                                        : "3 copies")
                                .toList(),
                        faults.size(),
                        concurrentFaults,
                        faults,
                        wideShare,
                        burstShare,
                        (syncs ? "; syncs" : "")
                                + (snapshots ? "; snapshots" : "")
                                + (rewrites ? "; rewrites" : "")
                                + (otherGroups.isEmpty() ? "" : "; " + (otherGroups.size() + 1) + " groups")
                                + (severe ? "; severe" : ""));
    }
}
