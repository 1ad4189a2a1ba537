package io.ozone.s3.console;

import io.grpc.StatusRuntimeException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.Percent;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.wire.recon.ApiRequest;
import io.ozone.wire.recon.ReconGrpc;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Passes an administrator's request to Recon's API, which only reads. Recon sees the gateway's certificate and no user,
 * so this class decides who may learn the names of all keys.
 */
final class QueryRecon implements Operation {
    private static final String NAME = "QueryRecon";
    private static final String PATH = "Path";
    private static final String QUERY = "Query";
    private static final Match MATCH = ConsoleAction.match("GET", Level.SERVICE, NAME, PATH, QUERY);

    /** Recon's pages wait for 20 seconds, and should get the reason before that. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Channels channels;
    private final ConsoleAction.Check clusterState;

    /** Empty = the cluster has no Recon. */
    private final String address;

    /** @param clusterState lets a Deny or a session policy restrict an administrator */
    QueryRecon(Settings settings, Channels channels, ConsoleAction.Check clusterState) {
        this.channels = channels;
        this.clusterState = clusterState;
        this.address = settings.isSet(ReconEndpoint.ADDRESS) ? Units.format(settings.get(ReconEndpoint.ADDRESS)) : "";
    }

    /**
     * The target of this operation for a request to Recon's API.
     *
     * @param path below {@code /api/v1}
     * @param query as the browser has sent it
     */
    static String target(String path, String query) {
        return "/?Action=%s&%s=%s&%s=%s".formatted(NAME, PATH, Percent.encode(path), QUERY, Percent.encode(query));
    }

    /** Whether the console shows Recon's pages to a caller that may see the cluster's state. */
    boolean isOfferedTo(Identity caller) {
        return !address.isEmpty() && caller.rights().isAdministrator();
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        if (!caller.rights().isAdministrator()) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Recon's pages name all keys, and %s lacks the policy AdministratorAccess", caller.user());
        }
        clusterState.require(exchange, caller);
        if (address.isEmpty()) {
            throw S3Error.NOT_IMPLEMENTED.failure("This gateway knows no Recon; set %s", ReconEndpoint.ADDRESS.name());
        }
        exchange.throttle().admit();
        ApiRequest.Builder request = ApiRequest.newBuilder().setPath(ConsoleAction.text(exchange, PATH));
        RequestTarget.parse("/?" + exchange.target().parameter(QUERY, ""), "")
                .parameters()
                .forEach(parameter -> request.putParameters(parameter.name(), parameter.value()));
        exchange.answer(Replies.JSON, ask(request.build()).getBytes(StandardCharsets.UTF_8));
    }

    private String ask(ApiRequest request) {
        try {
            return ReconGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(TIMEOUT)
                    .get(request)
                    .getJson();
        } catch (StatusRuntimeException e) {
            throw Rpc.fromStatus(e, "Recon " + address);
        }
    }
}
