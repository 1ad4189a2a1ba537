package io.ozone.backup;

import io.grpc.StatusRuntimeException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.om.home.Homes;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.om.OmBackupsGrpc.OmBackupsBlockingStub;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.raft.KeyFilesRequest;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.raft.LogFeedGrpc.LogFeedBlockingStub;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmAdminGrpc.ScmAdminBlockingStub;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** An administrator's calls to the live cluster. */
public final class ClusterCalls implements AutoCloseable {
    static final Duration ATTEMPT = Duration.ofSeconds(40);
    private static final Duration SEARCH = Duration.ofSeconds(30);
    private static final Duration PROBE = Duration.ofSeconds(5);

    private final Channels channels;
    private final KnownPeers oms;
    private final KnownPeers scms;
    private final LeaderCalls om;
    private final LeaderCalls scm;

    public ClusterCalls(Settings settings) {
        this(settings, settings.follow(OmEndpoints::namedOrLocal));
    }

    /** @param omAddresses of the OM group to call */
    public ClusterCalls(Settings settings, Supplier<List<String>> omAddresses) {
        oms = KnownPeers.following(omAddresses);
        scms = KnownPeers.following(settings.follow(ScmEndpoints.CLIENT::ofOrLocal));
        channels = new Channels(ClientCredentials.of(settings));
        om = new LeaderCalls("OM", channels, oms, RetryPolicy.growing(SEARCH, ATTEMPT), (waited, reason) -> {});
        scm = new LeaderCalls("SCM", channels, scms, RetryPolicy.growing(SEARCH, ATTEMPT), (waited, reason) -> {});
    }

    public BackupStatus status() {
        return om(stub -> stub.getBackupStatus(BackupStatusRequest.getDefaultInstance()));
    }

    /** As {@link #status}, for a command that concerns all OM groups. */
    public BackupStatus statusOfRoot() {
        BackupStatus status = status();
        if (!status.getGroups().getName().equals(Homes.ROOT)) {
            throw Homes.notRoot(status.getGroups());
        }
        return status;
    }

    public BackupStatus om(Function<OmBackupsBlockingStub, BackupStatus> call) {
        return om.call((channel, time) ->
                call.apply(OmBackupsGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    <T> T scm(Function<ScmAdminBlockingStub, T> call) {
        return scm.call((channel, time) ->
                call.apply(ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    <T> T feed(Group group, Function<LogFeedBlockingStub, T> call) {
        return (group == Group.OM ? om : scm)
                .call((channel, time) ->
                        call.apply(LogFeedGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    /** From the leader, and from each other member that answers: only some SCMs have the root's key. */
    List<KeyFile> keyFiles(Group group, Steps steps) {
        KeyFilesRequest request = KeyFilesRequest.getDefaultInstance();
        List<KeyFile> files =
                new ArrayList<>(feed(group, stub -> stub.getKeyFiles(request)).getFilesList());
        for (String member : files.isEmpty() ? List.<String>of() : (group == Group.OM ? oms : scms).addresses()) {
            try {
                files.addAll(LogFeedGrpc.newBlockingStub(channels.to(member))
                        .withDeadlineAfter(PROBE)
                        .getKeyFiles(request)
                        .getFilesList());
            } catch (StatusRuntimeException e) {
                steps.warn("The keys of %s %s are not backed up this time: %s"
                        .formatted(group, member, Rpc.fromStatus(e).getMessage()));
            }
        }
        return files;
    }

    ListBlocksReply listBlocks(Datanode datanode, ListBlocksRequest request) {
        return DatanodeCopiesGrpc.newBlockingStub(
                        channels.to(Units.format(datanode.getHost(), datanode.getReplicationPort())))
                .withDeadlineAfter(ATTEMPT)
                .listBlocks(request);
    }

    @Override
    public void close() {
        channels.close();
    }
}
