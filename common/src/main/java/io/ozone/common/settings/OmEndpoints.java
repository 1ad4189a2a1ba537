package io.ozone.common.settings;

import io.ozone.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;

/** Where the Ozone Managers serve clients. */
public final class OmEndpoints {
    /** Where clients look when the settings name none. */
    public static final String LOCAL = "localhost:9862";

    private static final String ADDRESS = "ozone.om.address";
    private static final int PORT = 9862;

    private OmEndpoints() {}

    /** host:port of each OM that the settings name; empty when they name none. */
    public static List<String> named(Settings settings) {
        Optional<ServiceNodes> group = ServiceNodes.of(ServiceNodes.Kind.OM, settings);
        if (group.isPresent()) {
            ServiceNodes nodes = group.get();
            return nodes.nodes().stream()
                    .map(node -> Units.format(nodes.endpoint(node, ADDRESS, "ozone.om.port", PORT)))
                    .toList();
        }
        return settings.text(ADDRESS).map(OmEndpoints::single).stream().toList();
    }

    public static List<String> namedOrLocal(Settings settings) {
        List<String> named = named(settings);
        return named.isEmpty() ? List.of(LOCAL) : named;
    }

    private static String single(String text) {
        try {
            return Units.format(Units.parseAddress(text.strip(), "localhost", PORT));
        } catch (IllegalArgumentException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: '%s' %s", ADDRESS, text, e.getMessage());
        }
    }
}
