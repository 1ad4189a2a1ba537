package io.ozone.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.VirtualClock;
import io.ozone.om.FakeScm;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.function.UnaryOperator;

/** Two sites, the users of the one that is the source, and the gateways. It checks each round that ends. */
final class Pair implements Gateways.Surroundings, AutoCloseable {
    /** A lost round, the comparison that follows it, and its retries. */
    private static final int JOBS_TO_CATCH_UP = 3;

    final Workload workload;
    final Gateways gateways;
    Site source;
    Site mirror;
    History history = new History();

    /** Whether users write. */
    boolean isBusy = true;

    /** Whether the mirror has differences that no round can know of. */
    boolean isDamaged;

    private final Random random;
    private final Journal journal;
    private final VirtualClock clock = new VirtualClock();
    private final FakeScm scm = new FakeScm();
    private final MemoryDatanode datanode;
    private final double faultRate;

    Pair(Path directory, Random random, Workload workload, Journal journal) throws IOException {
        this.random = random;
        this.workload = workload;
        this.journal = journal;
        faultRate = 0.1 / (1 << random.nextInt(4));
        datanode = new MemoryDatanode(scm);
        gateways = new Gateways(random, clock, journal, this);
        source = new Site("east", new SimulatedOm(directory.resolve("east"), scm, clock), gateways);
        mirror = new Site("west", new SimulatedOm(directory.resolve("west"), scm, clock), gateways);
    }

    void createSource() {
        source.user.createBucket(Site.VOLUME, Site.BUCKET, workload.options());
        recordSource();
    }

    void recordSource() {
        history.add(clock.millis(), BucketView.of(source));
    }

    void write(int changes) {
        for (int i = 0; i < changes; i++) {
            journal.add(source + ": " + workload.step(source, history.latest()));
            recordSource();
        }
    }

    /** An open file forbids a reverse mirror. */
    void stopWriters() {
        workload.leave();
        recordSource();
    }

    void swap() {
        Site former = source;
        source = mirror;
        mirror = former;
        history = new History();
        recordSource();
    }

    void runDisturbedJob() {
        gateways.disturb(faultRate);
        gateways.runJob(mirror, source);
        gateways.disturb(0);
    }

    /** Users, gateways and faults take turns. */
    void churn(int steps) {
        for (int i = 0; i < steps; i++) {
            write(isBusy ? random.nextInt(6) : 0);
            interfere();
            runDisturbedJob();
        }
    }

    /** Runs jobs without faults. */
    void catchUp() {
        for (int i = 0; i < JOBS_TO_CATCH_UP; i++) {
            gateways.runJob(mirror, source);
        }
        assertThat(mirror.state().getObstacle())
                .as("what stops the mirror without any fault")
                .isEmpty();
    }

    @Override
    public void interfere() {
        Site any = random.nextBoolean() ? source : mirror;
        switch (random.nextInt(20)) {
            case 0 -> {
                journal.add("the source drops its hidden snapshots");
                source.om.expireFollowers(clock, Long.MIN_VALUE);
            }
            case 1 -> gateways.runJob(mirror, source);
            case 2 -> any.om.expireFollowers(clock, Long.MAX_VALUE);
            case 3, 4, 12 -> any.om.purge(1 + random.nextInt(4));
            case 13 -> snapshotMirror();
            case 5 -> checkRows();
            case 6, 7 -> clock.advance(Duration.ofSeconds(random.nextInt(10)));
            case 8, 9, 10, 11 -> gateways.deliverLateCall();
            default -> write(isBusy ? 1 : 0);
        }
    }

    /** Users can restore it after a promotion, although it may have half a round. */
    private void snapshotMirror() {
        if (mirror.findMirror().filter(row -> row.getState().hasCopied()).isPresent()) {
            journal.add("snapshot "
                    + mirror.bucket()
                            .snapshots()
                            .create("user-" + workload.next())
                            .name() + " of the mirror");
        }
    }

    @Override
    public void roundEnded(Site site, MirrorPass round) {
        journal.add("a round ends with " + round.getFindingCount() + " findings");
        assertThat(site.om.hasHalfRound(Site.VOLUME, Site.BUCKET))
                .as("whether a forced promotion would undo a round that is reported as complete")
                .isFalse();
        if (isDamaged) {
            return;
        }
        assertThat(round.getFindingsList())
                .as("the findings of a round")
                .allMatch(finding -> gateways.unreadable.contains(finding.getKey()));
        if (round.getFindingCount() == 0) {
            history.requireStateSince(
                    round.getBegunMillis(), site, UnaryOperator.identity(), "the mirror after a round");
        }
    }

    void checkRows() {
        assertThat(source.om.violations()).as("the rows of the source").isEmpty();
        assertThat(mirror.om.violations()).as("the rows of the mirror").isEmpty();
    }

    @Override
    public void close() {
        workload.leave();
        source.close();
        mirror.close();
        datanode.close();
        scm.close();
    }
}
