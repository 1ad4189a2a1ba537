package io.ozone.om.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.om.admission.NotificationTargets;
import io.ozone.om.background.Proposals;
import io.ozone.om.command.group.BucketReports;
import io.ozone.om.command.group.MovedRows;
import io.ozone.om.group.Confirmation;
import io.ozone.om.group.OtherGroups;
import io.ozone.om.home.BucketTables;
import io.ozone.om.home.HomeTx;
import io.ozone.om.home.Homes;
import io.ozone.om.home.StoredRows;
import io.ozone.om.state.Counters;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.Addressee;
import io.ozone.wire.om.ConfirmGroupRequest;
import io.ozone.wire.om.ConfirmRestoreCommand;
import io.ozone.wire.om.GroupRowsReply;
import io.ozone.wire.om.GroupRowsRequest;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.HomesPage;
import io.ozone.wire.om.HomesRequest;
import io.ozone.wire.om.LastPage;
import io.ozone.wire.om.MovePage;
import io.ozone.wire.om.MovePageRequest;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.MoveStepReply;
import io.ozone.wire.om.MoveStepRequest;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmGroupsGrpc;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReportBucketsCommand;
import io.ozone.wire.om.ReportBucketsRequest;
import io.ozone.wire.om.RootNews;
import io.ozone.wire.om.StoredRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The gRPC service for the OMs of the other groups. */
@NullMarked
public final class GroupService extends OmGroupsGrpc.OmGroupsImplBase {
    /** Below the size of a message. */
    private static final int MOST_ROOT_BYTES = 3 << 20;

    /**
     * What the steps of a move need from the rest of the OM.
     *
     * @param requireOriginal fails unless SCM has confirmed that these OMs run on no older copy of their group
     * @param beginEpoch returns when SCM refuses every earlier copy of this group
     * @param renewFileLeases gives the writers of all open files a whole period
     * @param onReport is told the name of the group that has reported
     * @param pageBytes a page must fit into a log entry of the target, whose settings are taken to be the same
     */
    public record Means(
            Runnable requireOriginal,
            Runnable beginEpoch,
            Runnable renewFileLeases,
            Consumer<String> onReport,
            NotificationTargets targets,
            int pageBytes) {}

    private interface Work<T> {
        T run() throws InterruptedException;
    }

    private final CommandLog<OmCommand, OmReply> node;
    private final OtherGroups groups;
    private final Means means;
    private final Map<String, String> addressOfPeer;
    private final Executor threads;

    /** @param addressOfPeer as in {@link OmService} */
    public GroupService(
            CommandLog<OmCommand, OmReply> node,
            OtherGroups groups,
            Means means,
            Map<String, String> addressOfPeer,
            Executor threads) {
        this.node = node;
        this.groups = groups;
        this.means = means;
        this.addressOfPeer = addressOfPeer;
        this.threads = threads;
    }

    @Override
    public void takeMoveStep(MoveStepRequest request, StreamObserver<MoveStepReply> observer) {
        answer(observer, request.getTo(), () -> {
            MoveStepCommand.Builder step = request.getCommand().toBuilder();
            if (step.getPage().hasLast()) {
                admit(step.getPageBuilder().getLastBuilder());
            }
            if (step.getStep() == MoveStepCommand.Step.SETTLE
                    && hasWaitingWriters(step.getMove().getBucket())) {
                means.renewFileLeases.run();
            }
            MoveStepReply reply =
                    submit(OmCommand.newBuilder().setMoveStep(step)).getMoveStep();
            if (request.getBeginsEpoch()) {
                means.beginEpoch.run();
            }
            return reply;
        });
    }

    /** The renewal also keeps the files of dead writers in all other buckets open, so it must be rare. */
    private boolean hasWaitingWriters(String bucketRow) {
        Reader rows = node.store().reader();
        Home.Phase phase = Homes.homeOf(rows, bucketRow).getPhase();
        try (Cursor<String, ?> sessions = rows.scan(OmTables.OPEN_KEYS, bucketRow + "/", null)) {
            return (phase == Home.Phase.ARRIVING || phase == Home.Phase.FROZEN) && sessions.next();
        }
    }

    private void admit(LastPage.Builder last) {
        for (String target : last.getNotifiedList()) {
            if (!means.targets.names().contains(target)) {
                throw new Refusal(
                        ErrorCode.CONFIGURATION,
                        "The bucket sends events to " + target
                                + ", which the target's OMs lack in ozone.om.notification.webhook.names");
            }
        }
        last.setNotificationLimit(means.targets.limit());
    }

    @Override
    public void readMovePage(MovePageRequest request, StreamObserver<MovePage> observer) {
        answer(observer, request.getTo(), () -> {
            try (Snapshot rows = node.store().snapshot().withoutCaching()) {
                return MovedRows.read(rows, request.getMove(), request.getAfter(), means.pageBytes);
            }
        });
    }

    @Override
    public void reportBuckets(ReportBucketsRequest request, StreamObserver<RootNews> observer) {
        answer(observer, request.getTo(), () -> {
            // The refusal makes the group send all of its rows again.
            if (DeletionHolds.restoredMillis(node.store().reader()) > 0) {
                throw ErrorCode.READ_ONLY.failure("The root group waits for 'ozone admin restore confirm'");
            }
            ReportBucketsCommand report = request.getCommand();
            boolean hasNews = report.getBucketsCount() > 0
                    || Homes.findGroup(
                                    Homes.stateOf(node.store().reader()),
                                    report.getGroup().getName())
                            .filter(known -> known.getReported() != 0
                                    && known.equals(report.getGroup().toBuilder()
                                            .setReported(known.getReported())
                                            .setUsed(known.getUsed())
                                            .build()))
                            .isEmpty();
            RootNews news = hasNews
                    ? submit(OmCommand.newBuilder().setReportBuckets(report)).getRootNews()
                    : RootNews.getDefaultInstance();
            means.onReport.accept(report.getGroup().getName());
            return news.toBuilder()
                    .addAllRootAddresses(groups.ownAddresses())
                    .addAllOwnerQuotas(BucketReports.ownerQuotas(node.store().reader()))
                    .build();
        });
    }

    @Override
    public void readGroupRows(GroupRowsRequest request, StreamObserver<GroupRowsReply> observer) {
        answer(observer, request.getTo(), () -> {
            try (Snapshot rows = node.store().snapshot()) {
                GroupRowsReply.Builder reply =
                        GroupRowsReply.newBuilder().setRevision(Counters.get(rows, HomeTx.ROOT_REVISION));
                if (!request.getTable().isEmpty()) {
                    Table<String, Object> table = StoredRows.table(request.getTable());
                    if (BucketTables.isBelowBucket(table)) {
                        Homes.find(rows)
                                .orElseThrow()
                                .requireServed(
                                        BucketTables.bucketOf(table, request.getKey())
                                                .orElseThrow(),
                                        null);
                    }
                    reply.addAllRows(read(rows, table, request));
                }
                return reply.build();
            }
        });
    }

    @Override
    public void readHomes(HomesRequest request, StreamObserver<HomesPage> observer) {
        answer(observer, request.getTo(), () -> {
            try (Snapshot rows = node.store().snapshot()) {
                return Confirmation.pageOf(rows, request.getAfter(), means.pageBytes);
            }
        });
    }

    @Override
    public void confirmGroup(ConfirmGroupRequest request, StreamObserver<GroupState> observer) {
        answer(observer, request.getTo(), () -> {
            long restoredAt = Confirmation.restoredAtMillis(node.store().reader());
            if (restoredAt != 0) {
                if (restoredAt != request.getRestoredAtMillis()) {
                    throw ErrorCode.INVALID_STATE.failure(
                            "Group %s was restored during the confirmation; repeat the command",
                            request.getTo().getGroup());
                }
                submit(OmCommand.newBuilder().setConfirmRestore(ConfirmRestoreCommand.getDefaultInstance()));
            }
            return Homes.stateOf(node.store().reader());
        });
    }

    private static List<StoredRow> read(Reader stored, Table<String, Object> table, GroupRowsRequest request) {
        if (!request.getIsPrefix()) {
            return List.of(StoredRows.read(stored, table, request.getKey()));
        }
        List<StoredRow> found = new ArrayList<>();
        try (Cursor<String, Object> rows = stored.scan(table, request.getKey(), null)) {
            for (int bytes = 0; rows.next(); bytes += found.getLast().getSerializedSize()) {
                if (bytes > MOST_ROOT_BYTES) {
                    throw new Refusal(
                            ErrorCode.ENTITY_TOO_LARGE,
                            "The rows " + request.getKey() + " of " + table.name() + " take more than 3 MB");
                }
                found.add(StoredRows.of(table, rows.key(), rows.value()));
            }
        }
        return found;
    }

    private OmReply submit(OmCommand.Builder command) throws InterruptedException {
        OmReply reply = new Proposals(node).submit(command.build());
        if (!reply.getError().isEmpty()) {
            throw OmService.failureOf(reply);
        }
        return reply;
    }

    private <T> void answer(StreamObserver<T> observer, Addressee to, Work<T> work) {
        var _ = node.readBarrier()
                .thenApplyAsync(
                        _ -> {
                            groups.requireAddressee(node.store().reader(), to);
                            means.requireOriginal.run();
                            try {
                                return work.run();
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                                throw ErrorCode.NOT_READY.failure("This OM is stopping");
                            }
                        },
                        threads)
                .whenComplete((reply, failure) -> {
                    if (failure == null) {
                        Rpc.reply(observer, reply);
                    } else {
                        Rpc.fail(observer, OmService.named(Rpc.unwrap(failure), node, addressOfPeer));
                    }
                });
    }
}
