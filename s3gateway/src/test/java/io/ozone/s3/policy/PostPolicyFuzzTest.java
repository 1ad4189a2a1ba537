package io.ozone.s3.policy;

import static io.ozone.common.fuzz.JsonChanges.change;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.fuzz.Fuzz;
import io.ozone.s3.error.S3Exception;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quotes are single ones here, for legibility. */
class PostPolicyFuzzTest {
    private static final long MOST_BYTES = 8 << 20;
    private static final long NOW_MILLIS = 1_700_000_000_000L;

    private static final String POST_POLICY =
            "{'expiration':'2030-12-01T12:00:00.000Z','conditions':[{'bucket':'pail'},"
                    + "['starts-with','$key','bob/'],['eq','$acl','private'],['content-length-range',1,'1024']]}";
    private static final Map<String, String> FORM = Map.of("key", "bob/key", "acl", "private");

    @Test
    void thePolicyOfAFormIsInvalidOrDecides() {
        PostPolicy.parse(base64(POST_POLICY)).check("pail", FORM, NOW_MILLIS);
        Fuzz.run(1_500, MOST_BYTES, mutator -> {
            String field = mutator.random().nextInt(8) == 0
                    ? mutator.mutate(base64(POST_POLICY))
                    : base64(change(mutator, POST_POLICY));
            try {
                PostPolicy policy = PostPolicy.parse(field);
                assertThat(policy.minBytes()).isNotNegative();
                assertThat(policy.maxBytes()).isNotNegative();
                policy.check("pail", FORM, NOW_MILLIS);
            } catch (S3Exception e) {
                assertThat(e.code()).isIn("InvalidPolicyDocument", "AccessDenied");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"+999999999", "-999999999"})
    void anExpirationBeyondTheMillisecondsOfALongIsInvalid(String year) {
        assertThatThrownBy(() -> PostPolicy.parse(base64(POST_POLICY.replace("2030", year))))
                .isInstanceOfSatisfying(
                        S3Exception.class, e -> assertThat(e.code()).isEqualTo("InvalidPolicyDocument"));
    }

    private static String base64(String json) {
        return Base64.getEncoder().encodeToString(json.replace('\'', '"').getBytes(ISO_8859_1));
    }
}
