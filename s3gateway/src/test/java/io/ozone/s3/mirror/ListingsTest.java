package io.ozone.s3.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.s3.mirror.KeyWalk.Marker;
import io.ozone.s3.mirror.KeyWalk.Page;
import io.ozone.s3.mirror.SourcePages.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListingsTest {
    /** In the order of UTF-8, which differs from that of Java's strings for the last two. */
    private static final List<String> NAMES = List.of("a", "a-b", "a/b", "b", "\uFF5E", "\uD83D\uDE00");

    private static Version version(String key, int number) {
        return new Version(key, "id" + number, false, "etag", 1, number);
    }

    /** Its markers are indexes. Some of its pages are empty, and it begins with the key of the first marker. */
    private static KeyWalk.Listing paged(List<Version> all, Random random) {
        return after -> {
            int from = after.versionId().isEmpty()
                    ? (int) all.stream()
                            .filter(one -> KeyWalk.ORDER.compare(one.key(), after.key()) < 0)
                            .count()
                    : Integer.parseInt(after.versionId());
            int to = Math.min(all.size(), from + random.nextInt(4));
            return new Page(
                    all.subList(from, to), to == all.size() ? null : new Marker("" + random.nextLong(), "" + to));
        };
    }

    @Test
    void aWalkGivesEachKeyBehindItsPositionOnceWithAllItsVersions() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int first = random.nextInt(NAMES.size());
            List<Version> source = new ArrayList<>();
            List<Version> local = new ArrayList<>();
            List<KeyWalk.Key> expected = new ArrayList<>();
            for (String name : NAMES) {
                KeyWalk.Key key = new KeyWalk.Key(name, versions(name, random), versions(name, random));
                source.addAll(key.source().reversed());
                local.addAll(key.local().reversed());
                if (NAMES.indexOf(name) >= first
                        && key.source().size() + key.local().size() > 0) {
                    expected.add(key);
                }
            }
            KeyWalk walk =
                    new KeyWalk(paged(source, random), paged(local, random), first == 0 ? "" : NAMES.get(first - 1));

            List<KeyWalk.Key> found = new ArrayList<>();
            for (Optional<KeyWalk.Key> next = walk.next(); next.isPresent(); next = walk.next()) {
                found.add(next.get());
            }
            assertThat(found).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private static List<Version> versions(String name, Random random) {
        return IntStream.range(0, random.nextInt(5))
                .mapToObj(number -> version(name, number))
                .toList();
    }

    @Test
    void aListingWithoutOrderOrWithoutEndStopsTheWalk() {
        KeyWalk.Listing unordered = after -> new Page(List.of(version("a/b", 1), version("a-b", 1)), null);
        KeyWalk.Listing endless = after -> new Page(List.of(), new Marker("a", "1"));

        assertThatThrownBy(new KeyWalk(unordered, KeyWalk.Listing.EMPTY, "")::next)
                .hasMessageContaining("'a-b' after 'a/b'");
        assertThatThrownBy(new KeyWalk(endless, KeyWalk.Listing.EMPTY, "")::next)
                .hasMessageContaining("does not continue");
    }

    @Test
    void versionsAndMarkersAreMergedByTheirTimesAndThenByTheDocument() {
        assertThat(merged(5, "new", "marker", "old")).containsExactly("new", "marker", "old");
        assertThat(merged(5, "new", "old", "marker")).containsExactly("new", "old", "marker");
        assertThat(merged(4, "new", "old", "marker")).containsExactly("new", "marker", "old");
    }

    private static List<String> merged(int timeOfOld, String... ids) {
        List<Entry> entries = Stream.of(ids)
                .map(id -> new Version("key", id, id.equals("marker"), "", 0, id.equals("old") ? timeOfOld : 5))
                .map(version -> new Entry(version, false))
                .toList();
        return SourceListing.merged(entries).stream().map(Version::id).toList();
    }
}
