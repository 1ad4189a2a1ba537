package io.ozone.s3.mirror;

import io.ozone.client.VersionName;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.KeyWalk.Marker;
import io.ozone.s3.mirror.KeyWalk.Page;
import io.ozone.s3.mirror.SourcePages.Entry;
import io.ozone.s3.mirror.SourcePages.Listed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists a store that keeps a bucket as a tree of files, such as SeaweedFS, completely and in the order of S3. It keeps
 * one page for each directory above the current key, and serves one walk.
 *
 * <p>Such a store reads a directory in the order of its files' names, which differs from that of the keys in two ways.
 * The directory {@code a/} has the name {@code a}, so it comes before {@code a-b}. The versions of the key {@code a}
 * have the name {@code a.versions}, so they come after {@code a-b}. SeaweedFS sorts each page of versions and continues
 * behind its last key, so its listings look ordered and lack keys.
 *
 * <p>This class therefore lists one directory at a time. All files that a page lacks have a later name than the page's
 * files, so the page is complete up to its last <em>name</em>, and the next page begins there. The only exceptions are
 * versions of keys that this name begins with. Those few keys are listed on their own.
 */
final class DirectoryListing implements KeyWalk.Listing {
    private static final String VERSIONS = ".versions";
    private static final Marker START = new Marker("", "");
    private static final int PAGE_VERSIONS = 1_000;

    /** Lists with the delimiter "/". */
    interface Pages {
        Listed of(String prefix, Marker marker);
    }

    private final Pages pages;
    private final boolean hasVersions;
    private final UnaryOperator<Version> withOwnEtag;
    private final Deque<Directory> path = new ArrayDeque<>();
    private String position = "";
    private long pageCount;

    private DirectoryListing(Pages pages, boolean hasVersions, UnaryOperator<Version> withOwnEtag) {
        this.pages = pages;
        this.hasVersions = hasVersions;
        this.withOwnEtag = withOwnEtag;
    }

    static DirectoryListing ofObjects(Pages pages) {
        return new DirectoryListing(pages, false, version -> version);
    }

    /** @param withOwnEtag asks the store for the ETag of a version */
    static DirectoryListing ofVersions(Pages pages, UnaryOperator<Version> withOwnEtag) {
        return new DirectoryListing(pages, true, withOwnEtag);
    }

    /** Whether a listing of this key alone shows the version, in a store of either kind. */
    static boolean shows(Pages pages, Version version) {
        return Stream.of("", VERSIONS)
                .anyMatch(suffix -> versionsOf(pages, version.key(), suffix).containsKey(version.id()));
    }

    @Override
    public Page after(Marker marker) {
        if (pageCount++ == 0) {
            position = marker.key();
            path.push(new Directory(""));
        }
        List<Version> versions = new ArrayList<>();
        while (!path.isEmpty() && versions.size() < PAGE_VERSIONS) {
            Map.Entry<String, Map<String, Entry>> next = path.getFirst().take();
            if (next == null) {
                path.pop();
                continue;
            }
            boolean isAhead = KeyWalk.ORDER.compare(next.getKey(), position) > 0;
            if (next.getValue().isEmpty() && (isAhead || position.startsWith(next.getKey()))) {
                path.push(new Directory(next.getKey()));
            } else if (isAhead) {
                newestFirst(next.getValue()).forEach(entry -> versions.add(corrected(entry.version())));
            }
        }
        return new Page(versions, path.isEmpty() ? null : new Marker("", Long.toString(pageCount)));
    }

    /** SeaweedFS lists the null version last, and always as the latest. If times are equal, it is taken as older. */
    private static List<Entry> newestFirst(Map<String, Entry> byId) {
        Entry plain = byId.remove(VersionName.NULL_ID);
        List<Entry> entries = new ArrayList<>(byId.values());
        Optional<Entry> latest = entries.stream()
                .filter(Entry::isLatest)
                .findFirst()
                .or(() -> Optional.ofNullable(plain).filter(Entry::isLatest));
        if (plain != null) {
            long time = plain.version().modifiedMillis();
            long newer = entries.stream()
                    .takeWhile(entry -> entry.version().modifiedMillis() >= time)
                    .count();
            entries.add((int) newer, plain);
        }
        latest.ifPresent(entry -> {
            entries.remove(entry);
            entries.addFirst(entry);
        });
        return entries;
    }

    /** For a null version, SeaweedFS lists an ETag of its chunks. That is the object's ETag only with one chunk. */
    private Version corrected(Version listed) {
        boolean isDoubtful = listed.etag().isEmpty() || listed.etag().contains("-");
        return listed.isNull() && !listed.isMarker() && isDoubtful ? withOwnEtag.apply(listed) : listed;
    }

    private static Map<String, Entry> versionsOf(Pages pages, String key, String suffix) {
        Map<String, Entry> found = new LinkedHashMap<>();
        for (Marker marker = START; marker != null; ) {
            Listed page = pages.of(key + suffix, marker);
            page.entries().stream()
                    .filter(entry -> entry.version().key().equals(key))
                    .forEach(entry -> add(found, entry));
            Marker next = page.next();
            marker = next != null && next.key().equals(key) ? requireProgress(marker, next, key) : null;
        }
        return found;
    }

    private static void add(Map<String, Entry> versions, Entry entry) {
        versions.putIfAbsent(entry.version().id(), entry);
        KeyWalk.requireFewVersions(entry.version().key(), versions.size());
    }

    private static Marker requireProgress(Marker marker, Marker next, String prefix) {
        if (next.equals(marker)) {
            throw ErrorCode.IO_ERROR.failure("The source's listing of '%s' does not continue", prefix);
        }
        return next;
    }

    private final class Directory {
        private final String prefix;

        /** The versions of each key by their ids. A subdirectory has none. */
        private final TreeMap<String, Map<String, Entry>> pending = new TreeMap<>(KeyWalk.ORDER);

        /** No later page has anything for a key before this one. */
        private String frontier = "";

        private @Nullable Marker next = START;

        Directory(String prefix) {
            this.prefix = prefix;
        }

        /** Null = the directory has no more keys. */
        Map.@Nullable Entry<String, Map<String, Entry>> take() {
            while (next != null && pending.lowerKey(frontier) == null) {
                Marker following = load(pages.of(prefix, next));
                next = following == null ? null : requireProgress(next, following, prefix);
            }
            return pending.pollFirstEntry();
        }

        /** Returns where the listing continues. */
        private @Nullable Marker load(Listed page) {
            // SeaweedFS also lists the objects that stand for the directories above.
            TreeMap<String, String> lastIds = new TreeMap<>(KeyWalk.ORDER);
            String lastName = frontier;
            for (Entry entry : page.entries()) {
                String key = entry.version().key();
                if (key.startsWith(prefix)) {
                    if (key.indexOf('/', prefix.length()) >= 0) {
                        throw ErrorCode.IO_ERROR.failure(
                                "The source lists '%s' in spite of the delimiter. A mirror needs the order of S3", key);
                    }
                    add(pending.computeIfAbsent(key, _ -> new LinkedHashMap<>()), entry);
                    lastIds.put(key, entry.version().id());
                    lastName = later(lastName, key);
                }
            }
            for (String directory : page.directories()) {
                if (directory.startsWith(prefix) && !directory.equals(prefix)) {
                    pending.putIfAbsent(directory, Map.of());
                    lastIds.put(directory, "");
                    lastName = later(lastName, directory.substring(0, directory.length() - 1));
                }
            }
            if (page.next() == null || !hasVersions) {
                frontier = lastName;
                return page.next();
            }
            Map.Entry<String, String> cut = lastIds.floorEntry(lastName);
            if (cut == null) {
                // An empty page says nothing about the order. Subdirectories alone are listed again, which fails.
                return lastIds.isEmpty() ? page.next() : next;
            }
            addBeginningsOf(lastName, cut.getKey());
            frontier = cut.getKey();
            return new Marker(cut.getKey(), cut.getValue());
        }

        /** Adds the keys up to the cut whose versions are stored behind the name, and directories before the name. */
        private void addBeginningsOf(String name, String cut) {
            for (int end = prefix.length() + 1; end <= name.length(); end++) {
                String key = name.substring(0, end);
                if (KeyWalk.ORDER.compare(key, frontier) > 0
                        && KeyWalk.ORDER.compare(key, cut) <= 0
                        && KeyWalk.ORDER.compare(name, key + VERSIONS) <= 0) {
                    Map<String, Entry> all = versionsOf(pages, key, VERSIONS);
                    pending.getOrDefault(key, Map.of()).forEach(all::putIfAbsent);
                    if (!all.isEmpty()) {
                        pending.put(key, all);
                    }
                }
                // A store that continues at the marker's name has passed this directory. An absent one lists nothing.
                if (end < name.length() && name.charAt(end) < '/') {
                    pending.putIfAbsent(key + "/", Map.of());
                }
            }
        }
    }

    private static String later(String one, String other) {
        return KeyWalk.ORDER.compare(one, other) >= 0 ? one : other;
    }
}
