package io.ozone.s3.console;

import io.grpc.StatusRuntimeException;
import io.ozone.access.policy.Json;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.server.console.OtherConsoles;
import io.ozone.server.status.ClusterWatch;
import io.ozone.wire.recon.ApiRequest;
import io.ozone.wire.recon.ReconGrpc;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the page Cluster shows: the status, which the gateway observes itself, and Recon's counts of the namespace. */
@NullMarked
final class ClusterReports {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Many open pages must not multiply the calls to all datanodes. */
    private static final long REUSE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Channels channels;
    private final Supplier<Settings> settings;
    private @Nullable ClusterWatch watch;
    private Map<String, ?> latest = Map.of();
    private long latestNanos;

    ClusterReports(Settings settings, Channels channels) {
        this.channels = channels;
        this.settings = settings.follow(current -> current);
    }

    /** Of Recon's pages; empty = not known. */
    String url() {
        return OtherConsoles.url(settings.get(), OtherConsoles.RECON).orElse("");
    }

    /** The fields of {@code ozone status --json}, or the reason why there are none. */
    synchronized Map<String, ?> status() {
        if (latest.isEmpty() || Clock.SYSTEM.nanos() - latestNanos >= REUSE_NANOS) {
            try {
                latest = watch().status().fields();
            } catch (OzoneException e) {
                latest = Map.of("failure", String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw ErrorCode.NOT_READY.failure("The gateway is stopping");
            }
            latestNanos = Clock.SYSTEM.nanos();
        }
        return latest;
    }

    private ClusterWatch watch() {
        if (watch == null) {
            // A gateway needs no SCM, and a guessed address would show an outage.
            ScmEndpoints.CLIENT.of(settings.get());
            watch = new ClusterWatch(settings.get(), channels, Clock.SYSTEM);
        }
        return watch;
    }

    /** What Recon has answered, or the reason why it has not. */
    Map<String, ?> ofRecon() {
        if (!settings.get().isSet(ReconEndpoint.ADDRESS)) {
            return Map.of("configured", false);
        }
        String address = Units.format(settings.get().get(ReconEndpoint.ADDRESS));
        try {
            String state = ReconGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(TIMEOUT)
                    .get(ApiRequest.newBuilder().setPath("/clusterState").build())
                    .getJson();
            return Map.of("configured", true, "state", Json.parse(state));
        } catch (StatusRuntimeException e) {
            String failure =
                    String.valueOf(Rpc.fromStatus(e, "Recon " + address).getMessage());
            return Map.of("configured", true, "failure", failure);
        }
    }
}
