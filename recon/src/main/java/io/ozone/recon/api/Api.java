package io.ozone.recon.api;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.copy.WriteLoad;
import io.ozone.recon.problem.Problems;
import io.ozone.recon.watch.CapacityHistory;
import io.ozone.recon.watch.RewriteWatch;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.server.status.GroupWatch;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Finds the route of a request, for HTTP and for the command line alike. */
public final class Api {
    public static final String ROOT = "/api/v1";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final List<Route<?>> routes;

    public Api(
            Copies namespace,
            WriteLoad load,
            ScmWatch scm,
            RewriteWatch rewriter,
            Supplier<List<GroupWatch>> groups,
            CapacityHistory history,
            Problems problems,
            Clock clock) {
        routes = Stream.of(
                        new StateRoutes(namespace, scm, groups, history, problems, clock).all(),
                        new DatanodeRoutes(scm, clock).all(),
                        new ContainerRoutes(namespace, scm).all(),
                        new BucketRoutes(namespace).all(),
                        new UsageRoutes(namespace).all(),
                        new RewriteRoutes(rewriter).all(),
                        new MirrorRoutes(namespace).all(),
                        new ActivityRoutes(namespace, load, scm).all())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * @param path below {@link #ROOT}
     * @return JSON
     * @throws io.ozone.common.error.OzoneException NOT_IMPLEMENTED also for an unknown parameter: it may be a filter,
     *     without which the answer would be wrong
     */
    public String answer(String path, Map<String, String> query) {
        if (path.equals("/openapi.json")) {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(OpenApi.of(routes));
        }
        for (Route<?> route : routes) {
            Optional<Map<String, String>> inPath = route.match(path.replaceFirst("/$", ""));
            if (inPath.isPresent()) {
                Map<String, String> request = new HashMap<>(query);
                request.putAll(inPath.get());
                requireKnown(route, request.keySet());
                return JSON.writeValueAsString(route.answer().apply(request));
            }
        }
        throw ErrorCode.NOT_IMPLEMENTED.failure(
                "Recon has no %s%s; %s/openapi.json lists what it has", ROOT, path, ROOT);
    }

    private static void requireKnown(Route<?> route, Set<String> names) {
        List<String> known = route.parameters().stream().map(Parameter::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw ErrorCode.NOT_IMPLEMENTED.failure(
                        "%s has no parameter '%s'; it has %s", route.path(), name, known);
            }
        }
    }

    /** The name of a page's last row; empty when it has none. */
    static String lastKey(Collection<String> names) {
        return names.stream().reduce("", (earlier, later) -> later);
    }
}
