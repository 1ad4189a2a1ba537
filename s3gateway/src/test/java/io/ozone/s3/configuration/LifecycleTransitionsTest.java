package io.ozone.s3.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.version.ClusterVersion;
import io.ozone.s3.error.S3Exception;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.LifecycleRule;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifecycleTransitionsTest {
    /** Expands the short forms of the tests: T is a transition, N a noncurrent one, and E and X their expirations. */
    private static BucketConfiguration read(String content) {
        String rule = content.replaceAll("T\\((.*?)\\)", "<Transition>$1</Transition>")
                .replaceAll("N\\((.*?)\\)", "<NoncurrentVersionTransition>$1</NoncurrentVersionTransition>")
                .replaceAll("E\\((.*?)\\)", "<Expiration>$1</Expiration>")
                .replaceAll("X\\((.*?)\\)", "<NoncurrentVersionExpiration>$1</NoncurrentVersionExpiration>")
                .replace("Age=", "NoncurrentDays=")
                .replace("Newer=", "NewerNoncurrentVersions=")
                .replaceAll("\\bIA\\b", "StorageClass=STANDARD_IA")
                .replaceAll("(\\w+)=([\\w:-]*) ?", "<$1>$2</$1>");
        return StoredConfiguration.LIFECYCLE.read(
                StandardCharsets.UTF_8.encode("<LifecycleConfiguration><Rule><ID>x</ID><Status>Enabled</Status>" + rule
                        + "</Rule></LifecycleConfiguration>"));
    }

    @Test
    void daysAndVersionsReachOm() {
        LifecycleRule rule = read("Filter= T(Days=30 IA)E(Days=31)N(Age=40 Newer=2 IA)X(Age=41 Newer=5)")
                .getLifecycle()
                .getRules(0);

        assertThat(rule.getTransitionDays()).isEqualTo(30);
        assertThat(rule.getNoncurrentTransitionDays()).isEqualTo(40);
        assertThat(rule.getNewerNoncurrentBeforeTransition()).isEqualTo(2);
        assertThat(rule.getNewerNoncurrentVersions()).isEqualTo(5);
    }

    @Test
    void aTransitionAtADateIsAnActionOfItsOwn() {
        assertThat(read("Prefix= T(Date=2030-01-01T00:00:00Z IA)")
                        .getLifecycle()
                        .getRules(0)
                        .getTransitionDateMillis())
                .isEqualTo(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());
    }

    @Test
    void aTransitionWaitsForTheFinalizationOfAnUpgrade() {
        BucketConfiguration lifecycle = read("Filter= N(Age=30 IA)");

        ConfigurationVersions.require(lifecycle, () -> ClusterVersion.REWRITING);
        assertThatThrownBy(() -> ConfigurationVersions.require(lifecycle, () -> ClusterVersion.REWRITING - 1))
                .hasMessageContaining("A transition");
    }

    @ParameterizedTest
    @CsvSource({
        "Filter= T(Days=29 IA), InvalidArgument, equal to 30",
        "Filter= T(IA), InvalidArgument, equal to 30",
        "Filter= N(Age=29 IA), InvalidArgument, equal to 30",
        "Filter= T(Days=soon IA), MalformedXML, soon",
        "Filter= T(Date=2030-01-01T01:00:00Z IA), InvalidArgument, midnight",
        "Filter= T(Days=30 Date=2030-01-01 IA), MalformedXML, either",
        "Filter= T(Days=30), MalformedXML, StorageClass",
        "Filter= T(Days=30 StorageClass=STANDARD), MalformedXML, STANDARD_IA",
        "Filter= T(Days=30 IA)T(Days=90 StorageClass=GLACIER), NotImplemented, use STANDARD_IA",
        "Filter= N(Age=30 StorageClass=ONEZONE_IA), NotImplemented, use STANDARD_IA",
        "Filter= T(Days=30 IA)T(Days=60 IA), InvalidRequest, must be different",
        "Filter= T(Days=30 IA)E(Date=2030-01-01), InvalidRequest, mixed",
        "Filter= T(Date=2030-01-01 IA)E(Days=90), InvalidRequest, mixed",
        "Filter= T(Days=30 IA)E(Days=30), InvalidArgument, must be greater",
        "Filter= T(Date=2030-01-01 IA)E(Date=2030-01-01), InvalidArgument, must be greater",
        "Filter= N(Age=30 IA)X(Age=30), InvalidArgument, must be greater",
        "Filter= N(Age=30 Newer=101 IA), InvalidArgument, 1 to 100",
        "Prefix= N(Age=30 Newer=1 IA), InvalidRequest, with a Filter"
    })
    void whatAwsRefusesIsRefused(String rule, String error, String message) {
        assertThatThrownBy(() -> read(rule))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        S3Exception.class, e -> assertThat(e.code()).isEqualTo(error));
    }
}
