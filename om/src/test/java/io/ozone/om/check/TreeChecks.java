package io.ozone.om.check;

import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletedDirectory;
import io.ozone.wire.om.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The invariants of directories: every row lies in a directory that exists or was deleted, ids are unique, and no file
 * has the name of a directory.
 */
public final class TreeChecks {
    /** A directory, and the bucket to which it belongs, also when that is deleted. */
    private record Place(String row, long parent) {}

    private final List<String> violations;
    /** Object ids of buckets, by the id of their own directory and of deleted ones. */
    private final Map<Long, Long> tops = new HashMap<>();

    private final Map<Long, Place> directories = new HashMap<>();
    private final Map<String, Long> rows = new HashMap<>();
    /** Counts of the directories that have one, by id. */
    private final Map<Long, Long> counted = new HashMap<>();

    private final Map<Long, Long> children = new HashMap<>();

    /** @param violations receives one line per violation */
    public TreeChecks(List<String> violations) {
        this.violations = violations;
    }

    public void add(Bucket bucket) {
        if (Directories.areIn(bucket)) {
            tops.put(Directories.root(bucket), bucket.getObjectId());
        }
    }

    public void add(String row, DeletedDirectory deleted) {
        require(
                row.equals(Rows.deletedDirectory(Rows.bucketOf(row), deleted.getDirectoryId())),
                "deleted directory %s is another",
                row);
        tops.put(deleted.getDirectoryId(), deleted.getBucketId());
    }

    public void add(String row, Key key) {
        long parent = Directories.directoryOf(row);
        rows.put(row, parent);
        children.merge(parent, 1L, Long::sum);
        require(row.endsWith("/") == Directories.isDirectory(key), "%s is a directory or not", row);
        require(!key.getImplicit() || Directories.isDirectory(key), "%s is a file and no key", row);
        if (Directories.isDirectory(key)) {
            Place other = directories.put(key.getDirectoryId(), new Place(row, parent));
            require(other == null, "%s has the id of another directory", row);
            if (key.hasChildren()) {
                counted.put(key.getDirectoryId(), key.getChildren());
            }
        }
    }

    /** Object id of the bucket to which a row belongs; 0 = none. Only after all rows were added. */
    public long bucketOf(String row) {
        long directory = Directories.directoryOf(row);
        Set<Long> seen = new HashSet<>();
        while (!tops.containsKey(directory)) {
            Place place = directories.get(directory);
            if (place == null || !seen.add(directory)) {
                return 0;
            }
            directory = place.parent;
        }
        return tops.get(directory);
    }

    public void finish() {
        counted.forEach((directory, count) -> require(
                children.getOrDefault(directory, 0L).equals(count),
                "%s counts what is in it wrong",
                directories.get(directory).row()));
        rows.forEach((row, parent) -> {
            require(bucketOf(row) != 0, "%s lies in no directory", row);
            require(row.endsWith("/") || !rows.containsKey(row + "/"), "%s is a file and a directory", row);
        });
    }

    private void require(boolean holds, String message, String row) {
        if (!holds) {
            violations.add(message.formatted(row));
        }
    }
}
