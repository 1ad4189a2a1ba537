package io.ozone.server;

import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import java.util.List;

/**
 * The limits of one gRPC port.
 *
 * @param connections open ones, including those in their handshake
 * @param calls running ones, including those that wait for a thread
 */
public record GrpcLimits(int connections, int calls) {
    public static final Setting<Integer> CONNECTIONS = Setting.integer(
            "ozone.grpc.server.connections.max",
            32_768,
            1,
            1 << 20,
            "Each gRPC port of a daemon accepts at most this many connections. The daemon closes further"
                    + " connections immediately.");

    public static final Setting<Integer> CALLS = Setting.integer(
            "ozone.grpc.server.calls.max",
            32_768,
            2,
            1 << 20,
            "Each gRPC port of a daemon serves at most this many concurrent calls. Further calls are refused"
                    + " with BUSY. One connection may use half of this limit.");

    static final List<Setting<?>> ALL = List.of(CONNECTIONS, CALLS);

    public static GrpcLimits of(Settings settings) {
        return new GrpcLimits(settings.get(CONNECTIONS), settings.get(CALLS));
    }

    /** One client can't take all calls. HTTP/2 tells it this limit, and its further calls wait in its own memory. */
    public int callsPerConnection() {
        return calls / 2;
    }
}
