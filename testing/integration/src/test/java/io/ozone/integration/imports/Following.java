package io.ozone.integration.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The part of a run in which the mirror follows a source that its users still change. */
record Following(Fleet fleet, SourceState source, Random random, double faultRate) {
    /** The rest of an interrupted pass, and a whole one. */
    private static final int JOBS_TO_CATCH_UP = 2;

    void churn(int jobs) {
        fleet.interference = () -> {
            switch (random.nextInt(16)) {
                case 0 -> fleet.runJob();
                case 1 -> source.isDown = random.nextInt(3) == 0;
                case 2, 3, 4, 5 -> fleet.lostCalls.deliverOne();
                default -> source.change();
            }
        };
        fleet.faultRate = faultRate;
        for (int i = 0; i < jobs; i++) {
            IntStream.range(0, random.nextInt(6)).forEach(_ -> source.change());
            fleet.runJob();
            source.isDown = false;
        }
        fleet.faultRate = 0;
    }

    void requireAgreement() {
        catchUp();
        fleet.lostCalls.deliverAll();
        assertThat(fleet.local.rows()).as("the mirror of an idle source").isEqualTo(source.keys);
    }

    private void catchUp() {
        IntStream.range(0, JOBS_TO_CATCH_UP).forEach(_ -> fleet.runJob());
        assertThat(fleet.site.state().getObstacle())
                .as("what stops the mirror without any fault")
                .isEmpty();
    }

    void breakOneKey() {
        String bad = source.anyKey();
        source.broken.add(bad);
        source.put(bad);
        source.put(SourceState.KEYS.getLast());
        fleet.runJob();
        assertThat(Maps.filterKeys(fleet.local.rows(), key -> !key.equals(bad)))
                .as("the keys besides the bad key %s", bad)
                .isEqualTo(Maps.filterKeys(source.keys, key -> !key.equals(bad)));
        assertThat(keysOf(fleet.site.state().getCopied()))
                .as("the findings of the pass")
                .containsExactly(bad);
        source.broken.clear();
        requireAgreement();
    }

    void hideKeys() {
        source.unlisted.addAll(random.nextBoolean() ? SourceState.KEYS : List.of(source.anyKey()));
        fleet.runJob();
        source.isDown = true;
        fleet.runJob();
        assertThat(fleet.local.rows())
                .as("the mirror of a source that hides keys, or is down")
                .isEqualTo(source.keys);
        source.isDown = false;
        source.unlisted.clear();
    }

    /** The differences are planted at the source, and are removed before a pass can copy them. */
    void verify() {
        Map<String, Versions> before = new TreeMap<>(source.keys);
        Set<String> planted = new TreeSet<>();
        for (String key : SourceState.KEYS) {
            if (random.nextBoolean()) {
                plantDifference(key);
                planted.add(key);
            }
        }
        fleet.site.request(MirrorPass.Kind.VERIFY_BYTES);
        fleet.runJob();
        assertThat(keysOf(fleet.site.state().getAnswered()))
                .as("the keys that a verification names")
                .isEqualTo(planted);
        source.keys.clear();
        source.keys.putAll(before);
    }

    private void plantDifference(String key) {
        Versions now = source.of(key);
        Stored one = now.all().isEmpty()
                ? null
                : now.all().get(random.nextInt(now.all().size()));
        if (one == null || one.bytes().isEmpty()) {
            source.put(key);
            return;
        }
        source.set(
                key,
                switch (random.nextInt(5)) {
                    case 0 -> now.without(one.id());
                    case 1 -> now.replacing(one, one.withTags(Map.of("planted", "yes")));
                    case 2 ->
                        now.replacing(
                                one,
                                new Stored(
                                        one.id(),
                                        false,
                                        one.millis() + 1,
                                        one.etag(),
                                        one.bytes(),
                                        one.metadata(),
                                        one.tags()));
                    case 3 ->
                        now.replacing(
                                one,
                                new Stored(
                                        one.id(), false, one.millis(), one.etag(), one.bytes(), Map.of(), one.tags()));
                    default ->
                        now.replacing(
                                one,
                                new Stored(
                                        one.id(),
                                        false,
                                        one.millis(),
                                        one.etag(),
                                        one.bytes().replace('b', 'B'),
                                        one.metadata(),
                                        one.tags()));
                });
    }

    /** Leaves what only a last pass corrects: a version that is missing below newer ones, and later tags. */
    void fallBehind() {
        String key = source.anyKey();
        source.put(key);
        source.refused.add(source.of(key).all().getFirst().id());
        source.put(key);
        churn(1);
        source.refused.clear();
        source.retag(source.anyKey());
        IntStream.range(0, random.nextInt(12)).forEach(_ -> source.change());
    }

    private static Set<String> keysOf(MirrorPass pass) {
        return pass.getFindingsList().stream()
                .map(MirrorFinding::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
