package io.ozone.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass.Kind;
import io.ozone.wire.om.MirrorState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** What an operator does with two sites, in an order from the seed, and what must hold after each part. */
final class Drill {
    private static final int PARTS = 5;
    private static final int DISTURBED_ATTEMPTS = 4;

    private final Pair pair;
    private final Random random;
    private final Journal journal;
    private final boolean hasLocks;

    private Drill(Pair pair, Random random, Journal journal, boolean hasLocks) {
        this.pair = pair;
        this.random = random;
        this.journal = journal;
        this.hasLocks = hasLocks;
    }

    /** Returns the history of the run. */
    static List<String> run(long seed, Path directory) throws IOException {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Journal journal = new Journal();
        boolean hasLocks = seed % 5 == 0;
        Workload workload = seed % 5 > 2 ? new TreeWorkload(random) : new FlatWorkload(random, hasLocks);
        try (Pair pair = new Pair(directory, random, workload, journal)) {
            new Drill(pair, random, journal, hasLocks).runParts();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("Seed %d: %s%nafter:%n%s".formatted(seed, e.getMessage(), journal.end()), e);
        }
        return journal.lines();
    }

    private void runParts() {
        pair.createSource();
        pair.write(random.nextInt(20));
        pair.mirror.follow(false);
        for (int part = 0; part < PARTS; part++) {
            pair.churn(1 + random.nextInt(8));
            switch (random.nextInt(6)) {
                case 0 -> verify();
                case 1 -> failOneKey();
                case 2 -> switchAsPlanned();
                case 3, 4 -> failOverAndBack();
                default -> requireAgreement();
            }
            pair.checkRows();
        }
        requireAgreement();
        if (random.nextBoolean()) {
            plantDifferences();
        } else if (hasLocks) {
            failBackWithLockedVersion();
        } else {
            recreateSource();
        }
        pair.checkRows();
    }

    private void requireAgreement() {
        journal.add("== the source is idle");
        pair.catchUp();
        pair.gateways.deliverLateCalls();
        assertThat(differences()).as("the mirror of an idle source").isEmpty();
    }

    private String differences() {
        return BucketView.of(pair.mirror).differencesFrom(pair.history.latest());
    }

    private void verify() {
        journal.add("== a verification");
        assertThat(verifiedDifferences())
                .as("what a verification finds in a sound mirror")
                .isEmpty();
    }

    private List<String> verifiedDifferences() {
        pair.mirror.request(Kind.VERIFY_BYTES);
        long request = pair.mirror.findMirror().orElseThrow().getRequest().getNumber();
        runUntil("a verification", () -> pair.mirror.state().getAnswered().getRequest() == request, () -> {});
        return pair.mirror.state().getAnswered().getFindingsList().stream()
                .map(MirrorFinding::getKey)
                .distinct()
                .toList();
    }

    /** The faults stop after some attempts. */
    private void runUntil(String what, BooleanSupplier isDone, Runnable beforeAttempt) {
        for (int attempt = 0; !isDone.getAsBoolean(); attempt++) {
            assertThat(attempt)
                    .as(() -> "attempts of " + what + ", which says: " + pair.mirror.state())
                    .isLessThan(2 * DISTURBED_ATTEMPTS);
            beforeAttempt.run();
            if (attempt < DISTURBED_ATTEMPTS) {
                pair.runDisturbedJob();
            } else {
                pair.gateways.runJob(pair.mirror, pair.source);
            }
        }
    }

    private void failOneKey() {
        pair.write(10);
        SortedSet<String> changed = BucketView.of(pair.mirror).namesThatDiffer(pair.history.latest());
        if (changed.isEmpty()) {
            return;
        }
        String bad = pair.workload.pick(changed);
        journal.add("== the source can't read " + bad);
        pair.gateways.unreadable.add(bad);
        pair.churn(random.nextInt(4));
        pair.catchUp();
        assertThat(BucketView.of(pair.mirror).namesThatDiffer(pair.history.latest()))
                .as("the keys that lag while one can't be read")
                .isSubsetOf(bad);
        pair.gateways.unreadable.clear();
        requireAgreement();
    }

    private void switchAsPlanned() {
        journal.add("== a planned switch");
        pair.stopWriters();
        pair.source.follow(true);
        pair.isBusy = false;
        pair.gateways.mayBeRefused = true;
        pair.gateways.runJob(/* mirror= */ pair.source, /* source= */ pair.mirror);
        pair.gateways.mayBeRefused = false;
        runUntil("a promotion", () -> pair.mirror.findMirror().isEmpty(), () -> pair.mirror.request(Kind.LAST));
        assertThat(differences()).as("the bucket after a planned switch").isEmpty();
        pair.swap();
        copyOnlyDifferences();
    }

    private void failOverAndBack() {
        MirrorState state = pair.mirror.state();
        // Without a whole round there is nothing to return to, and a lock forbids the return.
        if (hasLocks || !state.hasCopied()) {
            pair.catchUp();
            state = pair.mirror.state();
        }
        journal.add("== a forced promotion");
        pair.mirror.change(ChangeMirrorCommand.newBuilder().setForce(true));
        pair.history.requireStateSince(
                state.getCopied().getBegunMillis(),
                pair.mirror,
                BucketView::withoutDirectoryTimes,
                "the bucket after a forced promotion");
        pair.write(hasLocks ? 0 : random.nextInt(6));
        pair.stopWriters();
        BucketView former = pair.history.latest();
        pair.swap();
        pair.write(hasLocks ? 0 : random.nextInt(6));
        journal.add("== a failback");
        String kept = pair.mirror.follow(true);
        if (!hasLocks && random.nextInt(3) == 0) {
            cancelFailback(former);
        }
        copyOnlyDifferences();
        OzoneBucket bucket = pair.mirror.bucket();
        String prefix = bucket.snapshots().get(kept).prefix();
        former.names().forEach((name, versions) -> {
            if (versions.getFirst().bytes() != null) {
                assertThat(BucketView.read(bucket, bucket.lookup(prefix + name)))
                        .as("%s in the snapshot of a failback", name)
                        .isEqualTo(versions.getFirst().bytes());
            }
        });
    }

    /** A forced promotion before the first round has ended gives the bucket its own keys back. */
    private void cancelFailback(BucketView former) {
        int rounds = pair.gateways.endedRounds;
        pair.runDisturbedJob();
        if (pair.gateways.endedRounds > rounds) {
            return;
        }
        journal.add("== the failback is cancelled, and begins again");
        pair.mirror.change(ChangeMirrorCommand.newBuilder().setForce(true));
        assertThat(BucketView.of(pair.mirror).withoutDirectoryTimes().differencesFrom(former.withoutDirectoryTimes()))
                .as("the bucket after a cancelled failback")
                .isEmpty();
        pair.mirror.follow(true);
    }

    private void copyOnlyDifferences() {
        Set<String> different = BucketView.of(pair.mirror).namesThatDiffer(pair.history.latest());
        pair.isBusy = false;
        pair.gateways.deliverLateCalls();
        pair.gateways.readKeys.clear();
        runUntil("a first round", () -> pair.mirror.state().hasCopied(), () -> {});
        assertThat(different).as("the keys that differ, and so may be copied").containsAll(pair.gateways.readKeys);
        pair.isBusy = true;
    }

    private void failBackWithLockedVersion() {
        journal.add("== a failback with a locked version that never travelled");
        pair.mirror.change(ChangeMirrorCommand.newBuilder().setForce(true));
        KeyLock hold = KeyLock.newBuilder().setLegalHold(true).build();
        pair.source.bucket().put("held", pair.workload.content(), PutOptions.DEFAULT.withLock(hold));
        pair.swap();
        pair.mirror.follow(true);
        pair.isDamaged = true;
        copyOnlyDifferences();
        pair.churn(4);
        pair.catchUp();
        assertThat(BucketView.of(pair.mirror).namesThatDiffer(pair.history.latest()))
                .as("what only the mirror has")
                .containsExactly("held");
    }

    private void recreateSource() {
        journal.add("== the source is created anew");
        BucketView before = BucketView.of(pair.mirror);
        pair.stopWriters();
        Damage.deleteBucket(pair.source, pair.history.latest());
        pair.createSource();
        pair.gateways.mayBeRefused = true;
        pair.churn(4);
        pair.gateways.mayBeRefused = false;
        assertThat(BucketView.of(pair.mirror).differencesFrom(before))
                .as("the mirror of a new bucket")
                .isEmpty();
        pair.mirror.change(ChangeMirrorCommand.newBuilder().setAcceptsSource(true));
        pair.churn(2);
        requireAgreement();
    }

    private void plantDifferences() {
        journal.add("== planted differences");
        pair.isBusy = false;
        // An open file is in each diff, so the round before the verification would repair it.
        pair.stopWriters();
        pair.catchUp();
        pair.isDamaged = true;
        Set<String> withOtherBytes = Damage.plant(pair.mirror, pair.history.latest(), pair.workload);
        Set<String> planted = BucketView.of(pair.mirror).namesThatDiffer(pair.history.latest());
        // A round that compares all keys would repair them first.
        pair.mirror.request(Kind.VERIFY_BYTES);
        long request = pair.mirror.findMirror().orElseThrow().getRequest().getNumber();
        while (pair.mirror.state().getAnswered().getRequest() != request) {
            pair.gateways.runJob(pair.mirror, pair.source);
        }
        assertThat(pair.mirror.state().getAnswered().getFindingsList().stream()
                        .map(MirrorFinding::getKey)
                        .distinct())
                .as("what a verification finds")
                .containsExactlyInAnyOrderElementsOf(planted);
        pair.churn(2);
        pair.catchUp();
        assertThat(BucketView.of(pair.mirror).namesThatDiffer(pair.history.latest()))
                .as("what rounds have not repaired. Other bytes of an older version are only reported")
                .isSubsetOf(withOtherBytes);
    }
}
