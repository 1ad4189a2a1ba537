package io.ozone.simulation.cluster;

import io.ozone.client.BucketInfo;
import io.ozone.client.OmGroups;
import io.ozone.client.OzoneClient;
import io.ozone.simulation.runtime.SimulatedProcess;
import io.ozone.wire.om.BucketPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** An operator who moves the buckets between the OM groups, and a fault of a group at a random step of each move. */
final class Moves {
    private final Cluster cluster;
    private final Nemesis nemesis;
    private final Random random;
    private final Journal journal;
    private OzoneClient client;

    /** When the root has sent steps, by its clock. */
    final List<Long> stepMillis = new ArrayList<>();

    /** How many steps of moves pass until the next fault; negative = none is due. */
    private int stepsUntilFault = -1;

    Moves(Cluster cluster, Nemesis nemesis, Moments moments) {
        this.cluster = cluster;
        this.nemesis = nemesis;
        this.random = cluster.random;
        this.journal = cluster.journal;
        SimulatedProcess script = SimulatedProcess.current();
        moments.onMoveStep(step -> {
            stepMillis.add(System.currentTimeMillis());
            if (stepsUntilFault-- == 0) {
                script.execute(() -> hit(step));
            }
        });
    }

    void start() {
        client = cluster.connect();
        for (String group : cluster.plan.otherGroups()) {
            client.omGroups()
                    .add(
                            group,
                            cluster.omsOf(group).stream()
                                    .map(om -> om.machine.address() + ":9862")
                                    .toList());
        }
    }

    /** One command of the operator. */
    void operate() {
        List<String> buckets = buckets();
        String bucket = random.nextBoolean() ? Cluster.BUCKET : buckets.get(random.nextInt(buckets.size()));
        OmGroups groups = client.omGroups();
        BucketPlace place = groups.find(Cluster.VOLUME, bucket);
        if (place.hasMove()) {
            if (random.nextInt(4) == 0) {
                groups.cancelMove(Cluster.VOLUME, bucket);
            }
            return;
        }
        if (place.getRoute().getNumber() != 0) {
            journal.count(place.getFailure().isEmpty() ? "buckets found moved" : "moves found given up");
        }
        List<String> targets = Stream.concat(Stream.of(OmGroups.ROOT), cluster.plan.otherGroups().stream())
                .filter(group -> !group.equals(place.getRoute().getGroup()))
                .toList();
        String target = targets.get(random.nextInt(targets.size()));
        journal.note("%s moves from '%s' to '%s'", bucket, place.getRoute().getGroup(), target);
        stepsUntilFault = random.nextInt(3) == 0 ? -1 : random.nextInt(16);
        groups.move(Cluster.VOLUME, bucket, target, false);
    }

    private List<String> buckets() {
        return client.listBuckets(Cluster.VOLUME, "", "", 0).items().stream()
                .map(BucketInfo::name)
                .toList();
    }

    private void hit(String step) {
        if (stepsUntilFault < 0) {
            List<Daemon> oms = cluster.all(Daemon.Role.OM);
            journal.count("faults at " + step);
            nemesis.interrupt(oms.get(random.nextInt(oms.size()))).join();
        }
    }

    void stopFaults() {
        stepsUntilFault = -1;
    }

    /** A move waits for hours if its source's clock was ahead. */
    Optional<String> findUnfinished() {
        if (client == null) {
            return Optional.empty();
        }
        for (String bucket : buckets()) {
            BucketPlace place = client.omGroups().find(Cluster.VOLUME, bucket);
            if (place.hasMove()) {
                if (!place.getMove().hasOwner() && cluster.plan.faults().contains(Fault.CLOCK_JUMP)) {
                    client.omGroups().cancelMove(Cluster.VOLUME, bucket);
                }
                return Optional.of(bucket + " still moves: " + place.getMove());
            }
        }
        return Optional.empty();
    }
}
