package io.ozone.s3.mirror.site;

import io.ozone.client.VersionName;
import io.ozone.common.snapshot.PortableKeys;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.PortableRow;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What a pass over a site's mirror does with each name. Thread-safe. */
interface RowStep {
    /**
     * Both lists begin with the oldest version.
     *
     * @param local empty = they were not listed
     */
    record Name(String name, List<PortableRow> source, Optional<List<PortableRow>> local) {
        boolean isEqual() {
            return local.filter(rows -> comparable(rows).equals(comparable(source)))
                    .isPresent();
        }

        long bytes() {
            return source.stream().mapToLong(one -> one.getRow().getLength()).sum();
        }

        int versions() {
            return 1 + source.size() + local.map(List::size).orElse(0);
        }

        private static List<List<Key>> comparable(List<PortableRow> rows) {
            return rows.stream()
                    .map(one -> List.of(PortableKeys.content(one.getRow()), PortableKeys.attributes(one.getRow())))
                    .toList();
        }
    }

    /** For a pass that only counts. */
    RowStep NONE = (name, counts) -> {};

    /** Whether {@link #run} has anything to do. */
    default boolean isNeeded(Name name) {
        return false;
    }

    /** Whether later names must wait for this one. */
    default boolean isDirectory(Name name) {
        return false;
    }

    /** Whether the name takes so little time that it should share a thread and a request with others. */
    default boolean isSmall(Name name) {
        return false;
    }

    /** Returns the step for these small names. */
    default RowStep prepare(List<Name> names) {
        return this;
    }

    /**
     * An exception stops the pass, which later continues before this name.
     *
     * @param counts gets what was copied, deleted and found
     */
    void run(Name name, MirrorPass.Builder counts) throws IOException;

    static MirrorFinding finding(PortableRow version, String reason) {
        String id = version.getRow().getVersionId();
        return MirrorFinding.newBuilder()
                .setKey(version.getName())
                .setVersionId(id.equals(VersionName.NULL_ID) ? "" : id)
                .setReason(reason)
                .build();
    }
}
