package io.ozone.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.MirrorLease;
import io.ozone.s3.mirror.site.SiteJob;
import io.ozone.s3.mirror.site.SiteService;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Runs the copier's jobs, and disturbs their calls to OM and to the other site.
 *
 * <p>There is one thread. Whatever happens while a job waits for a reply runs inside that call, even the whole job of a
 * gateway that takes over. The first job then continues as one that was paused.
 */
final class Gateways implements Site.Link {
    private static final long PIECE_BYTES = 8;
    private static final int MOST_AT_ONCE = 2;

    /** The rest of the simulation. */
    interface Surroundings {
        /** Something happens while a call is under way. */
        void interfere();

        /** OM has stored that a round is complete. */
        void roundEnded(Site mirror, MirrorPass round);
    }

    private static final class Job {
        final MirrorLease lease;
        boolean isDead;
        boolean hasMetFault;

        Job(MirrorLease lease) {
            this.lease = lease;
        }
    }

    /** The keys whose bytes were asked for. */
    final Set<String> readKeys = new TreeSet<>();

    /** The keys whose bytes the source can't read. */
    final Set<String> unreadable = new TreeSet<>();

    /** Whether the source has a reason to refuse a round. */
    boolean mayBeRefused;

    /** To how many rounds a forced promotion could have returned so far. */
    int endedRounds;

    private final Random random;
    private final Clock clock;
    private final Journal journal;
    private final Surroundings surroundings;
    private final Deque<Job> jobs = new ArrayDeque<>();
    private final LostCalls lostCalls;
    private double faultRate;
    private long leases;

    Gateways(Random random, Clock clock, Journal journal, Surroundings surroundings) {
        this.random = random;
        this.clock = clock;
        this.journal = journal;
        this.lostCalls = new LostCalls(random, journal);
        this.surroundings = surroundings;
    }

    /** @param rate the share of calls that fail; 0 = nothing interferes either */
    void disturb(double rate) {
        faultRate = rate;
    }

    /** A gateway takes the mirror, whoever holds it, and does what it needs next. */
    void runJob(Site mirror, Site source) {
        Mirror row = mirror.findMirror().orElse(null);
        if (row == null || jobs.size() == MOST_AT_ONCE) {
            return;
        }
        MirrorLease lease = take(mirror, row);
        journal.add("lease " + lease.number() + " at " + mirror);
        SiteService service = new SiteService(source.gateway, Site.VOLUME, source.keys());
        SiteJob job = new SiteJob(
                new SiteJob.Means(mirror.copier, mirror.keys(), clock, PIECE_BYTES),
                lease,
                request -> call(request.getRequestCase().name(), true, () -> answer(service, request)),
                Runnable::run);
        Job running = new Job(lease);
        jobs.push(running);
        lease.run(() -> {
            try {
                job.run();
            } catch (RuntimeException e) {
                journal.check(() -> requireReason(running, mirror, e));
                throw e;
            }
        });
        jobs.pop();
        journal.rethrow();
    }

    /** A job that stops by itself delays all later keys, even if the next job gets further. */
    private void requireReason(Job job, Site mirror, RuntimeException failure) {
        String kind = failure.getClass().getSimpleName();
        journal.add("lease " + job.lease.number() + " stops: " + kind);
        boolean hasLease = mirror.findMirror()
                .filter(row -> row.getLease() == job.lease.number())
                .isPresent();
        if (hasLease && !job.hasMetFault && !mayBeRefused && !kind.equals("RoundLost")) {
            throw new AssertionError("A job has stopped without a fault: " + failure, failure);
        }
    }

    /** A gateway that fails to take a lease does nothing, so this call has no faults. */
    private MirrorLease take(Site mirror, Mirror row) {
        return MirrorLease.take(mirror.copier.mirrors(Site.VOLUME), row, ++leases, clock);
    }

    private SiteReply answer(SiteService service, SiteRequest request) {
        if (request.hasReads()) {
            SiteReply.Builder reply = service.answer(request).toBuilder();
            for (int i = 0; i < reply.getReplies().getRepliesCount(); i++) {
                String key = request.getReads().getReads(i).getKey();
                readKeys.add(key);
                if (unreadable.contains(key)) {
                    reply.getRepliesBuilder()
                            .getRepliesBuilder(i)
                            .clear()
                            .setError(ErrorCode.IO_ERROR.name())
                            .setAboutVersion(true);
                }
            }
            return reply.build();
        }
        if (request.hasRead()) {
            readKeys.add(request.getRead().getKey());
            if (unreadable.contains(request.getRead().getKey())) {
                return SiteReply.newBuilder()
                        .setError(ErrorCode.IO_ERROR.name())
                        .setAboutVersion(true)
                        .build();
            }
        }
        return service.answer(request);
    }

    @Override
    public OmReply submit(Site site, OmCommand command) {
        if (command.getReportMirror().getStep() == Step.TAKE) {
            return site.om.submit(command);
        }
        return call(command.getCommandCase().name(), false, () -> apply(site, command));
    }

    @Override
    public OmAnswer query(Site site, OmQuery query) {
        // A client asks for the cluster's version once, outside any job.
        return query.hasServiceList()
                ? site.om.query(query)
                : call(query.getQueryCase().name(), false, () -> site.om.query(query));
    }

    private OmReply apply(Site site, OmCommand command) {
        Mirror before = site.findMirror().orElse(Mirror.getDefaultInstance());
        long lease = command.hasReportMirror()
                ? command.getReportMirror().getLease()
                : command.getMirror().getLease();
        if (lease != before.getLease()) {
            BucketView view = BucketView.of(site);
            try {
                return site.om.submit(command);
            } finally {
                journal.check(() -> assertThat(BucketView.of(site).differencesFrom(view))
                        .as("what %s has changed with an old lease", command.getCommandCase())
                        .isEmpty());
            }
        }
        OmReply reply = site.om.submit(command);
        endedRounds += command.getReportMirror().getEndsRound() ? 1 : 0;
        MirrorPass copied = command.getReportMirror().getState().getCopied();
        if (copied.getSnapshot() != 0 && !copied.equals(before.getState().getCopied())) {
            journal.check(() -> surroundings.roundEnded(site, copied));
        }
        return reply;
    }

    /** @param mayRepeat OM applies a repeated command once, but the other site takes each request for a new one */
    private <T> T call(String what, boolean mayRepeat, Supplier<T> call) {
        Job job = jobs.element();
        if (job.isDead) {
            throw Journal.fault();
        }
        interfere(job);
        // Reports are few, and everything later rests on them.
        if (random.nextDouble() >= faultRate * (Thread.holdsLock(job.lease) ? 3 : 1)) {
            T reply = call.get();
            interfere(job);
            return reply;
        }
        job.isDead = random.nextInt(3) == 0;
        String end = job.isDead ? ", and the gateway dies" : "";
        lostCalls.lose(what, "lease " + job.lease.number(), end, call);
        if (mayRepeat && !job.isDead && random.nextBoolean()) {
            return call(what, true, call);
        }
        job.hasMetFault = true;
        throw Journal.fault();
    }

    private void interfere(Job job) {
        if (faultRate == 0) {
            return;
        }
        journal.check(() -> {
            // The poller's report waits for one that is under way.
            if (random.nextInt(16) == 0 && !Thread.holdsLock(job.lease) && !job.lease.tryReport(Step.CONTINUE)) {
                // It then interrupts the job.
                job.isDead = true;
            }
            if (random.nextInt(12) == 0) {
                surroundings.interfere();
            }
        });
    }

    void deliverLateCall() {
        lostCalls.deliverOne();
    }

    void deliverLateCalls() {
        lostCalls.deliverAll();
    }
}
