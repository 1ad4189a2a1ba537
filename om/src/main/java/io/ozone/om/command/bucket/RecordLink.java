package io.ozone.om.command.bucket;

import io.ozone.kv.Tx;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RecordLinkCommand;
import org.jspecify.annotations.NullMarked;

/** Records the target of a link that has none. A link that was deleted or recorded meanwhile is no error. */
@NullMarked
public final class RecordLink {
    private RecordLink() {}

    public static OmReply apply(Tx tx, Stamp stamp, RecordLinkCommand command) {
        String row =
                Rows.bucket(command.getLink().getVolume(), command.getLink().getBucket());
        tx.get(OmTables.BUCKETS, row)
                .filter(link -> link.getObjectId() == command.getLinkId() && !link.hasTarget())
                .ifPresent(link -> tx.put(OmTables.BUCKETS, row, LinkRecords.add(tx, link, command.getTarget())));
        return OmReply.getDefaultInstance();
    }
}
