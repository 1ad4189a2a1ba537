package io.ozone.filesystem;

import io.ozone.client.BucketInfo;
import io.ozone.client.FileEntry;
import io.ozone.client.FilePage;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the directories of deleted files: {@code .Trash/<user>} in each bucket, as nothing is renamed to another. */
final class TrashRoots {
    private static final String TRASH = ".Trash";

    private final Namespace names;
    /** Empty = those of all users. */
    private final String user;

    private final List<Location> found = new ArrayList<>();
    private final Set<Location> links = new LinkedHashSet<>();
    private final Set<Location> searched = new HashSet<>();

    private TrashRoots(Namespace names, String user) {
        this.names = names;
        this.user = user;
    }

    /** @param at in a bucket */
    static Location of(Location at, String user) {
        return new Location(at.volume(), at.bucket(), TRASH + "/" + user);
    }

    /**
     * All that exist.
     *
     * @param top a bucket, or the root for those of all buckets
     * @param user empty = those of all users
     */
    static List<Location> in(Namespace names, Location top, String user) {
        TrashRoots roots = new TrashRoots(names, user);
        roots.search(top);
        // Last, for buckets in volumes that the user may not list.
        roots.links.forEach(roots::search);
        return roots.found;
    }

    private void search(Location at) {
        try {
            if (at.isRoot()) {
                list(at).forEach(this::search);
            } else if (at.isVolume()) {
                for (BucketInfo bucket : names.buckets(at)) {
                    Location child = at.resolve(bucket.name());
                    if (bucket.isLink()) {
                        links.add(child);
                    } else {
                        search(child);
                    }
                }
            } else if (searched.add(links.contains(at) ? sourceOf(at) : at)) {
                list(at.resolve(TRASH)).stream()
                        .filter(trash -> user.isEmpty() || trash.name().equals(user))
                        .forEach(found::add);
            }
        } catch (OzoneException e) {
            // It has no trash, has no directories at all, or is private to other users.
            if (!Namespace.isMissing(e)
                    && e.code() != ErrorCode.INVALID_BUCKET_STATE
                    && e.code() != ErrorCode.PERMISSION_DENIED) {
                throw e;
            }
        }
    }

    private Location sourceOf(Location link) {
        BucketInfo source = names.source(link);
        return new Location(source.volume(), source.name(), "");
    }

    private List<Location> list(Location at) {
        List<Location> directories = new ArrayList<>();
        FilePage page;
        String next = "";
        do {
            page = names.list(at, next);
            page.entries().stream()
                    .filter(FileEntry::isDirectory)
                    .forEach(entry -> directories.add(at.resolve(entry.name())));
            next = page.next();
        } while (!next.isEmpty());
        return directories;
    }
}
