package io.ozone.s3.console;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Level;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.server.status.MirrorHealth;
import io.ozone.wire.om.Mirror;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** What the page Mirrors shows. The gateway reads the rows with its own permissions, so this class decides for OM. */
@NullMarked
final class MirrorsAction {
    private MirrorsAction() {}

    /** @param clusterState lets a Deny or a session policy restrict an administrator */
    static ConsoleAction of(ConsoleAction.Check clusterState, Clock clock) {
        return new ConsoleAction(
                ConsoleAction.match("GET", Level.SERVICE, "ListMirrors"),
                (exchange, caller) -> {
                    if (!caller.rights().isAdministrator()) {
                        throw S3Error.ACCESS_DENIED.failure(
                                "The failures of mirrors name keys, and %s lacks the policy AdministratorAccess",
                                caller.user());
                    }
                    clusterState.require(exchange, caller);
                },
                (exchange, caller) -> Map.of(
                        "mirrors",
                        rows(caller).stream()
                                .map(mirror -> MirrorHealth.of(mirror, clock.millis()))
                                .toList()));
    }

    /** Only a cluster has mirrors, and only after its upgrade is finalized. */
    private static List<Mirror> rows(Identity caller) {
        try {
            return caller.store() instanceof OzoneObjectStore cluster
                    ? cluster.mirrors().list()
                    : List.of();
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.NOT_FINALIZED) {
                return List.of();
            }
            throw e;
        }
    }
}
