package io.ozone.cluster;

/** Runs {@code ozone recon}. Operators look for this class name in the output of {@code jps}. */
public final class ReconServer {
    private ReconServer() {}

    public static void main(String[] arguments) {
        Main.daemon("recon", arguments);
    }
}
