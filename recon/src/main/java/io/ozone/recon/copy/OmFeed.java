package io.ozone.recon.copy;

import com.google.protobuf.ByteString;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.kv.Applied;
import io.ozone.wire.raft.CheckpointRead;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.raft.LogFeedGrpc.LogFeedBlockingStub;
import io.ozone.wire.raft.Updates;
import io.ozone.wire.raft.UpdatesRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Reads the log and the checkpoints of the leading OM. */
public final class OmFeed {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final LeaderCalls leader;

    /** OM has not answered, or has refused. Nothing is wrong with Recon's own files. */
    static final class UnavailableException extends Exception {
        UnavailableException(OzoneException cause) {
            super(cause.getMessage(), cause);
        }
    }

    public OmFeed(Channels channels, List<String> addresses) {
        this(channels, KnownPeers.of(addresses));
    }

    public OmFeed(Channels channels, KnownPeers addresses) {
        leader = new LeaderCalls(
                "OM", channels, addresses, RetryPolicy.growing(TIMEOUT, TIMEOUT), (waited, reason) -> {});
    }

    Updates after(Applied last) throws UnavailableException {
        return call(stub -> stub.dBUpdates(UpdatesRequest.newBuilder()
                .setAfterTerm(last.term())
                .setAfterIndex(last.index())
                .build()));
    }

    ByteString read(String checkpoint, String file, long offset) throws UnavailableException {
        return call(stub -> stub.readCheckpoint(CheckpointRead.newBuilder()
                        .setId(checkpoint)
                        .setFile(file)
                        .setOffset(offset)
                        .build()))
                .getData();
    }

    private <T> T call(Function<LogFeedBlockingStub, T> call) throws UnavailableException {
        try {
            return leader.call((channel, time) ->
                    call.apply(LogFeedGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
        } catch (OzoneException e) {
            throw new UnavailableException(e);
        }
    }
}
