package io.ozone.s3.through;

import io.ozone.client.KeyVersion;
import io.ozone.client.VersionPage;
import io.ozone.s3.mirror.SourceBucket.Page;
import io.ozone.wire.om.SettledKey;
import io.ozone.wire.om.SettledKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the local keys that are settled together with the source's keys that are not.
 *
 * <p>Each key appears as it was at some moment of the request. A round lists both sides for the names, asks OM which
 * are settled, and lists the local side again. The first local listing can't supply the values, because it may have the
 * outdated copy of a key that was settled just after it. A name that is only in the second listing was absent before.
 *
 * @param ofVersions otherwise only the keys' values are listed
 */
record MergedListing(Sides sides, boolean ofVersions, String prefix, String delimiter) {
    private static final int LARGEST_PAGE = 1_000;

    /** A round seldom has a whole page, and S3 allows a shorter one. */
    private static final int ENOUGH = 500;

    private static final int LEAST_READ = 50;

    /** The two buckets, and OM's knowledge of their keys. */
    interface Sides {
        Page ofSource(boolean ofVersions, String prefix, String delimiter, String afterKey);

        /** With the keys that are not settled. */
        Page local(boolean ofVersions, String prefix, String delimiter, String afterKey, String afterId, int limit);

        SettledKeys settled(Collection<String> keys, Collection<String> prefixes);
    }

    /** @param limit 0 = the largest page */
    VersionPage page(String keyMarker, String idMarker, int limit) {
        Result result = new Result(limit == 0 ? LARGEST_PAGE : limit);
        if (!keyMarker.startsWith(prefix) && ListedNames.ORDER.compare(keyMarker, prefix) > 0) {
            return result.page(false);
        }
        String after = keyMarker.startsWith(prefix) ? keyMarker : "";
        boolean isKey = !after.isEmpty() && (delimiter.isEmpty() || after.indexOf(delimiter, prefix.length()) < 0);
        if (isKey && !idMarker.isEmpty() && !result.addVersions(olderVersions(after, idMarker, result.limit))) {
            return result.page(true);
        }
        while (true) {
            ListedNames source = ListedNames.read(sides.ofSource(ofVersions, prefix, delimiter, after), after);
            String end = round(source, after, result);
            if (result.overflows || end == null || result.size() >= Math.min(result.limit, ENOUGH)) {
                return result.page(result.overflows || end != null);
            }
            after = end;
        }
    }

    /** Returns the last name that the round has covered; null = it has covered all. */
    private @Nullable String round(ListedNames source, String after, Result result) {
        ListedNames before = readLocal(after, result.limit);
        NavigableMap<String, List<KeyVersion>> names = new TreeMap<>(before.entries());
        names.putAll(source.entries());
        names.keySet().removeIf(name -> !source.covers(name) || !before.covers(name));
        SettledKeys known = sides.settled(select(names, list -> !list.isEmpty()), select(names, List::isEmpty));
        ListedNames local = known.getKeysCount() == 0 ? before : readLocal(after, result.limit);
        Set<String> changed = Set.copyOf(known.getPrefixesList());
        for (Map.Entry<String, List<KeyVersion>> entry : names.entrySet()) {
            String name = entry.getKey();
            if (result.overflows || !local.covers(name)) {
                break;
            }
            if (!entry.getValue().isEmpty()) {
                result.addVersions(
                        (isSettled(known, name) ? local : source).entries().getOrDefault(name, List.of()));
            } else if (changed.contains(name) ? hasKeys(name) : source.entries().containsKey(name)) {
                result.addPrefix(name);
            }
        }
        return Stream.of(source, before, local)
                .map(ListedNames::end)
                .filter(Objects::nonNull)
                .min(ListedNames.ORDER)
                .orElse(null);
    }

    private ListedNames readLocal(String after, int limit) {
        int size = Math.clamp(limit + 2L, LEAST_READ, LARGEST_PAGE);
        return ListedNames.read(sides.local(ofVersions, prefix, delimiter, after, "", size), after);
    }

    private static List<String> select(Map<String, List<KeyVersion>> names, Predicate<List<KeyVersion>> wanted) {
        return names.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isSettled(SettledKeys known, String key) {
        return SettledKey.getDefaultInstance().equals(known.getKeysMap().get(key));
    }

    /** Clients may have deleted all that the source has below a common prefix. A settled key saves a call to it. */
    private boolean hasKeys(String commonPrefix) {
        MergedListing below = new MergedListing(sides, ofVersions, commonPrefix, "");
        Result settled = new Result(1);
        below.round(ListedNames.none(), "", settled);
        return settled.size() > 0 || !below.page("", "", 1).versions().isEmpty();
    }

    /** The rest of the key at which the previous page has ended; more than the limit if there are more. */
    private List<KeyVersion> olderVersions(String key, String id, int limit) {
        if (!isSettled(sides.settled(List.of(key), List.of()), key)) {
            List<KeyVersion> all = ListedNames.read(sides.ofSource(true, key, "", ""), "")
                    .entries()
                    .getOrDefault(key, List.of());
            int place = all.stream().map(one -> one.key().versionId()).toList().indexOf(id);
            return all.subList(place + 1, all.size());
        }
        List<KeyVersion> older = new ArrayList<>();
        Supplier<Page> next = () -> sides.local(true, key, "", key, id, limit);
        while (next != null && older.size() <= limit) {
            Page page = next.get();
            List<KeyVersion> own = page.versions().stream()
                    .filter(one -> one.key().name().equals(key))
                    .toList();
            older.addAll(own);
            next = own.size() == page.versions().size() ? page.next() : null;
        }
        return older;
    }

    /** One page, which takes entries until one does not fit. */
    private static final class Result {
        private final int limit;
        private final List<KeyVersion> versions = new ArrayList<>();
        private final List<String> prefixes = new ArrayList<>();
        private String lastKey = "";
        private String lastId = "";
        private boolean overflows;

        Result(int limit) {
            this.limit = limit;
        }

        int size() {
            return versions.size() + prefixes.size();
        }

        /** Returns whether all versions of this key fit. */
        boolean addVersions(List<KeyVersion> ofKey) {
            List<KeyVersion> fitting = ofKey.subList(0, Math.min(ofKey.size(), limit - size()));
            overflows = fitting.size() < ofKey.size();
            if (!fitting.isEmpty()) {
                versions.addAll(fitting);
                lastKey = fitting.getLast().key().name();
                lastId = overflows ? fitting.getLast().key().versionId() : "";
            }
            return !overflows;
        }

        void addPrefix(String name) {
            overflows = size() == limit;
            if (!overflows) {
                prefixes.add(name);
                lastKey = name;
                lastId = "";
            }
        }

        VersionPage page(boolean truncated) {
            return new VersionPage(versions, prefixes, truncated, truncated ? lastKey : "", truncated ? lastId : "");
        }
    }
}
