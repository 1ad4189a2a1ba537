package io.ozone.om;

import io.ozone.common.rpc.Channels;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.block.ContainerLocations;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.openfile.BlockEnds;
import io.ozone.om.openfile.FileLeases;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.time.Duration;
import java.util.List;

/** The parts of an OM whose datanodes never answer, and whose leases never expire. */
public final class NoDatanodes {
    public static final BlockEnds ENDS = new BlockEnds(
            new ContainerLocations(new ScmCalls("", List.of("127.0.0.1:1"), Duration.ZERO), 1, Duration.ofHours(1)),
            new Channels(),
            BlockTokens.none());

    private NoDatanodes() {}

    public static FileRecovery recovery(CommandLog<OmCommand, OmReply> log) {
        return new FileRecovery(log, ENDS, new FileLeases(Duration.ofMinutes(1), () -> 0, () -> 1));
    }
}
