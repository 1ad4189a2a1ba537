package io.ozone.s3.through;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.KeyInfo;
import io.ozone.client.KeyVersion;
import io.ozone.client.VersionPage;
import io.ozone.s3.mirror.SourceBucket.Page;
import io.ozone.wire.om.SettledKey;
import io.ozone.wire.om.SettledKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergedListingTest {
    /** A key with one of its ids, or a common prefix with none. */
    private record Entry(String name, String id) {}

    /** Two buckets with short pages. A copier settles keys between the calls, which must change no listing. */
    private static final class Buckets implements MergedListing.Sides {
        private final Random random;
        private final Map<String, List<String>> source = new TreeMap<>();
        private final Map<String, List<String>> local = new TreeMap<>();
        private final Set<String> settled = new HashSet<>();
        private final List<String> names = new ArrayList<>();
        private int callsOfSource;

        Buckets(Random random) {
            this.random = random;
            for (int i = 0; i < 25; i++) {
                String name = random.ints(1 + random.nextInt(4), 0, 4)
                        .mapToObj(letter -> "ab/-".substring(letter, letter + 1))
                        .reduce("", String::concat);
                names.add(name);
                source.put(name, ids("source"));
                local.put(name, ids("local"));
                if (random.nextBoolean()) {
                    settled.add(name);
                }
            }
        }

        private List<String> ids(String side) {
            return IntStream.range(0, Math.max(0, random.nextInt(7) - 2))
                    .mapToObj(i -> side + i)
                    .toList();
        }

        Map<String, List<String>> truth() {
            Map<String, List<String>> truth = new TreeMap<>(source);
            settled.forEach(name -> truth.put(name, local.get(name)));
            return truth;
        }

        private void settleOne() {
            String name = names.get(random.nextInt(names.size()));
            if (random.nextInt(3) == 0) {
                settle(name);
            }
        }

        private void settle(String name) {
            if (settled.add(name)) {
                local.put(name, source.get(name));
            }
        }

        @Override
        public Page ofSource(boolean ofVersions, String prefix, String delimiter, String afterKey) {
            callsOfSource++;
            return page(entries(source, prefix, delimiter), afterKey, "", 1 + random.nextInt(6));
        }

        @Override
        public Page local(boolean ofVersions, String prefix, String delimiter, String key, int limit) {
            settleOne();
            return page(entries(local, prefix, delimiter), key, "", 1 + random.nextInt(6));
        }

        /** As in OM, a marker is no id, and tells its place without its version. Ids grow with their versions' age. */
        @Override
        public VersionPage settleAndList(String key, String marker, int limit) {
            settle(key);
            List<Entry> rest = entries(local, key, "").stream()
                    .filter(one -> !one.name.equals(key) || ("after " + one.id).compareTo(marker) > 0)
                    .toList();
            List<KeyVersion> versions =
                    rest.stream().limit(limit).map(Buckets::version).toList();
            if (rest.size() <= limit) {
                return new VersionPage(versions, List.of(), false, "", "");
            }
            Entry last = rest.get(limit - 1);
            return new VersionPage(versions, List.of(), true, last.name, "after " + last.id);
        }

        private static Page page(List<Entry> all, String key, String id, int size) {
            List<Entry> rest = id.isEmpty()
                    ? all.stream().filter(one -> one.name.compareTo(key) > 0).toList()
                    : all.subList(all.indexOf(new Entry(key, id)) + 1, all.size());
            List<Entry> page = rest.subList(0, Math.min(size, rest.size()));
            return new Page(
                    page.stream()
                            .filter(one -> !one.id.isEmpty())
                            .map(Buckets::version)
                            .toList(),
                    page.stream()
                            .filter(one -> one.id.isEmpty())
                            .map(Entry::name)
                            .toList(),
                    rest.size() > size ? () -> page(all, page.getLast().name, page.getLast().id, size) : null);
        }

        private static KeyVersion version(Entry entry) {
            KeyInfo key = new KeyInfo(
                    "", "", entry.name, 0, 0, 0, "", null, 0, entry.id, null, null, "", null, null, null, null, null);
            return new KeyVersion(key, false, false);
        }

        @Override
        public SettledKeys settled(Collection<String> keys, Collection<String> prefixes) {
            settleOne();
            SettledKeys.Builder found = SettledKeys.newBuilder();
            keys.stream().filter(settled::contains).forEach(key -> found.putKeys(key, SettledKey.getDefaultInstance()));
            prefixes.stream()
                    .filter(prefix -> settled.stream().anyMatch(key -> key.startsWith(prefix)))
                    .forEach(found::addPrefixes);
            return found.build();
        }
    }

    private static List<Entry> entries(Map<String, List<String>> keys, String prefix, String delimiter) {
        return keys.entrySet().stream()
                .filter(key -> key.getKey().startsWith(prefix))
                .flatMap(key -> key.getValue().stream().map(id -> {
                    int end = delimiter.isEmpty() ? -1 : key.getKey().indexOf(delimiter, prefix.length());
                    return end < 0
                            ? new Entry(key.getKey(), id)
                            : new Entry(key.getKey().substring(0, end + 1), "");
                }))
                .distinct()
                .toList();
    }

    @Test
    void thePagesHaveEachVersionOnceWhileKeysAreSettled() {
        for (int seed = 0; seed < 3_000; seed++) {
            Random random = new Random(seed);
            Buckets buckets = new Buckets(random);
            String prefix = List.of("", "", "a", "b/").get(random.nextInt(4));
            String delimiter = random.nextBoolean() ? "/" : "";
            int limit = 1 + random.nextInt(8);
            List<Entry> expected = entries(buckets.truth(), prefix, delimiter);
            MergedListing listing = new MergedListing(buckets, true, prefix, delimiter);

            List<Entry> listed = new ArrayList<>();
            VersionPage page = new VersionPage(List.of(), List.of(), true, "", "");
            while (page.truncated() && listed.size() <= expected.size()) {
                page = listing.page(page.nextKey(), page.nextVersionId(), limit);
                List<Entry> ofPage = Stream.concat(
                                page.versions().stream()
                                        .map(one -> new Entry(
                                                one.key().name(), one.key().versionId())),
                                page.commonPrefixes().stream().map(name -> new Entry(name, "")))
                        .sorted((one, other) -> one.name.compareTo(other.name))
                        .toList();
                assertThat(ofPage.size()).as("seed %d", seed).isLessThanOrEqualTo(limit);
                listed.addAll(ofPage);
            }

            assertThat(listed).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void aPageContinuesBehindAVersionThatWasDeletedMeanwhile() {
        Buckets buckets = new Buckets(new Random(1));
        buckets.source.put("key", List.of("1", "2", "3", "4", "5"));
        MergedListing listing = new MergedListing(buckets, true, "key", "");

        VersionPage first = listing.page("", "", 3);
        buckets.settle("key");
        buckets.local.put("key", List.of("1", "2", "4", "5"));

        assertThat(listing.page(first.nextKey(), first.nextVersionId(), 3).versions())
                .map(one -> one.key().versionId())
                .containsExactly("4", "5");
    }

    @ParameterizedTest
    @CsvSource({"key/, '', key/last", "key/, /, key/last", "key, /, key/"})
    void manyDeletedKeysMakeShortPagesAndHideNothing(String prefix, String delimiter, String expected) {
        Buckets buckets = new Buckets(new Random(1));
        for (int i = 1000; i < 1500; i++) {
            buckets.source.put("key/" + i, List.of("1"));
            buckets.settled.add("key/" + i);
        }
        buckets.source.put("key/last", List.of("1"));
        MergedListing listing = new MergedListing(buckets, true, prefix, delimiter);

        List<String> listed = new ArrayList<>();
        for (VersionPage page = new VersionPage(List.of(), List.of(), true, "", ""); page.truncated(); ) {
            buckets.callsOfSource = 0;
            page = listing.page(page.nextKey(), page.nextVersionId(), 10);
            assertThat(buckets.callsOfSource).isLessThan(40);
            page.versions().forEach(one -> listed.add(one.key().name()));
            listed.addAll(page.commonPrefixes());
        }

        assertThat(listed).containsExactly(expected);
    }
}
