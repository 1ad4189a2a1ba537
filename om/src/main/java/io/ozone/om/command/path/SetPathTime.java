package io.ozone.om.command.path;

import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.om.tree.WriteTimes;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SetPathTimeCommand;

/** Sets the modification time of a file or directory, as copies do that keep times. The bucket itself has its own. */
public final class SetPathTime {
    private SetPathTime() {}

    public static OmReply apply(Tx tx, Stamp stamp, SetPathTimeCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Tx stored = TreeTx.of(tx).stored();
        PathEntry found = PathEntry.require(stored, bucket, command.getPath());
        Key.Builder key = found.key().toBuilder();
        if (command.getKeepWriteTime()) {
            key.setWrittenMillis(WriteTimes.of(found.key()));
        }
        if (key.hasAttributes()) {
            key.getAttributesBuilder().clearEntriesMillis();
        }
        Key changed = key.setUpdateId(stamp.index())
                .setModifiedMillis(command.getModifiedMillis())
                .build();
        if (!found.row().isEmpty()) {
            stored.put(OmTables.KEYS, found.row(), changed);
        }
        return OmReply.newBuilder().setKey(changed).build();
    }
}
