package io.ozone.om.command.bucket;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.UnifyCommand;
import io.ozone.wire.om.Volume;
import io.ozone.wire.raft.SetVersionCommand;
import org.jspecify.annotations.NullMarked;

/** Selects whether all rules apply to all callers of a bucket. It rewrites no rule, so it can be undone. */
@NullMarked
public final class Unify {
    private Unify() {}

    public static OmReply apply(Tx tx, Stamp stamp, UnifyCommand command) {
        if (!command.getBucket().isEmpty()) {
            Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
            tx.put(
                    OmTables.BUCKETS,
                    Rows.bucket(bucket.getVolume(), bucket.getName()),
                    // Nobody has tracked the entries of a split bucket.
                    bucket.toBuilder()
                            .setUnified(command.getUnified())
                            .setKeyAcls(true)
                            .build());
        } else if (command.getUnified()) {
            tx.put(OmTables.META, OmTables.UNIFIES_NEW_BUCKETS, 1L);
        } else {
            tx.delete(OmTables.META, OmTables.UNIFIES_NEW_BUCKETS);
        }
        return OmReply.getDefaultInstance();
    }

    /** A cluster without volumes is new, so it has no rules whose meaning could change. */
    public static void onVersion(Tx tx, Stamp stamp, SetVersionCommand command) {
        if (stamp.version() >= ClusterVersion.ONE_ACCESS_MODEL
                || command.getVersion() < ClusterVersion.ONE_ACCESS_MODEL) {
            return;
        }
        boolean isNew;
        try (Cursor<String, Volume> volumes = tx.scan(OmTables.VOLUMES, null, null)) {
            isNew = !volumes.next();
        }
        if (isNew) {
            tx.put(OmTables.META, OmTables.UNIFIES_NEW_BUCKETS, 1L);
        }
    }
}
