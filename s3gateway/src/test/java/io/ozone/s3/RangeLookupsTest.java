package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.ReadRange;
import io.ozone.s3.RawClient.Answer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A GET locates only the bytes that it sends, so that a range costs the same at any object size. */
class RangeLookupsTest extends GatewayTest {
    private static final String CONTENT = "0123456789";
    private static final String REPLACEMENT = "a longer replacement";
    private static final String OTHER_ETAG = "\"other\"";
    private static final ReadRange RANGE = ReadRange.of(2, 3);

    private String etag;

    @BeforeEach
    void putObject() {
        etag = put("key", CONTENT).eTag();
        gateway.store.takeLookups();
    }

    @Test
    void aRangeLocatesOnlyItsBytes() throws IOException {
        assertServed(ask("GET", "", Map.of("range", "bytes=2-4")), 206, "234", RANGE);
        assertServed(ask("GET", "", Map.of("range", "bytes=-2")), 206, "89", ReadRange.last(2));
        assertServed(ask("GET", "", Map.of("range", "bytes=7-")), 206, "789", ReadRange.of(7, Long.MAX_VALUE));
    }

    @Test
    void aPartNumberLocatesOnlyItsPartAndIgnoresIfRange() throws IOException {
        assertServed(ask("GET", "?partNumber=1", Map.of()), 206, CONTENT, ReadRange.part(1));
        assertServed(ask("GET", "?partNumber=1", Map.of("if-range", OTHER_ETAG)), 206, CONTENT, ReadRange.part(1));
    }

    @Test
    void anIfRangeThatHoldsLocatesOnlyTheRange() throws IOException {
        Answer answer = askIfRange("GET", etag);
        assertServed(answer, 206, "234", RANGE);
        assertServed(askIfRange("GET", answer.headers().get("last-modified")), 206, "234", RANGE);
    }

    @Test
    void anIfRangeThatFailsLocatesTheEntireObject() throws IOException {
        assertServed(askIfRange("GET", OTHER_ETAG), 200, CONTENT, RANGE, ReadRange.ALL);
    }

    @Test
    void anIfRangeWithoutAUsableRangeNeedsOneLookup() throws IOException {
        assertServed(ask("GET", "", Map.of("if-range", OTHER_ETAG)), 200, CONTENT, ReadRange.ALL);
        assertServed(ask("GET", "", Map.of("if-range", OTHER_ETAG, "range", "bytes=4-2")), 200, CONTENT, ReadRange.ALL);
    }

    @Test
    void headLocatesNothing() throws IOException {
        assertServed(askIfRange("HEAD", etag), 206, "");
        assertServed(askIfRange("HEAD", OTHER_ETAG), 200, "");
    }

    @Test
    void anObjectThatIsReplacedBetweenTheLookupsIsValidatedAgain() throws IOException {
        put("key", REPLACEMENT);
        gateway.store.afterNextLookup(() -> put("key", CONTENT));
        Answer answer = askIfRange("GET", etag);
        assertServed(answer, 206, "234", RANGE, ReadRange.ALL);
        assertThat(answer.headers()).containsEntry("etag", etag).containsEntry("content-range", "bytes 2-4/10");
    }

    @Test
    void aRetryLocatesTheEntireReplacementWhenIfRangeNoLongerHolds() throws IOException {
        gateway.store.beforeNextRead(() -> put("key", REPLACEMENT));
        Answer answer = askIfRange("GET", etag);
        assertServed(answer, 200, REPLACEMENT, RANGE, RANGE, ReadRange.ALL);
        assertThat(answer.headers()).doesNotContainKey("content-range");
    }

    private Answer askIfRange(String method, String validator) throws IOException {
        return ask(method, "", Map.of("range", "bytes=2-4", "if-range", validator));
    }

    private Answer ask(String method, String query, Map<String, String> headers) throws IOException {
        try (RawClient client = new RawClient(gateway.port())) {
            return client.head(method, "/" + bucket + "/key" + query, "UNSIGNED-PAYLOAD", headers)
                    .answer(method);
        }
    }

    private static void assertServed(Answer answer, int status, String content, ReadRange... lookups) {
        assertThat(answer.text()).isEqualTo(content);
        assertThat(answer.status()).isEqualTo(status);
        // ReadRange has no equals method, but the message in its field has.
        assertThat(gateway.store.takeLookups())
                .extracting("range")
                .isEqualTo(assertThat(List.of(lookups)).extracting("range").actual());
    }
}
