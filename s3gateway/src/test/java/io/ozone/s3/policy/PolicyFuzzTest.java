package io.ozone.s3.policy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.fuzz.Fuzz;
import io.ozone.common.fuzz.Mutator;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.policy.BucketPolicy.Verdict;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy is refused when it is parsed, or it can decide. Quotes are single ones here, for legibility. */
class PolicyFuzzTest {
    private static final long MOST_BYTES = 8 << 20;
    private static final long NOW_MILLIS = 1_700_000_000_000L;

    private static final Pattern STRING = Pattern.compile("'[^']*'");
    /** An array or object without another inside. */
    private static final Pattern COMPOUND = Pattern.compile("\\[[^\\[\\]{}]*]|\\{[^\\[\\]{}]*}");

    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "-1",
            "1e400",
            "''",
            "'*'",
            "'${'",
            "'%s%'",
            "'\\ud800'",
            "[]",
            "[null]",
            "[[]]",
            "{}",
            "{'a':null}");

    /** Each holds for {@link Asks}. */
    private static final List<String> CONDITIONS = List.of(
            "'IpAddress':{'aws:SourceIp':['192.0.2.0/24','2001:db8::/32','::ffff:192.0.2.1']}",
            "'NumericLessThanEquals':{'s3:max-keys':[10,'2.5']}",
            "'DateLessThan':{'aws:CurrentTime':['2030-01-01T00:00:00Z','2030-01-01','1900000000']}",
            "'Bool':{'aws:SecureTransport':true},'Null':{'s3:prefix':'false'}",
            "'StringLikeIfExists':{'s3:prefix':'${aws:username}/?*'}",
            "'ForAnyValue:StringEqualsIgnoreCase':{'s3:RequestObjectTagKeys':['a','BOB/KEY']}",
            "'StringNotEquals':{'s3:x-amz-grant-read':'id = eve, id=joe','s3:ExistingObjectTag/a':'b'}",
            "'ArnLike':{'aws:SourceArn':'arn:aws:s3:::p*'}");

    private static final String POST_POLICY =
            "{'expiration':'2030-12-01T12:00:00.000Z','conditions':[{'bucket':'pail'},"
                    + "['starts-with','$key','bob/'],['eq','$acl','private'],['content-length-range',1,'1024']]}";
    private static final Map<String, String> FORM = Map.of("key", "bob/key", "acl", "private");

    private record Asks(String user, String action, String resource) implements Question {
        @Override
        public List<String> values(ConditionKey key, String name) {
            if (key == ConditionKey.USERNAME && user != null) {
                return List.of(user);
            }
            return List.of(
                    switch (key.type()) {
                        case TEXT -> "bob/key";
                        case NUMBER -> "7";
                        case DATE -> "2024-01-01T00:00:00Z";
                        case FLAG -> "true";
                        case ADDRESS -> "192.0.2.7";
                        case ARN -> "arn:aws:s3:::pail";
                    });
        }
    }

    private static final Question BOB = new Asks("bob", "s3:GetObject", "pail/bob/key");
    private static final Question ANONYMOUS = new Asks(null, "s3:GetObject", "pail/bob/key");

    @Test
    void aBucketPolicyIsMalformedOrDecides() {
        Fuzz.run(1_000, MOST_BYTES, mutator -> {
            String valid = policy(
                    mutator,
                    mutator.oneOf(List.of("'Principal':'*',", "'Principal':{'AWS':['arn:aws:iam::bob:root']},")));
            assertThat(BucketPolicy.parse(bytes(valid), "pail").decide(BOB)).isEqualTo(Verdict.ALLOWED);
            BucketPolicy policy;
            try {
                policy = BucketPolicy.parse(bytes(change(mutator, valid)), "pail");
            } catch (S3Exception e) {
                assertThat(e.code()).isEqualTo("MalformedPolicy");
                return;
            }
            policy.isPublic();
            policy.decide(BOB);
            policy.decide(ANONYMOUS);
        });
    }

    @Test
    void aSessionPolicyIsMalformedOrDecides() {
        Fuzz.run(500, MOST_BYTES, mutator -> {
            String valid = policy(mutator, "");
            assertThat(IdentityPolicy.parse(valid.replace('\'', '"')).allows(BOB))
                    .isTrue();
            IdentityPolicy policy;
            try {
                policy = IdentityPolicy.parse(change(mutator, valid).replace('\'', '"'));
            } catch (S3Exception e) {
                assertThat(e.code()).isEqualTo("MalformedPolicy");
                return;
            }
            policy.allows(BOB);
        });
    }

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

    /** The JDK takes these for host names, and asks the resolver. */
    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.256", "999.0.2.1/8"})
    void fourNumbersThatAreNoAddressAreRefused(String range) {
        assertThatIllegalArgumentException().isThrownBy(() -> Cidr.parse(range));
    }

    /** Requests bring such lists, too. */
    @Test
    void theBlanksInAListOfGranteesAreReadOnlyAFewTimes() {
        String list = "id = a , , id=b" + " ".repeat(2_000) + "c";
        AtomicLong reads = new AtomicLong();
        CharSequence counted = new CharSequence() {
            @Override
            public char charAt(int index) {
                reads.incrementAndGet();
                return list.charAt(index);
            }

            @Override
            public int length() {
                return list.length();
            }

            @Override
            public CharSequence subSequence(int start, int end) {
                return list.subSequence(start, end);
            }

            @Override
            public String toString() {
                return list;
            }
        };
        assertThat(Condition.withoutBlanks(counted)).isEqualTo("id=a,,id=b" + " ".repeat(2_000) + "c");
        assertThat(reads.get()).isLessThan(20L * list.length());
    }

    private static String policy(Mutator mutator, String principal) {
        return "{'Version':'2012-10-17','Id':'one','Statement':[{'Sid':'a','Effect':'Allow'," + principal
                + mutator.oneOf(List.of("'Action':['s3:Get*']", "'NotAction':'s3:PutObject'"))
                + mutator.oneOf(List.of(
                        ",'Resource':['arn:aws:s3:::pail/${aws:username}/*']", ",'NotResource':'arn:aws:s3:::pail/x?'"))
                + ",'Condition':{" + mutator.oneOf(CONDITIONS) + "}}]}";
    }

    /** Most changes of bytes leave no JSON, so two in three replace a value or change the inside of a string. */
    private static String change(Mutator mutator, String valid) {
        int kind = mutator.random().nextInt(6);
        if (kind < 2) {
            return mutator.mutate(valid);
        }
        MatchResult part = mutator.oneOf(
                (kind == 2 ? COMPOUND : STRING).matcher(valid).results().toList());
        String other = kind < 4
                ? mutator.oneOf(VALUES)
                : "'" + mutator.mutate(valid.substring(part.start() + 1, part.end() - 1)) + "'";
        return valid.substring(0, part.start()) + other + valid.substring(part.end());
    }

    private static ByteBuffer bytes(String json) {
        return ByteBuffer.wrap(json.replace('\'', '"').getBytes(ISO_8859_1));
    }

    private static String base64(String json) {
        return Base64.getEncoder().encodeToString(json.replace('\'', '"').getBytes(ISO_8859_1));
    }
}
