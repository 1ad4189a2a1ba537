package io.ozone.om.command.rewrite;

import io.ozone.kv.Tx;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.state.Namespace;
import io.ozone.om.tree.Lifecycles;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DueRow;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.TransitionKeysCommand;

/** Converts the keys and versions whose transition is due. What is skipped is due again in the lifecycle's next run. */
public final class TransitionKeys {
    private TransitionKeys() {}

    public static OmReply apply(Tx tx, Stamp stamp, TransitionKeysCommand command) {
        Lifecycles.requireCurrent(tx, command.getVolume(), command.getBucket(), command.getLifecycleId());
        Conversion conversion = new Conversion(command.getReplication(), 0);
        for (DueRow due : command.getRowsList()) {
            Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
            KeyRow name = due.getRow();
            KeyRows.get(tx, name)
                    .filter(row -> row.getUpdateId() == due.getUpdateId() && !KeyRows.isInUse(bucket, name, row))
                    .ifPresent(row -> {
                        Key converted = conversion.of(tx, bucket, row);
                        if (Conversion.fits(tx, bucket, Conversion.growth(name, row, converted))) {
                            Conversion.store(tx, bucket, name, row, converted);
                        }
                    });
        }
        return OmReply.getDefaultInstance();
    }
}
