package io.ozone.integration.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ozone.common.time.VirtualClock;
import io.ozone.integration.site.Journal;
import io.ozone.wire.om.Versioning;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import software.amazon.awssdk.utils.Md5Utils;

/** The content of the source's bucket, its users, and what is wrong with it. */
final class SourceState {
    /** Some names begin with others, and one is changed by the encoding of listings. */
    static final List<String> KEYS = List.of("a", "a b+c", "a/1", "a/2", "ab", "d/e/1", "d/f", "z");

    final NavigableMap<String, Versions> keys = new TreeMap<>();

    /** The keys that all listings lack. */
    final Set<String> unlisted = new TreeSet<>();

    /** The keys whose bytes get a 500. */
    final Set<String> broken = new TreeSet<>();

    /** The ids whose bytes get a 403. */
    final Set<String> refused = new TreeSet<>();

    Versioning versioning = Versioning.UNVERSIONED;
    Instant created = Instant.ofEpochSecond(1);
    Runnable beforeListing = () -> {};
    boolean isDown;

    private final Random random;
    private final VirtualClock clock;
    private final Journal journal;
    private int changes;

    SourceState(Random random, VirtualClock clock, Journal journal) {
        this.random = random;
        this.clock = clock;
        this.journal = journal;
    }

    String anyKey() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    Versions of(String key) {
        return keys.getOrDefault(key, Versions.NONE);
    }

    void set(String key, Versions versions) {
        keys.put(key, versions);
        keys.remove(key, Versions.NONE);
    }

    void change() {
        String key = anyKey();
        Versions now = of(key);
        switch (random.nextInt(6)) {
            case 0 -> set(key, now.afterDeletion(versioning, Stored.marker(nextId(), clock.millis())));
            case 1 -> {
                if (!now.all().isEmpty()) {
                    set(
                            key,
                            now.without(now.all()
                                    .get(random.nextInt(now.all().size()))
                                    .id()));
                }
            }
            default -> put(key);
        }
        journal.add("the source has " + key + ": "
                + of(key).all().stream().map(Stored::id).toList());
    }

    void put(String key) {
        String id = nextId();
        String bytes = random.nextInt(10) == 0 ? "" : "bytes " + changes;
        String etag = !bytes.isEmpty() && random.nextInt(4) == 0 ? etagOfParts(bytes) : hexMd5(bytes.getBytes(UTF_8));
        Map<String, String> tags = random.nextBoolean() ? Map.of() : Map.of("tag", "t" + changes);
        set(
                key,
                of(key).with(new Stored(
                        id, false, clock.millis(), etag, bytes, Map.of("x-amz-meta-n", "m" + changes), tags)));
    }

    /** No listing shows this change, so only a last pass copies it. */
    void retag(String key) {
        of(key).object("")
                .ifPresent(one -> set(key, of(key).replacing(one, one.withTags(Map.of("late", "t" + ++changes)))));
    }

    private String nextId() {
        clock.advance(Duration.ofMillis(10));
        changes++;
        return versioning == Versioning.ENABLED ? Stored.SOURCE_ID + changes : Stored.NULL_ID;
    }

    private static String etagOfParts(String bytes) {
        String digests = Stored.halves(bytes).stream()
                .map(part -> hexMd5(part.getBytes(UTF_8)))
                .collect(Collectors.joining());
        return hexMd5(HexFormat.of().parseHex(digests)) + "-2";
    }

    private static String hexMd5(byte[] bytes) {
        return HexFormat.of().formatHex(Md5Utils.computeMD5Hash(bytes));
    }
}
