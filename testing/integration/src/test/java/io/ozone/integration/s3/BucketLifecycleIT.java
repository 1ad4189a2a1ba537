package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleExpiration;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.LifecycleRuleFilter;
import software.amazon.awssdk.services.s3.model.ListPartsResponse;
import software.amazon.awssdk.services.s3.model.Tag;

final class BucketLifecycleIT extends Conformance {
    private static LifecycleRule rule(String id, Consumer<LifecycleRule.Builder> more) {
        LifecycleRule.Builder rule = LifecycleRule.builder()
                .id(id)
                .status(ExpirationStatus.ENABLED)
                .filter(f -> f.prefix(""))
                .expiration(e -> e.days(1));
        more.accept(rule);
        return rule.build();
    }

    private void rules(LifecycleRule... rules) {
        s3.putBucketLifecycleConfiguration(r -> r.bucket(bucket).lifecycleConfiguration(c -> c.rules(rules)));
    }

    private List<LifecycleRule> found() {
        return s3.getBucketLifecycleConfiguration(r -> r.bucket(bucket)).rules();
    }

    @Test
    void aBucketHasNoRulesUntilItIsGivenSome() {
        refuses(404, "NoSuchLifecycleConfiguration", this::found);
        rules(rule("a", r -> {}));
        assertThat(found()).containsExactly(rule("a", r -> {}));
        rules(rule("b", r -> {}));
        assertThat(found()).containsExactly(rule("b", r -> {}));
        assertThat(s3.deleteBucketLifecycle(r -> r.bucket(bucket))
                        .sdkHttpResponse()
                        .statusCode())
                .isEqualTo(204);
        refuses(404, "NoSuchLifecycleConfiguration", this::found);
        s3.deleteBucketLifecycle(r -> r.bucket(bucket));
    }

    @Test
    @SuppressWarnings("deprecation") // Older clients put the prefix into the rule.
    void rulesComeBackAsTheyWereSet() {
        LifecycleRule[] rules = {
            rule("date", r -> r.expiration(e -> e.date(Instant.parse("2040-01-01T00:00:00Z")))),
            rule("old", r -> r.filter((LifecycleRuleFilter) null).prefix("old/")),
            rule("everything", r -> r.filter(f -> {})),
            rule(
                    "markers",
                    r -> r.expiration(e -> e.expiredObjectDeleteMarker(true))
                            .noncurrentVersionExpiration(e -> e.noncurrentDays(1))),
            rule("no markers", r -> r.expiration(e -> e.expiredObjectDeleteMarker(false))),
            rule(
                    "noncurrent",
                    r -> r.filter(f -> f.and(and -> and.prefix("a/")
                                    .tags(t -> t.key("a").value(""))
                                    .objectSizeGreaterThan(500L)))
                            .expiration((LifecycleExpiration) null)
                            .noncurrentVersionExpiration(
                                    e -> e.noncurrentDays(30).newerNoncurrentVersions(100))),
            rule("off", r -> r.status(ExpirationStatus.DISABLED)),
            rule(
                    "tag",
                    r -> r.filter(f -> f.tag(Tag.builder().key("a").value("1").build()))),
            rule("size", r -> r.filter(f -> f.objectSizeGreaterThan(0L))),
            rule(
                    "all",
                    r -> r.filter(f -> f.and(and -> and.prefix("p/")
                            .tags(
                                    Tag.builder().key("a").value("1").build(),
                                    Tag.builder().key("b").value("2").build())
                            .objectSizeGreaterThan(500L)
                            .objectSizeLessThan(5000L)))),
            rule(
                    "uploads",
                    r -> r.filter(f -> f.prefix("u/"))
                            .expiration((LifecycleExpiration) null)
                            .abortIncompleteMultipartUpload(a -> a.daysAfterInitiation(7)))
        };
        rules(rules);
        assertThat(found()).containsExactly(rules);
    }

    @Test
    void aRuleWithoutANameIsGivenOne() {
        rules(rule(null, r -> {}));
        assertThat(found())
                .singleElement()
                .satisfies(rule -> assertThat(rule.id()).isNotEmpty());
        rules(rule(null, r -> {}), rule(null, r -> {}));
        List<LifecycleRule> named = found();
        assertThat(named).extracting(LifecycleRule::id).doesNotContainNull().doesNotHaveDuplicates();
        assertThat(found()).isEqualTo(named);
    }

    @Test
    void aRuleHasItsForm() {
        refuses(400, "InvalidArgument", () -> rules(rule("a", r -> {}), rule("a", r -> {})));
        refuses(400, "InvalidArgument", () -> rules(rule("x".repeat(256), r -> {})));
        refuses(400, "InvalidArgument", () -> rules(rule("a", r -> r.expiration(e -> e.days(0)))));
        refuses(400, "InvalidArgument", () -> rules(rule("a", r -> r.expiration(e -> e.days(-1)))));
        refuses(
                400,
                "InvalidArgument",
                () -> rules(rule("a", r -> r.expiration(e -> e.date(Instant.parse("2040-01-01T00:00:01Z"))))));
        refuses(
                400,
                "MalformedXML",
                () -> rules(rule("a", r -> r.expiration(e -> e.days(1).date(Instant.parse("2040-01-01T00:00:00Z"))))));
        refuses(400, "MalformedXML", () -> rules(rule("a", r -> r.status("on"))));
        refuses(400, "MalformedXML", () -> rules(new LifecycleRule[0]));
        refuses(
                400,
                "MalformedXML",
                () -> rules(IntStream.range(0, 1001)
                        .mapToObj(i -> rule("rule-" + i, r -> {}))
                        .toArray(LifecycleRule[]::new)));
        refuses(404, "NoSuchLifecycleConfiguration", this::found);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no xml",
                "<LifecycleConfiguration/>",
                "<LifecycleConfiguration><Rule><Status>Enabled</Status><Expiration><Days>1</Days></Expiration></Rule>"
                        + "</LifecycleConfiguration>",
                "<LifecycleConfiguration><Rule><Prefix>a</Prefix><Filter><Prefix>a</Prefix></Filter><Status>Enabled</Status>"
                        + "<Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>",
                "<LifecycleConfiguration><Rule><Prefix/><Status>Enabled</Status><Expiration><Days>x</Days></Expiration>"
                        + "</Rule></LifecycleConfiguration>"
            })
    void rulesComeInADocument(String body) {
        assertRefused(400, "MalformedXML", raw.send("PUT", "/" + bucket + "?lifecycle", body));
    }

    @Test
    void theOldFormHasAPrefixInTheRule() {
        String body = "<LifecycleConfiguration><Rule><ID>old</ID><Prefix>a/</Prefix><Status>Enabled</Status>"
                + "<Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>";
        assertThat(raw.send("PUT", "/" + bucket + "?lifecycle", body).status()).isEqualTo(200);
        put("a/1", "x");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("a/1")).expiration()).contains("rule-id=\"old\"");
    }

    @Test
    void anObjectThatWillEndSaysWhenAndWhy() {
        rules(rule("logs", r -> r.filter(f -> f.prefix("log/")).expiration(e -> e.days(10))));
        assertThat(put("log/1", "x").expiration()).contains("rule-id=\"logs\"").contains("expiry-date=\"");
        assertThat(put("other", "x").expiration()).isNull();
        String expiration = s3.headObject(r -> r.bucket(bucket).key("log/1")).expiration();
        assertThat(expiration).endsWith(" 00:00:00 GMT\", rule-id=\"logs\"");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("other")).expiration())
                .isNull();
    }

    @Test
    void oldVersionsHaveRulesOfTheirOwn() {
        LifecycleRule noncurrent = rule(
                "old",
                r -> r.expiration((LifecycleExpiration) null)
                        .noncurrentVersionExpiration(e -> e.noncurrentDays(30).newerNoncurrentVersions(2)));
        rules(noncurrent);
        assertThat(found()).containsExactly(noncurrent);
        refuses(
                400,
                "InvalidArgument",
                () -> rules(rule("a", r -> r.noncurrentVersionExpiration(e -> e.noncurrentDays(0)))));
        refuses(
                400,
                "InvalidArgument",
                () -> rules(rule(
                        "a",
                        r -> r.noncurrentVersionExpiration(
                                e -> e.noncurrentDays(1).newerNoncurrentVersions(101)))));
        assertThat(found()).containsExactly(noncurrent);
    }

    @Test
    void anUploadThatWillBeAbortedSaysWhenAndWhy() {
        CreateMultipartUploadResponse before =
                s3.createMultipartUpload(r -> r.bucket(bucket).key("u/before"));
        assertThat(before.abortDate()).isNull();
        assertThat(before.abortRuleId()).isNull();
        rules(
                rule("off", r -> r.status("Disabled").abortIncompleteMultipartUpload(a -> a.daysAfterInitiation(1))),
                rule(
                        "old uploads",
                        r -> r.filter(f -> f.prefix("u/"))
                                .expiration((LifecycleExpiration) null)
                                .abortIncompleteMultipartUpload(a -> a.daysAfterInitiation(7))));
        CreateMultipartUploadResponse begun =
                s3.createMultipartUpload(r -> r.bucket(bucket).key("u/key"));
        assertThat(begun.abortRuleId()).isEqualTo("old uploads");
        assertThat(begun.abortDate()).isEqualTo(begun.abortDate().truncatedTo(ChronoUnit.DAYS));
        assertThat(begun.abortDate())
                .isBetween(Instant.now().plus(7, ChronoUnit.DAYS), Instant.now().plus(8, ChronoUnit.DAYS));
        ListPartsResponse parts =
                s3.listParts(r -> r.bucket(bucket).key("u/key").uploadId(begun.uploadId()));
        assertThat(parts.abortDate()).isEqualTo(begun.abortDate());
        assertThat(parts.abortRuleId()).isEqualTo("old uploads");
        assertThat(s3.createMultipartUpload(r -> r.bucket(bucket).key("other")).abortDate())
                .isNull();
        assertThat(s3.listParts(r -> r.bucket(bucket).key("u/before").uploadId(before.uploadId()))
                        .abortRuleId())
                .isEqualTo("old uploads");
    }
}
