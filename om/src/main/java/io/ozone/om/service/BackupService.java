package io.ozone.om.service;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.home.Homes;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.raft.RaftNode;
import io.ozone.raft.state.CallId;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.om.ConfirmRestoreCommand;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.FreeOrphansRequest;
import io.ozone.wire.om.HoldDeletionsCommand;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReleaseHoldCommand;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The gRPC service for backups, and for the administrator who restores one. */
public final class BackupService extends OmBackupsGrpc.OmBackupsImplBase {
    private static final int LONGEST_TEXT = 1024;

    private final RaftNode<OmCommand, OmReply> node;
    private final BackupStatus constants;
    private final Map<String, String> addressOfPeer;
    private final Supplier<CompletableFuture<Void>> confirmOthers;
    /** With a client id, a command's time is in the reply cache, so a restarted OM never stamps an earlier one. */
    private final ByteString clientId = randomId();

    private final AtomicLong calls = new AtomicLong();

    /**
     * @param constants the fields of the status that don't come from rows
     * @param confirmOthers for the restores of the other groups
     */
    public BackupService(
            RaftNode<OmCommand, OmReply> node,
            BackupStatus constants,
            Map<String, String> addressOfPeer,
            Supplier<CompletableFuture<Void>> confirmOthers) {
        this.confirmOthers = confirmOthers;
        this.node = node;
        this.constants = constants;
        this.addressOfPeer = addressOfPeer;
    }

    @Override
    public void getBackupStatus(BackupStatusRequest request, StreamObserver<BackupStatus> observer) {
        answer(observer, node::readBarrier);
    }

    @Override
    public void holdDeletions(HoldDeletionsCommand request, StreamObserver<BackupStatus> observer) {
        answer(observer, () -> {
            DeletionHold hold = request.getHold();
            if (hold.getId().isEmpty()
                    || hold.getId().length() + hold.getDestination().length() > LONGEST_TEXT) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "A backup needs an id and a destination of at most %d characters", LONGEST_TEXT);
            }
            return submit(OmCommand.newBuilder().setHoldDeletions(request));
        });
    }

    @Override
    public void releaseHold(ReleaseHoldCommand request, StreamObserver<BackupStatus> observer) {
        answer(observer, () -> submit(OmCommand.newBuilder().setReleaseHold(request)));
    }

    @Override
    public void confirmRestore(BackupStatusRequest request, StreamObserver<BackupStatus> observer) {
        answer(observer, () -> {
            // Only this thread knows the caller.
            DelegationTokens.refuseAfterRestore(node.store().reader());
            return node.readBarrier()
                    .thenCompose(_ -> confirmOthers.get())
                    .thenCompose(_ -> submit(
                            OmCommand.newBuilder().setConfirmRestore(ConfirmRestoreCommand.getDefaultInstance())));
        });
    }

    @Override
    public void freeOrphans(FreeOrphansRequest request, StreamObserver<BackupStatus> observer) {
        answer(
                observer,
                () -> node.readBarrier().thenCompose(leads -> {
                    // Another history of the namespace may refer to the blocks.
                    if (!request.getGroupId().equals(node.groupId().toString())
                            || request.getIncarnation() != node.epoch().getIncarnation()) {
                        throw ErrorCode.INVALID_STATE.failure(
                                "OM was restored or replaced during the check; repeat the check");
                    }
                    return submit(OmCommand.newBuilder().setFreeOrphans(request.getCommand()));
                }));
    }

    private CompletableFuture<Void> submit(OmCommand.Builder command) {
        DelegationTokens.refuseAfterRestore(node.store().reader());
        return node.submit(clientId, calls.incrementAndGet(), command.build()).thenAccept(reply -> {
            if (!reply.getError().isEmpty()) {
                throw OmService.failureOf(reply);
            }
        });
    }

    private void answer(StreamObserver<BackupStatus> observer, Supplier<CompletableFuture<Void>> work) {
        var unused = CompletableFuture.completedFuture(null)
                .thenCompose(nothing -> work.get())
                .thenApply(done -> status())
                .whenComplete((status, failure) -> {
                    if (failure == null) {
                        Rpc.reply(observer, status);
                    } else {
                        Rpc.fail(observer, OmService.named(Rpc.unwrap(failure), node, addressOfPeer));
                    }
                });
    }

    private BackupStatus status() {
        try (Snapshot rows = node.store().snapshot()) {
            BackupStatus.Builder status = statusOf(rows);
            Homes.find(rows).ifPresent(homes -> status.setGroups(homes.state()).setHandedOver(handedOver(rows)));
            return status.build();
        }
    }

    private static String handedOver(Reader rows) {
        try (Cursor<String, Move> moves = rows.scan(OmTables.MOVES, null, null)) {
            while (moves.next()) {
                if (moves.value().hasOwner()
                        && moves.value().getOwner().equals(moves.value().getTarget())) {
                    return moves.key();
                }
            }
        }
        return "";
    }

    private BackupStatus.Builder statusOf(Reader rows) {
        return constants.toBuilder()
                .addAllHolds(DeletionHolds.all(rows))
                .setRestoredMillis(DeletionHolds.restoredMillis(rows))
                .setReadOnly(rows.contains(OmTables.META, OmTables.READ_ONLY))
                .setTimeMillis(node.timeMillis())
                .setClusterVersion(node.version());
    }

    private static ByteString randomId() {
        byte[] id = new byte[CallId.CLIENT_BYTES];
        new SecureRandom().nextBytes(id);
        return ByteString.copyFrom(id);
    }
}
