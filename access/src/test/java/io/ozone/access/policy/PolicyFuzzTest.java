package io.ozone.access.policy;

import static io.ozone.common.fuzz.JsonChanges.change;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.common.fuzz.Fuzz;
import io.ozone.common.fuzz.Mutator;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy is refused when it is parsed, or it can decide. Quotes are single ones here, for legibility. */
class PolicyFuzzTest {
    private static final long MOST_BYTES = 8 << 20;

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
            } catch (MalformedPolicy e) {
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
            } catch (MalformedPolicy e) {
                return;
            }
            policy.allows(BOB);
        });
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

    private static ByteBuffer bytes(String json) {
        return ByteBuffer.wrap(json.replace('\'', '"').getBytes(ISO_8859_1));
    }
}
