package io.ozone.s3.console;

import io.grpc.StatusRuntimeException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.s3.policy.Json;
import io.ozone.server.console.OtherConsoles;
import io.ozone.wire.recon.ApiRequest;
import io.ozone.wire.recon.ReconGrpc;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Fetches problems and capacity from Recon's gRPC service, where the gateway's certificate replaces a password. */
final class ReconReports {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Channels channels;

    /** Empty = the cluster has no Recon. */
    private final String address;

    private final String url;

    ReconReports(Settings settings, Channels channels) {
        this.channels = channels;
        this.address = settings.isSet(ReconEndpoint.ADDRESS) ? Units.format(settings.get(ReconEndpoint.ADDRESS)) : "";
        this.url = OtherConsoles.url(settings, OtherConsoles.RECON).orElse("");
    }

    /** Empty = not known. */
    String url() {
        return url;
    }

    /** What Recon has answered, and the reason for what it has not. */
    Map<String, ?> fetch() {
        Map<String, Object> report = new HashMap<>(Map.of("configured", !address.isEmpty()));
        if (address.isEmpty()) {
            return report;
        }
        try {
            report.put("problems", get("/problems"));
            report.put("state", get("/clusterState"));
        } catch (StatusRuntimeException e) {
            report.put(
                    "failure",
                    String.valueOf(Rpc.fromStatus(e, "Recon " + address).getMessage()));
        }
        return report;
    }

    private Object get(String path) {
        return Json.parse(ReconGrpc.newBlockingStub(channels.to(address))
                .withDeadlineAfter(TIMEOUT)
                .get(ApiRequest.newBuilder().setPath(path).build())
                .getJson());
    }
}
