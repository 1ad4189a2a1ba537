package io.ozone.integration.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.VirtualClock;
import io.ozone.integration.site.Journal;
import io.ozone.integration.site.MemoryDatanode;
import io.ozone.integration.site.SimulatedOm;
import io.ozone.integration.site.Site;
import io.ozone.om.FakeScm;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.Versioning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** One run: a bucket is followed, verified, and promoted in one of the two ways. */
record Move(Fleet fleet, SourceState source, Random random, VirtualClock clock, Journal journal, double faultRate) {
    private static final String REMOTE = "old";

    /** Returns the run's history. */
    static List<String> run(long seed, Path directory) throws IOException {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Journal journal = new Journal();
        VirtualClock clock = new VirtualClock();
        SourceState source = new SourceState(random, clock, journal);
        try (FakeScm scm = new FakeScm();
                var _ = new MemoryDatanode(scm);
                Fleet fleet = new Fleet(new SimulatedOm(directory, scm, clock), source, random, clock, journal)) {
            new Move(fleet, source, random, clock, journal, 0.04 / (1 << random.nextInt(4))).runParts(seed);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("Seed %d: %s%nafter:%n%s".formatted(seed, e.getMessage(), journal.end()), e);
        }
        return journal.lines();
    }

    private void runParts(long seed) {
        IntStream.range(0, 8).forEach(_ -> source.change());
        createMirror(fleet);
        Following following = new Following(fleet, source, random, faultRate);
        following.churn(2);
        if (seed % 3 != 0) {
            source.versioning = Versioning.ENABLED;
        }
        following.churn(2);
        if (seed % 3 == 2) {
            source.versioning = random.nextBoolean() ? Versioning.SUSPENDED : Versioning.ENABLED;
        }
        following.churn(1);
        following.requireAgreement();
        following.breakOneKey();
        following.hideKeys();
        following.verify();
        following.fallBehind();
        // No pass has seen this setting, and a plain PUT would hide a history without it.
        if (source.versioning == Versioning.UNVERSIONED && random.nextInt(4) == 0) {
            source.versioning = Versioning.ENABLED;
            IntStream.range(0, 4).forEach(_ -> source.change());
        }
        Map<String, Versions> expected = seed % 5 == 0 ? promote() : readThrough();
        assertThat(fleet.site.findMirror())
                .as("the mirror after passes without faults")
                .isEmpty();
        assertThat(fleet.local.rows())
                .as("the bucket after its mirror has ended")
                .isEqualTo(expected);
        assertThat(fleet.site.om.violations()).as("OM's rows").isEmpty();
    }

    static void createMirror(Fleet fleet) {
        fleet.site
                .mirrors()
                .setRemote(Remote.newBuilder()
                        .setName(REMOTE)
                        .setEndpoint("https://never-called.invalid")
                        .setRegion("region")
                        .setAccessId("reader")
                        .setSecret("secret-of-the-reader")
                        .build());
        CreateMirrorCommand.Builder create =
                CreateMirrorCommand.newBuilder().setRemote(REMOTE).setSourceBucket(Site.BUCKET);
        // Copies are stored in the owner's name, and only this user's calls are disturbed.
        create.getCreateBuilder().setOwner(Site.COPIER);
        fleet.site.mirrors().create(Site.BUCKET, create);
    }

    static void switchClients(Fleet fleet) {
        fleet.site.change(ChangeMirrorCommand.newBuilder()
                .setReadThrough(true)
                .setRequest(MirrorRequest.newBuilder().setKind(MirrorPass.Kind.LAST)));
    }

    private Map<String, Versions> promote() {
        fleet.interference = fleet.lostCalls::deliverOne;
        for (int attempt = 0; attempt < 4 && fleet.site.findMirror().isPresent(); attempt++) {
            fleet.faultRate = attempt < 3 ? faultRate : 0;
            fleet.site.request(MirrorPass.Kind.LAST);
            fleet.runJob();
        }
        fleet.lostCalls.deliverAll();
        return source.keys;
    }

    private Map<String, Versions> readThrough() {
        journal.add("the bucket reads through");
        fleet.local.switchedMillis = clock.millis();
        switchClients(fleet);
        Clients clients = new Clients(fleet, source, random, journal);
        fleet.interference = () -> interfere(clients);
        fleet.faultRate = faultRate;
        for (int step = random.nextInt(16); step >= 0; step--) {
            clients.sendAny();
            source.isDown = random.nextInt(8) == 0;
        }
        fleet.faultRate = 0;
        source.isDown = true;
        SourceState.KEYS.forEach(key -> clients.get(key, ""));
        source.isDown = false;
        clients.sendAny();
        SourceState.KEYS.forEach(key -> clients.get(key, ""));
        fleet.faultRate = faultRate;
        for (int job = 0; job < 2; job++) {
            fleet.runJob();
            clients.sendAny();
            source.isDown = false;
        }
        fleet.faultRate = 0;
        // The rest of an interrupted pass, and a whole one.
        fleet.runJob();
        fleet.runJob();
        fleet.lostCalls.deliverAll();
        return clients.timeline.latest();
    }

    private void interfere(Clients clients) {
        switch (random.nextInt(32)) {
            case 0 -> fleet.runJob();
            case 1 -> source.isDown = random.nextInt(3) == 0;
            case 2 -> clock.advance(Duration.ofSeconds(random.nextInt(20)));
            case 3, 4, 5, 6, 7, 8 -> fleet.lostCalls.deliverOne();
            default -> clients.sendAny();
        }
    }
}
