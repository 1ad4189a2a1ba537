package io.ozone.cli.admin;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Channel;
import io.ozone.cli.Action;
import io.ozone.cli.CliSettings;
import io.ozone.cli.group.Endpoint;
import io.ozone.cli.group.Endpoints;
import io.ozone.cli.group.MemberReply;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmAdminGrpc.ScmAdminBlockingStub;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** A command that calls SCM. */
abstract class ScmAction extends Action {
    @Option(
            names = "--scm",
            paramLabel = "HOST:PORT",
            description = "Connect to this SCM instead of the configured SCMs.")
    private String scm;

    /** The calls of one command to the SCMs. */
    static final class Calls {
        private final Channels channels;
        private final List<Endpoint> endpoints;
        private final Duration timeout;
        private final LeaderCalls leader;

        private Calls(Channels channels, List<Endpoint> endpoints, Duration timeout) {
            this.channels = channels;
            this.endpoints = endpoints;
            this.timeout = timeout;
            this.leader = new LeaderCalls(
                    "Server",
                    channels,
                    endpoints.stream().map(Endpoint::address).toList(),
                    RetryPolicy.growing(timeout, timeout),
                    (waited, failure) -> stopAtUnknownId(failure));
        }

        /** These codes send a datanode's client to another datanode. From SCM's leader, they are final. */
        private static void stopAtUnknownId(OzoneException failure) {
            if (failure.code() == ErrorCode.PIPELINE_NOT_FOUND || failure.code() == ErrorCode.CONTAINER_NOT_FOUND) {
                throw failure;
            }
        }

        /** Calls the leader. */
        <T> T call(Function<ScmAdminBlockingStub, T> call) {
            return leader.call((channel, deadline) -> call.apply(stub(channel, deadline)));
        }

        /** Calls every SCM, leader or not. */
        <T> List<MemberReply<T>> each(Function<ScmAdminGrpc.ScmAdminFutureStub, ListenableFuture<T>> call) {
            return MemberReply.askAll(
                    channels,
                    endpoints,
                    channel -> call.apply(ScmAdminGrpc.newFutureStub(channel).withDeadlineAfter(timeout)));
        }

        private static ScmAdminBlockingStub stub(Channel channel, Duration deadline) {
            return ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    abstract void run(Calls scm) throws Exception;

    @Override
    protected final void run() throws Exception {
        Settings settings = settings();
        try (Channels channels = new Channels(ClientCredentials.of(settings))) {
            run(new Calls(
                    channels,
                    scm == null ? Endpoints.scm(settings) : Endpoints.scmAt(scm),
                    settings.get(CliSettings.REQUEST_TIMEOUT)));
        }
    }
}
