package io.ozone.recon.api;

import io.ozone.om.state.OmTables;
import io.ozone.recon.copy.Copies;
import io.ozone.server.status.MirrorHealth;
import io.ozone.wire.om.Mirror;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The buckets that follow another store. */
@NullMarked
final class MirrorRoutes {
    private final Copies namespace;

    MirrorRoutes(Copies namespace) {
        this.namespace = namespace;
    }

    List<Route<?>> all() {
        return List.of(Route.of(
                "/mirrors",
                "Mirrors, with their lag and their failures; the lag is null until the first copy has finished",
                Mirrors.class,
                this::mirrors,
                Parameter.AFTER,
                Parameter.LIMIT));
    }

    record Mirrors(String lastKey, List<MirrorHealth> mirrors) {}

    private Mirrors mirrors(Map<String, String> request) {
        // Recon's own delay is not the lag of a mirror.
        long asOfMillis = namespace.status().asOfMillis();
        Map<String, Mirror> page = namespace.read(
                view -> view.page(OmTables.MIRRORS, "", Parameter.AFTER.in(request), Parameter.LIMIT.in(request)));
        return new Mirrors(
                Api.lastKey(page.keySet()),
                page.values().stream()
                        .map(mirror -> MirrorHealth.of(mirror, asOfMillis))
                        .toList());
    }
}
