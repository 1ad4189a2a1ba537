package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.MFADelete;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

@Tag("smoke")
final class BucketVersioningIT extends Conformance {
    private void versioning(String status) {
        s3.putBucketVersioning(r -> r.bucket(bucket).versioningConfiguration(v -> v.status(status)));
    }

    private String get(String key, String version) {
        return s3.getObjectAsBytes(r -> r.bucket(bucket).key(key).versionId(version))
                .asUtf8String();
    }

    @Test
    void aBucketKeepsNoVersionsUntilItIsToldTo() {
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).status()).isNull();
        versioning("Enabled");
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).status()).isEqualTo(BucketVersioningStatus.ENABLED);
        versioning("Suspended");
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).status()).isEqualTo(BucketVersioningStatus.SUSPENDED);
        versioning("Enabled");
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).status()).isEqualTo(BucketVersioningStatus.ENABLED);
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).mfaDelete()).isNull();
        bucket = newBucket();
        versioning("Suspended");
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).status()).isEqualTo(BucketVersioningStatus.SUSPENDED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no xml",
                "<VersioningConfiguration><Status>Disabled</Status></VersioningConfiguration>",
                "<VersioningConfiguration><Status>enabled</Status></VersioningConfiguration>"
            })
    void theStatusIsEnabledOrSuspended(String body) {
        assertRefused(400, "MalformedXML", raw.send("PUT", "/" + bucket + "?versioning", body));
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).status()).isNull();
    }

    @Test
    void aStatusIsNeeded() {
        assertRefused(
                400,
                "IllegalVersioningConfigurationException",
                raw.send("PUT", "/" + bucket + "?versioning", "<VersioningConfiguration/>"));
    }

    @Test
    void everyWriteMakesAVersion() {
        versioning("Enabled");
        String first = put("key", "first").versionId();
        String second = put("key", "second").versionId();
        assertThat(first).isNotEmpty().isNotEqualTo(second);
        assertThat(get("key")).isEqualTo("second");
        assertThat(get("key", first)).isEqualTo("first");
        assertThat(get("key", second)).isEqualTo("second");
        assertThat(keys()).containsExactly("key");
        assertThat(List.of(first, second)).doesNotContain("null");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("key")).versionId()).isEqualTo(second);
        assertThat(s3.getObjectAsBytes(r ->
                                r.bucket(bucket).key("key").versionId(first).range("bytes=1-2"))
                        .asUtf8String())
                .isEqualTo("ir");
    }

    @Test
    void whatWasThereBeforeIsTheVersionNull() {
        put("key", "before");
        versioning("Enabled");
        String after = put("key", "after").versionId();
        assertThat(get("key", "null")).isEqualTo("before");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("key").versionId("null"))
                        .versionId())
                .isEqualTo("null");
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions())
                .extracting(ObjectVersion::versionId, ObjectVersion::isLatest)
                .containsExactly(tuple(after, true), tuple("null", false));
        delete("key", after);
        assertThat(get("key")).isEqualTo("before");
        delete("key", "null");
        refuses(404, "NoSuchKey", () -> get("key"));
        assertThat(lines()).isEmpty();
        assertThat(delete("key", after).versionId()).isEqualTo(after);
    }

    @Test
    void aSuspendedDeletionPutsAMarkerInThePlaceOfTheVersionNull() {
        versioning("Enabled");
        String kept = put("key", "kept").versionId();
        versioning("Suspended");
        put("key", "null");
        DeleteObjectResponse deleted = s3.deleteObject(r -> r.bucket(bucket).key("key"));
        assertThat(deleted.deleteMarker()).isTrue();
        assertThat(deleted.versionId()).isEqualTo("null");
        refuses(404, "NoSuchKey", () -> get("key"));
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions())
                .extracting(ObjectVersion::versionId)
                .containsExactly(kept);
        put("key", "again");
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).deleteMarkers()).isEmpty();
        s3.deleteObject(r -> r.bucket(bucket).key("key").versionId("null"));
        assertThat(get("key")).isEqualTo("kept");
    }

    @Test
    void behindADeletedMarkerTheObjectIsThereAgain() {
        versioning("Enabled");
        put("key", "x");
        String first = s3.deleteObject(r -> r.bucket(bucket).key("key")).versionId();
        String second = s3.deleteObject(r -> r.bucket(bucket).key("key")).versionId();
        assertThat(first).isNotEqualTo(second);
        s3.deleteObject(r -> r.bucket(bucket).key("key").versionId(second));
        refuses(404, "NoSuchKey", () -> get("key"));
        assertThat(keys()).isEmpty();
        s3.deleteObject(r -> r.bucket(bucket).key("key").versionId(first));
        assertThat(get("key")).isEqualTo("x");
    }

    @Test
    void behindTheNewestTheOneBeforeItIsTheNewest() {
        versioning("Enabled");
        String first = put("key", "first").versionId();
        String second = put("key", "second").versionId();
        String third = put("key", "third").versionId();
        s3.deleteObject(r -> r.bucket(bucket).key("key").versionId(second));
        assertThat(get("key")).isEqualTo("third");
        s3.deleteObject(r -> r.bucket(bucket).key("key").versionId(third));
        assertThat(get("key")).isEqualTo("first");
        s3.deleteObject(r -> r.bucket(bucket).key("key").versionId(first));
        refuses(404, "NoSuchKey", () -> get("key"));
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions()).isEmpty();
    }

    @Test
    void copiesAndUploadsMakeVersions() {
        versioning("Enabled");
        put("key", "first");
        put("other", "copied");
        String copy = s3.copyObject(r -> r.sourceBucket(bucket)
                        .sourceKey("other")
                        .destinationBucket(bucket)
                        .destinationKey("key"))
                .versionId();
        String id = begin("key");
        String upload = complete("key", id, part("key", id, 1, "uploaded")).versionId();
        assertThat(get("key", copy)).isEqualTo("copied");
        assertThat(get("key", upload)).isEqualTo("uploaded");
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket).prefix("key")).versions())
                .hasSize(3);
    }

    private DeleteObjectResponse delete(String key, String version) {
        return s3.deleteObject(r -> r.bucket(bucket).key(key).versionId(version));
    }

    @Test
    void whatCanNotBeSetIsRefused() {
        refuses(
                501,
                "NotImplemented",
                () -> s3.putBucketVersioning(r -> r.bucket(bucket)
                        .versioningConfiguration(versioning -> versioning
                                .status(BucketVersioningStatus.ENABLED)
                                .mfaDelete(MFADelete.ENABLED))));
        refuses(
                400,
                "MalformedXML",
                () -> s3.putBucketVersioning(
                        r -> r.bucket(bucket).versioningConfiguration(versioning -> versioning.status("enabled"))));
        refuses(
                400,
                "IllegalVersioningConfigurationException",
                () -> s3.putBucketVersioning(
                        r -> r.bucket(bucket).versioningConfiguration(versioning -> versioning.mfaDelete("Disabled"))));
        refuses(
                501,
                "NotImplemented",
                () -> s3.putBucketVersioning(r -> r.bucket(bucket)
                        .mfa("serial 123456")
                        .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED))));
        assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).status()).isNull();
    }

    @Test
    void aBucketThatNeverKeptVersionsTellsOfNone() {
        assertThat(put("key", "one").versionId()).isNull();
        assertThat(put("key", "two").versionId()).isNull();
        HeadObjectResponse head = s3.headObject(r -> r.bucket(bucket).key("key"));
        assertThat(head.versionId()).isNull();
        assertThat(get("key", "null")).isEqualTo("two");
        ListObjectVersionsResponse list = s3.listObjectVersions(r -> r.bucket(bucket));
        assertThat(list.versions()).singleElement().satisfies(version -> {
            assertThat(version.versionId()).isEqualTo("null");
            assertThat(version.isLatest()).isTrue();
        });
        DeleteObjectResponse deletion = delete("key", null);
        assertThat(deletion.versionId()).isNull();
        assertThat(deletion.deleteMarker()).isNull();
        S3Exception absent = refuses(
                404,
                "NoSuchKey",
                () -> s3.getObjectAsBytes(r -> r.bucket(bucket).key("key")));
        assertThat(header(absent, "x-amz-delete-marker")).isEmpty();
        assertThat(header(absent, "x-amz-version-id")).isEmpty();
        put("key", "three");
        assertThat(delete("key", "null").versionId()).isNull();
        assertThat(delete("key", "v0000000000000001").versionId()).isNull();
        refuses(404, "NoSuchVersion", () -> get("key", "null"));
    }

    @Test
    void whatIsNotAVersionIsSaid() {
        versioning("Enabled");
        String version = put("key", "data").versionId();
        S3Exception absent = refuses(404, "NoSuchVersion", () -> get("key", "null"));
        assertThat(header(absent, "x-amz-delete-marker")).isEmpty();
        refuses(404, "NoSuchVersion", () -> get("other", version));
        refuses(404, "NoSuchVersion", () -> get("key", "v7fffffffffffffff"));
        refuses(400, "InvalidArgument", () -> get("key", "odd"));
        refuses(400, "InvalidArgument", () -> get("key", ""));
        refuses(400, "InvalidArgument", () -> delete("key", "odd"));
        refuses(400, "InvalidArgument", () -> delete("key", ""));
        assertThat(get("key", version)).isEqualTo("data");
    }

    @Test
    void aSuspendedBucketOverwritesTheNullVersion() {
        put("key", "before");
        versioning("Enabled");
        String kept = put("key", "kept").versionId();
        versioning("Suspended");
        assertThat(put("key", "one").versionId()).isNull();
        assertThat(put("key", "two").versionId()).isNull();
        assertThat(lines()).containsExactly("key null latest", "key " + kept);
        assertThat(get("key", "null")).isEqualTo(get("key")).isEqualTo("two");
        DeleteObjectResponse deletion = delete("key", null);
        assertThat(deletion.versionId()).isEqualTo("null");
        assertThat(deletion.deleteMarker()).isTrue();
        assertThat(lines()).containsExactly("key null marker latest", "key " + kept);
        put("key", "three");
        assertThat(lines()).containsExactly("key null latest", "key " + kept);
        assertThat(get("key", kept)).isEqualTo("kept");
    }

    private List<String> lines() {
        ListObjectVersionsResponse list = s3.listObjectVersions(r -> r.bucket(bucket));
        return Stream.concat(
                        list.deleteMarkers().stream().map(BucketVersioningIT::line),
                        list.versions().stream().map(BucketVersioningIT::line))
                .toList();
    }

    private static String line(ObjectVersion version) {
        return version.key() + " " + version.versionId() + (version.isLatest() ? " latest" : "");
    }

    private static String line(DeleteMarkerEntry marker) {
        return marker.key() + " " + marker.versionId() + " marker" + (marker.isLatest() ? " latest" : "");
    }

    @Test
    void manyAreDeletedAtOnce() {
        put("a", "before");
        versioning("Enabled");
        String first = put("a", "first").versionId();
        String marker = delete("b", null).versionId();
        DeleteObjectsResponse answer = s3.deleteObjects(r -> r.bucket(bucket)
                .delete(delete -> delete.objects(
                        ObjectIdentifier.builder().key("a").versionId("null").build(),
                        ObjectIdentifier.builder().key("b").versionId(marker).build(),
                        ObjectIdentifier.builder().key("a").versionId("odd").build(),
                        ObjectIdentifier.builder()
                                .key("a")
                                .versionId("v7fffffffffffffff")
                                .build(),
                        ObjectIdentifier.builder().key("c").build())));
        assertThat(answer.deleted()).hasSize(4);
        DeletedObject removed = found(answer, "a", "null");
        assertThat(removed.deleteMarker()).isNull();
        DeletedObject removedMarker = found(answer, "b", marker);
        assertThat(removedMarker.deleteMarker()).isTrue();
        assertThat(removedMarker.deleteMarkerVersionId()).isEqualTo(marker);
        DeletedObject put = found(answer, "c", null);
        assertThat(put.deleteMarker()).isTrue();
        assertThat(answer.errors()).singleElement().satisfies(error -> {
            assertThat(error.key()).isEqualTo("a");
            assertThat(error.versionId()).isEqualTo("odd");
            assertThat(error.code()).isEqualTo("InvalidArgument");
        });
        assertThat(lines())
                .containsExactly("c " + put.deleteMarkerVersionId() + " marker latest", "a " + first + " latest");
    }

    private static DeletedObject found(DeleteObjectsResponse answer, String key, String versionId) {
        return answer.deleted().stream()
                .filter(one -> one.key().equals(key) && Objects.equals(one.versionId(), versionId))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void versionsAreDeletedUnderConditions() {
        versioning("Enabled");
        PutObjectResponse first = s3.putObject(r -> r.bucket(bucket).key("key"), text("first"));
        put("key", "second");
        refuses(
                412,
                "PreconditionFailed",
                () -> s3.deleteObject(r ->
                        r.bucket(bucket).key("key").versionId(first.versionId()).ifMatch("\"0\"")));
        s3.deleteObject(
                r -> r.bucket(bucket).key("key").versionId(first.versionId()).ifMatch(first.eTag()));
        refuses(404, "NoSuchVersion", () -> get("key", first.versionId()));
        s3.deleteObject(
                r -> r.bucket(bucket).key("key").versionId(first.versionId()).ifMatch("\"0\""));
        assertThat(lines()).hasSize(1);
    }

    @Test
    void conditionsOfADeletionLookAtTheNewestVersionAlsoAtADeleteMarker() {
        versioning("Enabled");
        s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatch("*"));
        s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatch("\"0\""));
        s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatchSize(0L));
        assertThat(lines()).isEmpty();

        String tag =
                s3.putObject(r -> r.bucket(bucket).key("key"), text("data")).eTag();
        assertThat(s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatch(tag).ifMatchSize(4L))
                        .deleteMarker())
                .isTrue();
        for (String match : List.of(tag, "\"0\"")) {
            refuses(
                    412,
                    "PreconditionFailed",
                    () -> s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatch(match)));
        }
        refuses(
                412,
                "PreconditionFailed",
                () -> s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatchSize(0L)));
        refuses(
                412,
                "PreconditionFailed",
                () -> s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatchLastModifiedTime(Instant.EPOCH)));
        s3.deleteObject(r -> r.bucket(bucket).key("key").ifMatch("*"));
        assertThat(lines()).hasSize(2);
    }

    @Test
    void pagesGoOnWhereTheLastOneEnded() {
        versioning("Enabled");
        List<String> all = new ArrayList<>();
        for (String key : List.of("a", "a-b", "a/1", "a/2", "b")) {
            List<String> ofKey = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                ofKey.add(0, key + " " + put(key, "x" + i).versionId());
            }
            ofKey.set(0, ofKey.get(0) + " latest");
            all.addAll(ofKey);
        }
        for (int size = 1; size <= all.size() + 1; size++) {
            int most = size;
            List<String> seen = new ArrayList<>();
            ListObjectVersionsRequest request = ListObjectVersionsRequest.builder()
                    .bucket(bucket)
                    .maxKeys(most)
                    .build();
            ListObjectVersionsResponse page;
            do {
                page = s3.listObjectVersions(request);
                page.versions().forEach(version -> seen.add(line(version)));
                assertThat(page.versions()).hasSizeLessThanOrEqualTo(most);
                request = request.toBuilder()
                        .keyMarker(page.nextKeyMarker())
                        .versionIdMarker(page.nextVersionIdMarker())
                        .build();
            } while (page.isTruncated());
            assertThat(seen).as("pages of %d", size).isEqualTo(all);
        }
        ListObjectVersionsResponse rolled =
                s3.listObjectVersions(r -> r.bucket(bucket).delimiter("/"));
        assertThat(rolled.versions()).hasSize(9);
        assertThat(rolled.commonPrefixes())
                .singleElement()
                .satisfies(prefix -> assertThat(prefix.prefix()).isEqualTo("a/"));
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket).prefix("a/")).versions())
                .hasSize(6);
    }

    @Test
    void aLargeObjectIsAVersion() {
        versioning("Enabled");
        byte[] large = new byte[STREAMED];
        String version = s3.putObject(r -> r.bucket(bucket).key("key"), RequestBody.fromBytes(large))
                .versionId();
        put("key", "small");
        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("key").versionId(version))
                        .asByteArray())
                .isEqualTo(large);
    }
}
