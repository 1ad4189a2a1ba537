package io.ozone.cli.upgrade;

import io.grpc.Channel;
import io.ozone.cli.Action;
import io.ozone.cli.CliSettings;
import io.ozone.cli.group.Endpoint;
import io.ozone.cli.group.Endpoints;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmAdminGrpc.ScmAdminBlockingStub;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that calls SCM and OM. */
abstract class ClusterAction extends Action {
    @Option(
            names = {"-id", "--service-id", "--om-service-id"},
            paramLabel = "SERVICE",
            defaultValue = "",
            description =
                    "Use this OM service, one of ozone.om.service.ids (default: all for an upgrade, and otherwise the"
                            + " configured service).")
    private String service = "";

    @Option(
            names = "--scm",
            paramLabel = "HOST:PORT",
            description = "Connect to this SCM instead of the configured SCMs.")
    private @Nullable String scm;

    abstract void run(Channels channels) throws InterruptedException;

    @Override
    protected final void run() throws InterruptedException {
        try (Channels channels = new Channels(ClientCredentials.of(settings()))) {
            run(channels);
        }
    }

    final Duration timeout() {
        return settings().get(CliSettings.REQUEST_TIMEOUT);
    }

    Duration leaderWait() {
        return timeout();
    }

    final List<Endpoint> scms() {
        return scm == null ? Endpoints.scm(settings()) : Endpoints.scmAt(scm);
    }

    final List<Endpoint> oms() {
        return Endpoints.om(settings(), service);
    }

    /** The members of each OM service. */
    final List<List<Endpoint>> omServices() {
        List<String> ids = settings().text("ozone.om.service.ids").stream()
                .flatMap(text -> Stream.of(text.split(",")))
                .map(String::strip)
                .filter(id -> !id.isEmpty())
                .toList();
        return service.isEmpty() && ids.size() > 1
                ? ids.stream().map(id -> Endpoints.om(settings(), id)).toList()
                : List.of(oms());
    }

    static List<Endpoint> at(List<String> addresses) {
        return addresses.stream()
                .map(address -> new Endpoint(null, address, null))
                .toList();
    }

    final <T> T callLeader(
            String name, Channels channels, List<Endpoint> group, BiFunction<Channel, Duration, T> call) {
        return new LeaderCalls(
                        name,
                        channels,
                        group.stream().map(Endpoint::address).toList(),
                        RetryPolicy.growing(leaderWait(), timeout()),
                        (waited, reason) -> {})
                .call(call);
    }

    final <T> T callScm(Channels channels, Function<ScmAdminBlockingStub, T> call) {
        return callLeader(
                "SCM",
                channels,
                scms(),
                (channel, time) ->
                        call.apply(ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }
}
