package io.ozone.integration.imports;

import com.google.common.util.concurrent.MoreExecutors;
import io.ozone.common.time.VirtualClock;
import io.ozone.integration.site.Journal;
import io.ozone.integration.site.LostCalls;
import io.ozone.integration.site.SimulatedOm;
import io.ozone.integration.site.Site;
import io.ozone.s3.encryption.EncryptionOptions;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.keys.KeyRing;
import io.ozone.s3.mirror.CopyThreads;
import io.ozone.s3.mirror.MirrorJob;
import io.ozone.s3.mirror.MirrorLease;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.s3.through.ReadThroughBuckets;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReportMirrorCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs jobs and requests at the gateways, and disturbs their calls to OM and to the source.
 *
 * <p>There is one thread. Whatever happens while a gateway waits for a reply runs inside that call, at another gateway.
 * The first one then continues as one that was paused.
 */
final class Fleet implements Site.Link, MemorySource.Wire, AutoCloseable {
    private static final int GATEWAYS = 3;

    /** A job or request. */
    private static final class Task {
        final String name;
        Runnable onChange = () -> {};

        @Nullable
        MirrorLease lease;

        boolean isDead;

        Task(String name) {
            this.name = name;
        }
    }

    final Site site;
    final LocalBucket local;
    final LostCalls lostCalls;
    final Fencing fencing;

    /** Runs while a call is under way. */
    Runnable interference = () -> {};

    /** The share of calls that fail; 0 = nothing interferes either. */
    double faultRate;

    /** The key whose claim a gateway has last asked for. */
    String contested = SourceState.KEYS.getFirst();

    private final Random random;
    private final Journal journal;
    private final MemorySource source;
    private final List<MirrorJob.Means> idle = new ArrayList<>();
    private final Deque<Task> tasks = new ArrayDeque<>();
    private long leases;

    Fleet(SimulatedOm om, SourceState state, Random random, VirtualClock clock, Journal journal) {
        this.random = random;
        this.journal = journal;
        site = new Site("ozone", om, this);
        local = new LocalBucket(site);
        lostCalls = new LostCalls(random, journal);
        fencing = new Fencing(site, local, journal);
        source = new MemorySource(state, 3 + random.nextInt(6), this);
        // The holder of a claim is paused or dead whenever another gateway waits for it, so it renews nothing.
        CopyThreads threads = new CopyThreads(_ -> {}, time -> clock.advance(time.plusSeconds(4)), 0);
        EncryptionOptions options = new EncryptionOptions(false, "key", false, false, Optional.empty());
        for (int i = 0; i < GATEWAYS; i++) {
            OzoneObjectStore store = OzoneObjectStore.over(site.copier, LocalBucket.SETTINGS);
            ObjectEncryption encryption = new ObjectEncryption(options, new KeyRing(store, clock), null);
            MirrorJob.Means means = new MirrorJob.Means(store, encryption, clock, threads);
            store.readThrough(new ReadThroughBuckets(means, _ -> source, MoreExecutors.newDirectExecutorService()));
            idle.add(means);
        }
    }

    /** A gateway takes the mirror, whoever holds it, and does what it needs next. */
    void runJob() {
        site.findMirror()
                .ifPresent(row -> run(new Task("lease " + ++leases), means -> {
                    MirrorLease lease = MirrorLease.take(means.store().mirrors(), row, leases, means.clock());
                    tasks.element().lease = lease;
                    lease.run(() -> new MirrorJob(means, lease).run(source, MoreExecutors.newDirectExecutorService()));
                }));
    }

    /** @param onChange runs when OM applies the request's own change, which can be after the request has failed */
    void runRequest(String name, Runnable onChange, Consumer<ObjectStore> request) {
        Task task = new Task(name);
        task.onChange = onChange;
        run(task, means -> request.accept(means.store()));
    }

    private void run(Task task, Consumer<MirrorJob.Means> work) {
        if (idle.isEmpty()) {
            return;
        }
        MirrorJob.Means gateway = idle.remove(random.nextInt(idle.size()));
        journal.add(task.name + " begins");
        tasks.push(task);
        journal.check(() -> work.accept(gateway));
        tasks.pop();
        idle.add(gateway);
        journal.add(task.name + " ends");
        journal.rethrow();
    }

    @Override
    public OmReply submit(Site at, OmCommand command) {
        // A gateway that fails to take a lease does nothing, so this call has no faults.
        if (command.hasReportMirror() && command.getReportMirror().getStep() == ReportMirrorCommand.Step.TAKE) {
            return site.om.submit(command);
        }
        Task task = tasks.element();
        String step = command.hasClaimKey()
                ? " " + command.getClaimKey().getStep() + " "
                        + command.getClaimKey().getKey()
                : "";
        return toOm(command.getCommandCase() + step, () -> {
            OmReply reply = fencing.submit(command);
            journal.add("OM applies " + command.getCommandCase() + step + " of " + task.name);
            if (isChangeOfClient(command)) {
                journal.check(task.onChange);
            }
            return reply;
        });
    }

    private static boolean isChangeOfClient(OmCommand command) {
        return !command.hasMirror()
                && (command.getCreateKey().hasCommit()
                        || command.hasCommitKey()
                        || command.hasDeleteKey()
                        || command.hasSetKeyTags());
    }

    @Override
    public OmAnswer query(Site at, OmQuery query) {
        List<String> asked = query.getGetSettledKeys().getKeysList();
        if (asked.size() == 1 && SourceState.KEYS.contains(asked.getFirst())) {
            contested = asked.getFirst();
        }
        return query.hasServiceList()
                ? site.om.query(query)
                : toOm(query.getQueryCase().name(), () -> site.om.query(query));
    }

    private <T> T toOm(String what, Supplier<T> call) {
        Task task = tasks.element();
        // The moment between a look at a claim and the next step is short, and much rests on it.
        interfere(task, what.startsWith("CLAIM_KEY") ? 2 : 8);
        if (task.isDead) {
            throw Journal.fault();
        }
        if (isFault()) {
            task.isDead = random.nextInt(3) == 0;
            lostCalls.lose(what, task.name, task.isDead ? ", and the gateway dies" : "", call);
            throw Journal.fault();
        }
        try {
            return call.get();
        } finally {
            interfere(task, 8);
        }
    }

    @Override
    public <T> T call(String what, Supplier<T> answer) {
        Task task = tasks.element();
        if (task.isDead || isFault()) {
            journal.add(what + " fails");
            throw PlainStore.refusal(503, "ServiceUnavailable");
        }
        try {
            return answer.get();
        } finally {
            interfere(task, 8);
        }
    }

    @Override
    public boolean cutsBody() {
        return isFault();
    }

    private boolean isFault() {
        return random.nextDouble() < faultRate;
    }

    private void interfere(Task task, int rarity) {
        if (faultRate == 0 || task.isDead) {
            return;
        }
        journal.check(() -> {
            // The poller reports the pass's position, and interrupts a job whose lease is lost.
            if (task.lease instanceof MirrorLease lease
                    && random.nextInt(32) == 0
                    && !Thread.holdsLock(lease)
                    && !lease.tryReport(ReportMirrorCommand.Step.CONTINUE)) {
                task.isDead = true;
            }
            if (random.nextInt(rarity * tasks.size()) == 0) {
                interference.run();
            }
        });
    }

    @Override
    public void close() {
        site.close();
    }
}
