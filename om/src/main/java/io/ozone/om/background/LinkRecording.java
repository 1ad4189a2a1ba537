package io.ozone.om.background;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.security.Authorizer;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RecordLinkCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/** Records the targets of the links that are older than cluster version 4. Each leader looks for them once. */
@NullMarked
public final class LinkRecording implements PeriodicTasks.Task {
    private final Proposals proposals;
    private final Authorizer authorizer;
    private final IntSupplier version;
    private boolean done;

    public LinkRecording(Proposals proposals, Authorizer authorizer, IntSupplier version) {
        this.proposals = proposals;
        this.authorizer = authorizer;
        this.version = version;
    }

    @Override
    public void run() throws InterruptedException {
        // Without ACLs, OM knows no groups, and so might miss the right of a link's creator.
        if (done
                || !authorizer.hasAcls()
                || !proposals.isLeader()
                || version.getAsInt() < ClusterVersion.ONE_ACCESS_MODEL) {
            return;
        }
        List<RecordLinkCommand> commands = new ArrayList<>();
        try (Snapshot rows = proposals.rows();
                Cursor<String, Bucket> buckets = rows.scan(OmTables.BUCKETS, null, null)) {
            while (buckets.next()) {
                Bucket link = buckets.value();
                if (link.hasSource() && !link.hasTarget()) {
                    commands.add(RecordLinkCommand.newBuilder()
                            .setLink(LinkRecords.nameOf(link))
                            .setLinkId(link.getObjectId())
                            .setTarget(authorizer.targetOfEarlier(rows, link))
                            .build());
                }
            }
        }
        for (RecordLinkCommand command : commands) {
            proposals.propose(OmCommand.newBuilder().setRecordLink(command).build());
        }
        done = true;
    }
}
