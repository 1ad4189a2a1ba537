package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CopyPartResult;
import software.amazon.awssdk.services.s3.model.GetObjectAttributesParts;
import software.amazon.awssdk.services.s3.model.GetObjectAttributesResponse;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.ObjectPart;

/** Multipart uploads that depend on OM, or whose parts are too large to send to both backends. */
@Backend.Only(Backend.CLUSTER)
final class ClusterUploadsIT extends Conformance {
    private static final byte[] LARGE = bytes(1, MIN_PART);
    private static final byte[] SMALL = bytes("the end");

    /** An id begins with its position in OM's log, which another writer can infer from an upload of its own. */
    @Test
    void anIdCannotBeDerivedFromAnother() {
        String first = begin("key");
        String second = begin("key");
        assertThat(List.of(first, second))
                .allMatch(id -> id.matches("u[0-9a-f]{48}"))
                .isSorted();
        refuses(404, "NoSuchUpload", () -> part("key", first.substring(0, 17), 1, "x"));
        refuses(404, "NoSuchUpload", () -> part("key", first.substring(0, 17) + second.substring(17), 1, "x"));
        complete("key", first, part("key", first, 1, "x"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyOntoItselfDoesNotUndoAPutThatWasAcknowledgedMeanwhile(boolean throughLink, SharedCluster cluster) {
        String from = throughLink ? newName() : bucket;
        if (throughLink) {
            cluster.ozone().linkBucket("s3v", bucket, "s3v", from);
        }
        put("copy", "old");
        String undisturbed = begin("copy");
        complete("copy", undisturbed, copyPart(from, undisturbed));
        String id = begin("copy");
        CompletedPart part = copyPart(from, id);

        put("copy", "new");

        refuses(409, "ConditionalRequestConflict", () -> complete("copy", id, part));
        assertThat(get("copy")).isEqualTo("new");
        if (throughLink) {
            s3.deleteBucket(r -> r.bucket(from));
        }
    }

    private CompletedPart copyPart(String from, String id) {
        CopyPartResult copied = s3.uploadPartCopy(r -> r.sourceBucket(from)
                        .sourceKey("copy")
                        .destinationBucket(bucket)
                        .destinationKey("copy")
                        .uploadId(id)
                        .partNumber(1))
                .copyPartResult();
        return CompletedPart.builder()
                .partNumber(1)
                .eTag(copied.eTag())
                .checksumCRC32(copied.checksumCRC32())
                .build();
    }

    @Test
    void theETagIsTheMd5OfTheMd5sWithTheirNumber() {
        String id = begin("key");
        CompleteMultipartUploadResponse done =
                complete("key", id, part("key", id, 1, LARGE), part("key", id, 2, SMALL));
        String expected = '"' + HexFormat.of().formatHex(md5(joined(md5(LARGE), md5(SMALL)))) + "-2\"";
        assertThat(done.eTag()).isEqualTo(expected);
        assertThat(done.bucket()).isEqualTo(bucket);
        assertThat(done.key()).isEqualTo("key");
        assertThat(done.location()).endsWith("key");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("key")).eTag()).isEqualTo(expected);
        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("key")).asByteArray())
                .isEqualTo(joined(LARGE, SMALL));
    }

    @Test
    void allPartsButTheLastAreLarge() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, bytes(1, MIN_PART - 1));
        CompletedPart second = part("key", id, 2, "end");
        refuses(400, "EntityTooSmall", () -> complete("key", id, first, second));
        complete("key", id, second);
        assertThat(get("key")).isEqualTo("end");
    }

    @Test
    void partsMayComeInAnyOrder() {
        String id = begin("key");
        CompletedPart second = part("key", id, 10_000, "end");
        CompletedPart first = part("key", id, 3, bytes(1, MIN_PART));
        complete("key", id, first, second);
        assertThat(s3.headObject(r -> r.bucket(bucket).key("key")).contentLength())
                .isEqualTo(MIN_PART + 3);
        GetObjectAttributesParts page = s3.getObjectAttributes(r -> r.bucket(bucket)
                        .key("key")
                        .objectAttributes(ObjectAttributes.OBJECT_PARTS)
                        .maxParts(1))
                .objectParts();
        assertThat(page.totalPartsCount()).isEqualTo(2);
        assertThat(page.maxParts()).isEqualTo(1);
        assertThat(page.nextPartNumberMarker()).isEqualTo(3);
        assertThat(page.parts()).extracting(ObjectPart::partNumber).containsExactly(3);
        GetObjectAttributesParts rest = s3.getObjectAttributes(r -> r.bucket(bucket)
                        .key("key")
                        .objectAttributes(ObjectAttributes.OBJECT_PARTS)
                        .partNumberMarker(3))
                .objectParts();
        assertThat(rest.isTruncated()).isFalse();
        assertThat(rest.parts()).extracting(ObjectPart::size).containsExactly(3L);
    }

    @Test
    void aPartIsGotByItsNumber() {
        byte[] first = bytes(1, MIN_PART);
        String id = begin("key");
        CompletedPart one = part("key", id, 1, first);
        CompletedPart two = part("key", id, 2, "the end");
        String etag = complete("key", id, one, two).eTag();
        ResponseBytes<GetObjectResponse> last =
                s3.getObjectAsBytes(r -> r.bucket(bucket).key("key").partNumber(2));
        assertThat(last.asUtf8String()).isEqualTo("the end");
        assertThat(last.response().partsCount()).isEqualTo(2);
        assertThat(last.response().eTag()).isEqualTo(etag);
        assertThat(last.response().sdkHttpResponse().statusCode()).isEqualTo(206);
        assertThat(last.response().contentRange())
                .isEqualTo("bytes " + MIN_PART + "-" + (MIN_PART + 6) + "/" + (MIN_PART + 7));
        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("key").partNumber(1))
                        .asByteArray())
                .isEqualTo(first);
        assertThat(s3.getObjectAsBytes(r ->
                                r.bucket(bucket).key("key").range("bytes=" + (MIN_PART - 2) + "-" + (MIN_PART + 2)))
                        .asByteArray())
                .isEqualTo(joined(new byte[] {first[MIN_PART - 2], first[MIN_PART - 1]}, bytes("the")));
        refuses(
                400,
                "InvalidPart",
                () -> s3.getObject(r -> r.bucket(bucket).key("key").partNumber(3)));
    }

    @Test
    void partsHaveSizesAndChecksumsAndComeInPages() {
        String id = s3.createMultipartUpload(
                        r -> r.bucket(bucket).key("key").checksumAlgorithm(ChecksumAlgorithm.SHA256))
                .uploadId();
        byte[] large = bytes(1, MIN_PART);
        CompletedPart[] parts = new CompletedPart[2];
        byte[][] data = {large, bytes("end")};
        for (int i = 0; i < parts.length; i++) {
            int number = i + 1;
            String checksum = Checksums.SHA256.base64(data[i]);
            String etag = s3.uploadPart(
                            r -> r.bucket(bucket)
                                    .key("key")
                                    .uploadId(id)
                                    .partNumber(number)
                                    .checksumSHA256(checksum),
                            RequestBody.fromBytes(data[i]))
                    .eTag();
            parts[i] = CompletedPart.builder()
                    .partNumber(number)
                    .eTag(etag)
                    .checksumSHA256(checksum)
                    .build();
        }
        complete("key", id, parts);

        GetObjectAttributesResponse all = s3.getObjectAttributes(r ->
                r.bucket(bucket).key("key").objectAttributes(ObjectAttributes.OBJECT_PARTS, ObjectAttributes.CHECKSUM));
        assertThat(all.checksum().checksumType()).isEqualTo(ChecksumType.COMPOSITE);
        assertThat(all.objectParts().totalPartsCount()).isEqualTo(2);
        assertThat(all.objectParts().parts())
                .extracting(ObjectPart::partNumber, ObjectPart::size, ObjectPart::checksumSHA256)
                .containsExactly(
                        tuple(1, (long) MIN_PART, parts[0].checksumSHA256()), tuple(2, 3L, parts[1].checksumSHA256()));

        GetObjectAttributesParts page = s3.getObjectAttributes(r -> r.bucket(bucket)
                        .key("key")
                        .objectAttributes(ObjectAttributes.OBJECT_PARTS)
                        .maxParts(1))
                .objectParts();
        assertThat(page.isTruncated()).isTrue();
        assertThat(page.nextPartNumberMarker()).isEqualTo(1);
        assertThat(s3.getObjectAttributes(r -> r.bucket(bucket)
                                .key("key")
                                .objectAttributes(ObjectAttributes.OBJECT_PARTS)
                                .partNumberMarker(1))
                        .objectParts()
                        .parts())
                .extracting(ObjectPart::partNumber)
                .containsExactly(2);
    }
}
