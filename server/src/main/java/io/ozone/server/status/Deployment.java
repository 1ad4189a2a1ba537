package io.ozone.server.status;

import io.ozone.common.settings.Settings;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How a cluster's daemons are run. Advice must name commands that work there. */
public enum Deployment {
    NODES,
    DAEMONS;

    /** The id that {@code ozone node} gives to the OM service and to the SCM service. */
    public static final String SERVICE_OF_NODES = "ozone";

    /** Datanodes know it for sure. This guess is for the time until one of them answers. */
    public static Deployment guess(Settings settings) {
        return Stream.of("ozone.om.service.ids", "ozone.scm.service.ids")
                        .allMatch(name -> settings.text(name).equals(Optional.of(SERVICE_OF_NODES)))
                ? NODES
                : DAEMONS;
    }

    /** The end of a sentence that has named the hosts. */
    String start(String daemon) {
        return this == NODES
                ? "read the end of the node's log and start the node, as with 'systemctl start ozone-node'"
                : "read the end of ozone-%1$s.log and run 'ozone --daemon start %1$s'"
                        .formatted(daemon.toLowerCase(Locale.ROOT));
    }

    /** The end of a sentence that has named the host. */
    String restart(String daemon) {
        return this == NODES
                ? "run 'ozone admin node may-stop' and restart the node"
                : "run 'ozone --daemon stop %1$s' and 'ozone --daemon start %1$s'".formatted(daemon);
    }

    String startBackup() {
        return this == NODES
                ? "Read the log of the peers that run with --backup-to, or of 'ozone backup'"
                : "Read ozone-backup.log, and start the backup";
    }
}
