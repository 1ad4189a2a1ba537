package io.ozone.om;

import com.google.protobuf.ByteString;
import io.ozone.kv.AppliedStore;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The log of a leader without followers, which applies each command when its executor runs it. */
public class HeldLog implements CommandLog<OmCommand, OmReply> {
    private final Replica replica;
    private final Executor applier;

    public HeldLog(Replica replica, Executor applier) {
        this.replica = replica;
        this.applier = applier;
    }

    @Override
    public CompletableFuture<OmReply> submit(ByteString clientId, long callId, OmCommand command) {
        return submit(command);
    }

    @Override
    public CompletableFuture<OmReply> submit(OmCommand command) {
        return CompletableFuture.supplyAsync(() -> replica.apply(command), applier);
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> followerReadBarrier() {
        return readBarrier();
    }

    @Override
    public AppliedStore store() {
        return replica.store();
    }

    @Override
    public boolean isLeader() {
        return true;
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public Optional<String> leaderId() {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<Void> awaitLeaderChange() {
        return readBarrier();
    }
}
