package io.ozone.integration.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.KeyPage;
import io.ozone.client.VersionPage;
import io.ozone.integration.site.Site;
import io.ozone.s3.store.ObjectStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A client's listing, through all its pages. */
record Listing(boolean ofVersions, String prefix, String delimiter, int limit) {
    private static final int MOST_PAGES = 200;

    private static final class Seen {
        final Map<String, List<String>> keys = new LinkedHashMap<>();
        final List<String> prefixes = new ArrayList<>();

        /** The keys within which a page has ended. */
        final Set<String> cut = new HashSet<>();

        void add(String key, String entry) {
            keys.computeIfAbsent(key, _ -> new ArrayList<>()).add(entry);
        }
    }

    void check(ObjectStore store, LocalBucket local, Timeline timeline) {
        int begun = timeline.now();
        Seen seen = read(store, local);
        assertThat(List.copyOf(seen.keys.keySet())).as("the keys of %s", this).isSorted();
        assertThat(seen.prefixes).as("the prefixes of %s", this).isSorted().doesNotHaveDuplicates();
        Set<String> possible = new HashSet<>();
        for (String key :
                SourceState.KEYS.stream().filter(one -> one.startsWith(prefix)).toList()) {
            List<List<String>> states = timeline.since(begun, key).stream()
                    .map(state -> state.listed(ofVersions))
                    .toList();
            String name = SourceListings.nameOf(key, prefix, delimiter);
            if (states.stream().anyMatch(state -> !state.isEmpty())) {
                possible.add(name);
            }
            // Two pages are two requests, which may see two states of a key.
            boolean isTorn = seen.cut.contains(key) && states.size() > 1;
            if (!isTorn && !seen.prefixes.contains(name)) {
                assertThat(states)
                        .as("what %s may show of %s", this, key)
                        .contains(seen.keys.getOrDefault(key, List.of()));
            }
        }
        assertThat(Stream.concat(seen.keys.keySet().stream(), seen.prefixes.stream()))
                .as("the names of %s", this)
                .isSubsetOf(possible);
    }

    private Seen read(ObjectStore store, LocalBucket local) {
        Seen seen = new Seen();
        String key = "";
        String id = "";
        for (int pages = 0; pages < MOST_PAGES; pages++) {
            boolean truncated;
            if (ofVersions) {
                VersionPage page = store.listVersions(Site.BUCKET, prefix, key, id, delimiter, limit);
                page.versions().forEach(one -> seen.add(one.key().name(), local.listed(one)));
                seen.prefixes.addAll(page.commonPrefixes());
                truncated = page.truncated();
                key = page.nextKey();
                id = page.nextVersionId();
                if (!id.isEmpty()) {
                    seen.cut.add(key);
                }
            } else {
                KeyPage page = store.list(Site.BUCKET, prefix, key, delimiter, limit);
                page.keys().forEach(one -> seen.add(one.name(), one.etag() + " " + one.length()));
                seen.prefixes.addAll(page.commonPrefixes());
                truncated = page.truncated();
                key = page.next();
            }
            if (!truncated) {
                return seen;
            }
        }
        throw new AssertionError(this + " does not end");
    }
}
