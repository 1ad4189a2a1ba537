package io.ozone.om.background;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.WriteTimes;
import io.ozone.wire.om.Key;

/**
 * Iterates over the noncurrent versions and delete markers of a bucket's keys, the newest of each key first, page by
 * page.
 *
 * <p>Each page has its own snapshot, so no old rows are held while commands run. A key may have more versions than a
 * page; its state is then carried over to the next page and may be out of date. Therefore {@code apply} checks every
 * version again before it is removed.
 */
final class VersionWalk {
    /** Receives what the walk finds. */
    interface Visitor {
        /**
         * A noncurrent version.
         *
         * @param sinceMillis when it became noncurrent
         * @param newer number of newer noncurrent versions that are kept
         * @return whether this version is kept
         */
        boolean noncurrent(Position position, Key version, long sinceMillis, int newer);

        /** A delete marker without any other version of its key; S3 calls it an expired object delete marker. */
        void loneMarker(Position position, Key marker);

        /** Whether to end the page before it is full. */
        boolean isEnough();
    }

    /**
     * The key whose versions are visited.
     *
     * @param newest number of the key's newest version
     * @param newestId generation of that version
     */
    record Position(String key, long newest, long newestId) {}

    private final String scope;
    /** The last row read; null = none. */
    private String last;

    /** Common prefix of the key's version rows; null = before the first key. */
    private String versions;

    private String key;

    /** Null = the newest version was not read yet. It is then a delete marker, which is in the same table. */
    private Position position;

    /** The null version. Its row comes first, whatever its place among the versions. */
    private Key held;

    /** The newest version while it is the only one read of its key; null = there are others. */
    private Key lone;

    private long newerWritten;
    private int newer;

    /**
     * @param scope common prefix of the rows
     * @param after from {@link #beforeKey} of an earlier walk; null = all rows
     */
    VersionWalk(String scope, String after) {
        this.scope = scope;
        this.last = after;
    }

    /** Where another walk can begin. It must read all versions of a key, because it counts the newer ones. */
    String beforeKey() {
        // The common prefix itself is the row of the null version.
        return versions.substring(0, versions.length() - 1);
    }

    /**
     * Visits the next page.
     *
     * @param rows a new snapshot
     * @param most most rows on the page
     * @return whether there may be more
     */
    boolean page(Snapshot rows, int most, Visitor visitor) {
        try (Cursor<String, Key> found = rows.scan(OmTables.VERSIONS, scope, last)) {
            for (int read = 0; read < most && !visitor.isEnough(); read++) {
                if (!found.next()) {
                    leave(visitor);
                    return false;
                }
                last = found.key();
                if (!Rows.versionsBeside(last).equals(versions)) {
                    leave(visitor);
                    enter(rows);
                }
                pass(found.value(), visitor);
            }
        }
        return true;
    }

    private void enter(Reader rows) {
        versions = Rows.versionsBeside(last);
        key = Rows.keyName(last);
        position = null;
        lone = null;
        newer = 0;
        String keyRow = Rows.bucketOf(last) + "/" + key;
        rows.get(OmTables.KEYS, keyRow).ifPresent(this::isNewest);
    }

    private void isNewest(Key version) {
        position = new Position(key, version.getVersion(), version.getUpdateId());
        newerWritten = WriteTimes.of(version);
    }

    private void pass(Key version, Visitor visitor) {
        if (Rows.isNullVersion(last)) {
            held = version;
            return;
        }
        if (held != null && Versions.place(held) > Versions.place(version)) {
            passHeld(visitor);
        }
        passNext(version, visitor);
    }

    private void passHeld(Visitor visitor) {
        Key version = held;
        held = null;
        passNext(version, visitor);
    }

    private void passNext(Key version, Visitor visitor) {
        if (position == null) {
            isNewest(version);
            lone = version;
            return;
        }
        lone = null;
        long since = version.getNoncurrentMillis() != 0 ? version.getNoncurrentMillis() : newerWritten;
        if (visitor.noncurrent(position, version, since, newer)) {
            newer++;
        }
        newerWritten = WriteTimes.of(version);
    }

    private void leave(Visitor visitor) {
        if (held != null) {
            passHeld(visitor);
        }
        if (lone != null) {
            visitor.loneMarker(position, lone);
        }
        versions = null;
        lone = null;
    }
}
