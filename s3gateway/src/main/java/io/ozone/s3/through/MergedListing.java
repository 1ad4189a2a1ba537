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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the local keys that are settled together with the source's keys that are not.
 *
 * <p>Each key appears as it was at some moment of the request. A round lists both sides for the names, asks OM which
 * are settled, and lists the local side again. The first local listing can't supply the values, because it may have the
 * outdated copy of a key that was settled just after it. A name that is only in the second listing was absent before.
 *
 * <p>A page ends between two keys, unless one key has too many versions for it. That key is settled first, because only
 * OM's markers keep their place when their version is deleted, and when the mirror ends.
 *
 * @param ofVersions otherwise only the keys' values are listed
 */
record MergedListing(Sides sides, boolean ofVersions, String prefix, String delimiter) {
    private static final int LARGEST_PAGE = 1_000;

    /** A round seldom has a whole page, and S3 allows a shorter one. */
    private static final int ENOUGH = 500;

    private static final int LEAST_READ = 50;

    /** Clients may have deleted millions of keys that the source still lists. */
    private static final int MOST_ROUNDS = 16;

    /** The two buckets, and OM's knowledge of their keys. */
    interface Sides {
        Page ofSource(boolean ofVersions, String prefix, String delimiter, String afterKey);

        /** With the keys that are not settled. */
        Page local(boolean ofVersions, String prefix, String delimiter, String afterKey, int limit);

        /**
         * OM's page of the versions of this key, and of the keys that begin with its name.
         *
         * @param marker empty = from the key's newest version
         */
        VersionPage settleAndList(String key, String marker, int limit);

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
        String marker = idMarker;
        for (String cut = isKey && !idMarker.isEmpty() ? after : null; ; ) {
            if (cut != null) {
                VersionPage own = sides.settleAndList(cut, marker, result.limit);
                if (own.truncated() && own.nextKey().equals(cut)) {
                    return own;
                }
                result.addVersionsOf(cut, own);
                after = cut;
            }
            String end = round(readSource(after), after, result);
            cut = result.size() == 0 ? result.firstLeftOut : null;
            marker = "";
            if (cut != null) {
                continue;
            }
            if (result.overflows() || end == null || result.size() >= Math.min(result.limit, ENOUGH)) {
                return result.page(result.overflows() || end != null);
            }
            if (++result.rounds >= MOST_ROUNDS && mayEnd(result)) {
                result.lastName = end;
                return result.page(true);
            }
            after = end;
        }
    }

    /** Without a delimiter, ListObjects sends no marker. Its clients would take an empty page for the last one. */
    private boolean mayEnd(Result result) {
        return ofVersions || !delimiter.isEmpty() || result.size() > 0;
    }

    private ListedNames readSource(String after) {
        return ListedNames.read(sides.ofSource(ofVersions, prefix, delimiter, after), after);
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
            if (result.overflows() || !local.covers(name)) {
                break;
            }
            if (!entry.getValue().isEmpty()) {
                result.addVersions(
                        (isSettled(known, name) ? local : source).entries().getOrDefault(name, List.of()));
            } else if (changed.contains(name)) {
                if (mayHaveKeys(name, result)) {
                    result.addPrefix(name);
                }
                if (result.rounds >= MOST_ROUNDS) {
                    return name;
                }
            } else if (source.entries().containsKey(name)) {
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
        return ListedNames.read(sides.local(ofVersions, prefix, delimiter, after, size), after);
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

    /**
     * Clients may have deleted all that the source has below a common prefix. A settled key saves a call to it. In
     * doubt the prefix is listed, since an empty one hides nothing.
     *
     * @param page counts the further rounds
     */
    private boolean mayHaveKeys(String commonPrefix, Result page) {
        MergedListing below = new MergedListing(sides, ofVersions, commonPrefix, "");
        Result found = new Result(1);
        below.round(ListedNames.none(), "", found);
        String after = "";
        for (int round = 0; round < MOST_ROUNDS && found.size() == 0 && !found.overflows(); round++) {
            after = below.round(below.readSource(after), after, found);
            if (after == null) {
                return found.size() > 0 || found.overflows();
            }
            page.rounds++;
        }
        return true;
    }

    /** One page, which takes entries until one does not fit. */
    private static final class Result {
        private final int limit;
        private final List<KeyVersion> versions = new ArrayList<>();
        private final List<String> prefixes = new ArrayList<>();
        private String lastName = "";
        private int rounds;

        /** Null = all entries have fitted. */
        private @Nullable String firstLeftOut;

        Result(int limit) {
            this.limit = limit;
        }

        int size() {
            return versions.size() + prefixes.size();
        }

        boolean overflows() {
            return firstLeftOut != null;
        }

        /** Takes all versions of a key, or none. */
        void addVersions(List<KeyVersion> ofKey) {
            if (!ofKey.isEmpty() && fits(ofKey.getFirst().key().name(), ofKey.size())) {
                versions.addAll(ofKey);
            }
        }

        /** For an empty result, and a page that has the rest of the key. */
        void addVersionsOf(String key, VersionPage page) {
            firstLeftOut = null;
            addVersions(page.versions().stream()
                    .filter(one -> one.key().name().equals(key))
                    .toList());
        }

        void addPrefix(String name) {
            if (fits(name, 1)) {
                prefixes.add(name);
            }
        }

        private boolean fits(String name, int entries) {
            if (size() + entries > limit) {
                firstLeftOut = name;
                return false;
            }
            lastName = name;
            return true;
        }

        VersionPage page(boolean truncated) {
            return new VersionPage(versions, prefixes, truncated, truncated ? lastName : "", "");
        }
    }
}
