package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.s3.RawClient.Answer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.s3.model.CORSRule;

/** What browsers are told about requests of pages from elsewhere. */
@Tag("slow")
class CorsTest extends GatewayTest {
    private static final String EMPTY = RawClient.sha256(new byte[0]);

    private void allow(CORSRule... rules) {
        s3.putBucketCors(request -> request.bucket(bucket).corsConfiguration(cors -> cors.corsRules(rules)));
    }

    private static CORSRule rule(String origin, String... methods) {
        return CORSRule.builder().allowedOrigins(origin).allowedMethods(methods).build();
    }

    @ParameterizedTest
    @CsvSource({
        "foo.suffix, GET, true",
        "foo.bar, GET, false",
        "foo.suffix.get, GET, false",
        "startend, GET, true",
        "start1end, GET, true",
        "starten, GET, false",
        "0start12end, GET, false",
        "prefix, GET, true",
        "prefix.suffix, GET, true",
        "bla.prefix, GET, false",
        "foo.put, PUT, true",
        "foo.put, GET, false",
        "foo.suffix, PUT, false",
        "FOO.SUFFIX, GET, false"
    })
    void aPreflightIsAllowedByTheRuleThatFits(String origin, String method, boolean allowed) throws IOException {
        allow(
                CORSRule.builder()
                        .allowedMethods("GET")
                        .allowedOrigins("*suffix", "start*end", "prefix*")
                        .build(),
                rule("*.put", "PUT"));
        Answer answer =
                preflight("/" + bucket + "/key", Map.of("origin", origin, "access-control-request-method", method));
        if (allowed) {
            assertThat(answer.status()).isEqualTo(200);
            assertThat(answer.headers())
                    .containsEntry("access-control-allow-origin", origin)
                    .containsEntry("access-control-allow-methods", method)
                    .containsEntry("access-control-allow-credentials", "true")
                    .containsEntry("vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method");
        } else {
            assertForbidden(answer);
        }
    }

    @Test
    void answersSayWhichPagesMaySeeThem() throws IOException {
        put("key", "hello");
        allow(rule("http://page", "GET", "HEAD").toBuilder()
                .exposeHeaders("etag")
                .build());
        Answer served = signed("GET", "/" + bucket + "/key", Map.of("origin", "http://page"));
        assertThat(served.text()).isEqualTo("hello");
        assertThat(served.headers())
                .containsEntry("access-control-allow-origin", "http://page")
                .containsEntry("access-control-allow-methods", "GET, HEAD")
                .containsEntry("access-control-expose-headers", "etag")
                .containsKey("vary");
        assertThat(signed("GET", "/" + bucket + "/key", Map.of("origin", "http://other"))
                        .headers())
                .doesNotContainKeys("access-control-allow-origin", "access-control-allow-methods");
        assertThat(signed("GET", "/" + bucket + "/key", Map.of()).headers())
                .doesNotContainKeys("access-control-allow-origin", "vary");
        assertThat(signed("PUT", "/" + bucket + "/key", Map.of("origin", "http://page", "content-length", "0"))
                        .headers())
                .doesNotContainKey("access-control-allow-origin");
    }

    @Test
    void onlyRequestsOfPagesCostALookup() throws IOException {
        put("key", "hello");
        int before = gateway.store.configurationReads();
        get("key");
        signed("GET", "/", Map.of("origin", "http://page"));
        assertThat(gateway.store.configurationReads()).isEqualTo(before);
        signed("GET", "/" + bucket + "/key", Map.of("origin", "http://page"));
        assertThat(gateway.store.configurationReads()).isEqualTo(before + 1);
    }

    private Answer signed(String method, String path, Map<String, String> headers) throws IOException {
        try (RawClient client = new RawClient(gateway.port())) {
            return client.head(method, path, EMPTY, headers).answer(method);
        }
    }

    private static Answer preflight(String path, Map<String, String> headers) throws IOException {
        try (RawClient client = new RawClient(gateway.port())) {
            return client.unsignedHead("OPTIONS", path, headers).answer("OPTIONS");
        }
    }

    private static void assertForbidden(Answer answer) {
        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.text()).contains("<Code>AccessForbidden</Code>");
        assertThat(List.copyOf(answer.headers().keySet())).doesNotContain("access-control-allow-origin");
    }
}
