package io.ozone.s3;

import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;

/** Starts a gateway over a store in memory, for the tests and benchmarks of other modules. */
public final class MemoryGateway {
    private MemoryGateway() {}

    /** On free ports, and without an access log. */
    public static S3Gateway start(MemoryObjectStore store) {
        return start(store, Settings.defaults());
    }

    public static S3Gateway start(MemoryObjectStore store, Settings settings) {
        return S3Gateway.start(
                settings.with(S3Settings.HTTP_ADDRESS, "127.0.0.1:0")
                        .with(S3Settings.ADMIN_ADDRESS, "127.0.0.1:0")
                        .with(S3Settings.ACCESS_LOG, "false"),
                store,
                Clock.SYSTEM);
    }
}
