package io.ozone.server.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.RequestTrace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends spans to a collector. No request waits for it: {@link BatchSpanProcessor} keeps 2,048 spans, and drops further
 * ones.
 */
final class SpanExport implements AutoCloseable {
    private static final String HEADER = "traceparent";
    private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();
    private static final TextMapGetter<String> ONLY_PARENT = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(String parent) {
            return List.of(HEADER);
        }

        @Override
        public String get(String parent, String key) {
            return key.equals(HEADER) ? parent : null;
        }
    };

    private final SdkTracerProvider provider;

    /** A request whose caller has a trace is traced when that is. */
    SpanExport(String daemon, String endpoint, double share) {
        provider = SdkTracerProvider.builder()
                .setResource(Resource.getDefault().toBuilder()
                        .put("service.name", "ozone-" + daemon)
                        .build())
                .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(share < 0 ? 1 : share)))
                .addSpanProcessor(BatchSpanProcessor.builder(exporter(endpoint)).build())
                .build();
    }

    private static OtlpGrpcSpanExporter exporter(String configured) {
        String endpoint = configured.isEmpty()
                ? System.getenv().getOrDefault("OTEL_EXPORTER_OTLP_ENDPOINT", "http://localhost:4317")
                : configured;
        try {
            return OtlpGrpcSpanExporter.builder()
                    .setEndpoint(endpoint.contains("://") ? endpoint : "http://" + endpoint)
                    .build();
        } catch (IllegalArgumentException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s: '%s' is no address such as http://host:4317", Tracing.ENDPOINT.name(), endpoint);
        }
    }

    Optional<Tracing.Span> begin(RequestTrace request) {
        Span span = provider.get("io.ozone")
                .spanBuilder("request")
                .setSpanKind(SpanKind.SERVER)
                .setParent(W3C.extract(Context.root(), request.parent(), ONLY_PARENT))
                .setAttribute("ozone.request.id", request.requestId())
                .startSpan();
        if (!span.isRecording()) {
            return Optional.empty();
        }
        Map<String, String> headers = new HashMap<>();
        W3C.inject(Context.root().with(span), headers, Map::put);
        return Optional.of(new Recorded(span, new RequestTrace(request.requestId(), headers.get(HEADER))));
    }

    private record Recorded(Span span, RequestTrace trace) implements Tracing.Span {
        @Override
        public void end(String operation, String error) {
            if (!error.isEmpty()) {
                span.setStatus(StatusCode.ERROR, error);
            }
            span.updateName(operation).end();
        }
    }

    /** Sends what waits, unless the collector is away. */
    @Override
    public void close() {
        provider.shutdown().join(2, TimeUnit.SECONDS);
    }
}
