package io.ozone.cluster.node;

import io.ozone.client.ClientSettings;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.om.OmSettings;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.ListPipelinesRequest;
import io.ozone.wire.scm.SafeModeRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** What must hold before a node opens its S3 port, so that the first request succeeds. */
record Opening(Settings settings, Progress progress) {
    private static final Duration CALL = Duration.ofSeconds(5);

    /** @param isNew whether the node has never been up, so that the cluster may have no pipeline yet */
    void await(boolean isPeer, boolean isNew, Optional<FirstAdministrator> administrator) {
        try (OzoneClient client = OzoneClient.connect(
                settings.with(ClientSettings.OM_TIMEOUT, CALL), ClientCredentials.ofMember(settings))) {
            progress.repeat("OM's leader", client::services);
            // Peers may get a new pair only after the other nodes, which must not wait for that.
            administrator
                    .filter(any -> isPeer || isNew)
                    .ifPresent(
                            first -> progress.repeat("the key pair of " + first, () -> first.install(client, isPeer)));
        }
        try (Channels channels = new Channels(ClientCredentials.ofMember(settings))) {
            LeaderCalls scm = scm(channels);
            progress.repeat("datanodes", () -> requireBlocks(scm, isNew));
        }
    }

    List<DatanodeInfo> datanodes() {
        try (Channels channels = new Channels(ClientCredentials.ofMember(settings))) {
            return call(scm(channels), stub -> stub.listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                    .getDatanodesList();
        }
    }

    private LeaderCalls scm(Channels channels) {
        return new LeaderCalls(
                "SCM",
                channels,
                KnownPeers.following(settings.follow(ScmEndpoints.CLIENT::of)),
                RetryPolicy.steady(CALL, CALL),
                (waited, reason) -> {});
    }

    private void requireBlocks(LeaderCalls scm, boolean isNew) {
        if (call(scm, stub -> stub.getSafeMode(SafeModeRequest.getDefaultInstance()))
                .getOn()) {
            throw ErrorCode.NOT_READY.failure("SCM is in safe mode; see 'ozone admin safemode status'");
        }
        int copies = OmSettings.defaultReplication(settings).getFactor();
        // SCM creates other pipelines when a write needs them.
        if (isNew
                && copies == 3
                && call(scm, stub -> stub.listPipelines(ListPipelinesRequest.getDefaultInstance()))
                        .getPipelinesList()
                        .stream()
                        .noneMatch(pipeline -> pipeline.getState() == PipelineState.PIPELINE_OPEN
                                && pipeline.getReplication().getFactor() == copies)) {
            throw ErrorCode.NOT_READY.failure("three of them must form a pipeline");
        }
    }

    private static <T> T call(LeaderCalls scm, Function<ScmAdminGrpc.ScmAdminBlockingStub, T> call) {
        return scm.call((channel, time) -> call.apply(
                ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(time.toNanos(), TimeUnit.NANOSECONDS)));
    }
}
