package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.ServiceListQuery;
import io.ozone.wire.om.Services;
import java.util.function.Supplier;

/** The OMs of the cluster, and the defaults for new keys. */
final class ServiceList {
    private final Supplier<Services> services;

    ServiceList(Supplier<Services> services) {
        this.services = services;
    }

    OmAnswer answer(Reader reader, ServiceListQuery query) {
        Services.Builder list = services.get().toBuilder();
        // A restored OM answers before it has drawn its new incarnation.
        long restored = reader.get(OmTables.META, OmTables.LEFT_HISTORY).orElse(0L);
        return OmAnswer.newBuilder()
                .setServices(list.setHistory((list.getHistory() + 2 * restored) | 1))
                .build();
    }
}
