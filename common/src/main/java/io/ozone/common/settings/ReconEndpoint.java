package io.ozone.common.settings;

import java.net.InetSocketAddress;

/** Where Recon serves the command line. */
public final class ReconEndpoint {
    public static final Setting<InetSocketAddress> ADDRESS = Setting.address(
            "ozone.recon.address",
            "localhost",
            9891,
            "Where Recon answers 'ozone admin namespace'; its pages are on the same host");

    private ReconEndpoint() {}
}
