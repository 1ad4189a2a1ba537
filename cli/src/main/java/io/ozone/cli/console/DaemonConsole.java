package io.ozone.cli.console;

import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Units;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import org.jspecify.annotations.NullMarked;

/**
 * The console of one daemon.
 *
 * @param daemon om, scm, datanode, s3g or recon; "daemon" when a user has named only the port
 * @param isExpected false = nothing tells whether the host runs such a daemon
 */
@NullMarked
record DaemonConsole(String daemon, String host, int port, boolean isExpected) {
    String address() {
        return Units.format(host, port);
    }

    DaemonConsole expected() {
        return new DaemonConsole(daemon, host, port, true);
    }

    /** Whether this failure means only that the host has no such daemon. */
    boolean isAbsent(OzoneException failure) {
        return !isExpected
                && (failure.getCause() instanceof ConnectException
                        || failure.getCause() instanceof NoRouteToHostException);
    }

    @Override
    public String toString() {
        return daemon + " at " + address();
    }
}
