package io.ozone.om.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.command.group.BucketReports;
import io.ozone.om.home.Homes;
import io.ozone.om.home.StoredRows;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.raft.CommandLog;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReportBucketsCommand;
import io.ozone.wire.om.ReportBucketsRequest;
import io.ozone.wire.om.ReportedBucket;
import io.ozone.wire.om.RootNews;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the root which rows of this group's buckets have changed, and takes the root's news. */
public final class Reporter implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(Reporter.class);

    private final OtherGroups groups;
    private final CommandLog<OmCommand, OmReply> node;
    private final Runnable requireOriginal;
    private final int mostBytes;

    /** What the root has taken from this process, by the buckets' rows. Only the task uses it. */
    private final Map<String, ReportedBucket> taken = new HashMap<>();

    /** The last row of a full report. The next one continues there, so that busy buckets hide no others. */
    private @Nullable String after;

    /**
     * @param requireOriginal keeps a copy of this group from giving the root its addresses
     * @param mostBytes of one report
     */
    public Reporter(OtherGroups groups, CommandLog<OmCommand, OmReply> node, Runnable requireOriginal, int mostBytes) {
        this.requireOriginal = requireOriginal;
        this.groups = groups;
        this.node = node;
        this.mostBytes = mostBytes;
    }

    @Override
    public void run() throws InterruptedException {
        Reader rows = node.store().reader();
        // A restore may be given up, and the root can't undo the deletion of a bucket.
        if (!node.isLeader()
                || Homes.stateOf(rows).getName().equals(Homes.ROOT)
                || DeletionHolds.restoredMillis(rows) > 0) {
            taken.clear();
            return;
        }
        try {
            ReportBucketsCommand report = read(null);
            RootNews news = send(report);
            report.getBucketsList().forEach(bucket -> taken.put(bucket.getRow().getKey(), bucket));
            int bytes = report.getBucketsList().stream()
                    .mapToInt(ReportedBucket::getSerializedSize)
                    .sum();
            after = bytes < mostBytes
                    ? null
                    : report.getBucketsList().getLast().getRow().getKey();
            news.getDeferredList().forEach(taken::remove);
            learn(news);
        } catch (OzoneException e) {
            // The root may return with an earlier state.
            taken.clear();
            if (e.code().retry() == ErrorCode.Retry.NEVER && e.code() != ErrorCode.READ_ONLY) {
                throw e;
            }
            LOG.debug("The root group gets the next report: {}", e.getMessage());
        }
    }

    /** Returns when the root has the bucket's present row, or knows of its deletion. */
    public void reportNow(String bucketRow) {
        try {
            if (send(read(bucketRow)).getDeferredCount() == 0) {
                return;
            }
        } catch (OzoneException e) {
            // The client must not take a hint at the root's leader for one at this group's.
            throw ErrorCode.NOT_READY.failure("The root group does not answer: %s", e.getMessage());
        }
        throw ErrorCode.BUSY.failure("The root group has not taken the change of bucket %s yet", bucketRow);
    }

    /** @param only null = all buckets that the root lacks, as far as they fit */
    private ReportBucketsCommand read(@Nullable String only) {
        ReportBucketsCommand.Builder report = ReportBucketsCommand.newBuilder();
        try (Snapshot rows = node.store().snapshot();
                Cursor<String, Home> homes = rows.scan(OmTables.HOMES, only, only == null ? after : null)) {
            String name = Homes.stateOf(rows).getName();
            report.getGroupBuilder()
                    .setName(name)
                    .addAllAddresses(groups.ownAddresses())
                    .addAllBackups(DeletionHolds.all(rows).stream()
                            .filter(hold -> hold.getBackedUpMillis() > 0)
                            .map(DeletionHold::getId)
                            .toList())
                    .setReported(rows.applied().index());
            for (int bytes = 0; bytes < mostBytes && homes.next(); ) {
                Home home = homes.value();
                ReportedBucket bucket = ReportedBucket.newBuilder()
                        .setRow(StoredRows.read(rows, OmTables.BUCKETS, homes.key()))
                        .setNumber(home.getRoute().getNumber())
                        .build();
                boolean isOwn = home.getRoute().getGroup().equals(name)
                        && (bucket.getRow().hasValue() || home.getDeleted());
                if (isOwn && (only == null ? !bucket.equals(taken.get(homes.key())) : only.equals(homes.key()))) {
                    report.addBuckets(bucket);
                    bytes += bucket.getSerializedSize();
                }
            }
        }
        return report.build();
    }

    private RootNews send(ReportBucketsCommand report) {
        requireOriginal.run();
        return groups.call(
                Homes.ROOT,
                (stub, to) -> stub.reportBuckets(ReportBucketsRequest.newBuilder()
                        .setTo(to)
                        .setCommand(report)
                        .build()));
    }

    private void learn(RootNews news) throws InterruptedException {
        Reader rows = node.store().reader();
        List<String> addresses =
                Homes.findGroup(Homes.stateOf(rows), Homes.ROOT).orElseThrow().getAddressesList();
        if (!addresses.equals(news.getRootAddressesList())
                || !BucketReports.ownerQuotas(rows).equals(news.getOwnerQuotasList())) {
            new Proposals(node).propose(OmCommand.newBuilder().setRootNews(news).build());
        }
    }
}
