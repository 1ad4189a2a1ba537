package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Checksums of multipart uploads. The parts are too large to send to both backends. */
@Backend.Only(Backend.CLUSTER)
final class MultipartChecksumsIT extends Conformance {
    private static final byte[] LARGE = bytes(1, MIN_PART);
    private static final byte[] SMALL = bytes("the end");

    /** What an upload with a checksum of this kind and type is made of. */
    private final class WithChecksum {
        private final Checksums kind;
        private final String id;

        WithChecksum(Checksums kind, String type) {
            this.kind = kind;
            this.id = plain.createMultipartUpload(r -> r.bucket(bucket)
                            .key("key")
                            .checksumAlgorithm(kind.algorithm())
                            .checksumType(type))
                    .uploadId();
        }

        CompletedPart part(int number, byte[] data) {
            return part(number, data, kind.base64(data));
        }

        /** @param claim what the list of parts says */
        CompletedPart part(int number, byte[] data, String claim) {
            String etag = plain.uploadPart(
                            r -> {
                                r.bucket(bucket).key("key").uploadId(id).partNumber(number);
                                String value = kind.base64(data);
                                switch (kind) {
                                    case CRC32:
                                        r.checksumCRC32(value);
                                        break;
                                    case CRC32C:
                                        r.checksumCRC32C(value);
                                        break;
                                    case CRC64NVME:
                                        r.checksumCRC64NVME(value);
                                        break;
                                    case SHA1:
                                        r.checksumSHA1(value);
                                        break;
                                    default:
                                        r.checksumSHA256(value);
                                }
                            },
                            RequestBody.fromBytes(data))
                    .eTag();
            return claimed(CompletedPart.builder().partNumber(number).eTag(etag), claim);
        }

        private CompletedPart claimed(CompletedPart.Builder part, String value) {
            switch (kind) {
                case CRC32:
                    return part.checksumCRC32(value).build();
                case CRC32C:
                    return part.checksumCRC32C(value).build();
                case CRC64NVME:
                    return part.checksumCRC64NVME(value).build();
                case SHA1:
                    return part.checksumSHA1(value).build();
                default:
                    return part.checksumSHA256(value).build();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"CRC32", "CRC32C", "SHA1", "SHA256"})
    void aCompositeChecksumIsThatOfThePartsChecksums(Checksums kind) {
        WithChecksum upload = new WithChecksum(kind, "COMPOSITE");
        CompletedPart first = upload.part(1, LARGE);
        complete("key", upload.id, first, upload.part(2, SMALL));
        String expected = kind.base64(joined(kind.of(LARGE), kind.of(SMALL))) + "-2";
        RawClient.Answer head = raw.send("HEAD", "/" + bucket + "/key", "", "x-amz-checksum-mode", "ENABLED");
        assertThat(head.header(kind.header())).isEqualTo(expected);
        assertThat(head.header("x-amz-checksum-type")).isEqualTo("COMPOSITE");
        RawClient.Answer part =
                raw.send("HEAD", "/" + bucket + "/key?partNumber=2", "", "x-amz-checksum-mode", "ENABLED");
        assertThat(part.header(kind.header())).isEqualTo(kind.base64(SMALL));
    }

    @ParameterizedTest
    @CsvSource({"CRC32", "CRC32C", "CRC64NVME"})
    void aChecksumOfTheWholeIsThatOfAllBytes(Checksums kind) {
        WithChecksum upload = new WithChecksum(kind, "FULL_OBJECT");
        CompletedPart first = upload.part(1, LARGE);
        CompletedPart second = upload.part(2, SMALL);
        String right = kind.base64(joined(LARGE, SMALL));
        String wrong = kind.base64(SMALL);
        String list = "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + first.eTag()
                + "</ETag></Part><Part><PartNumber>2</PartNumber><ETag>" + second.eTag()
                + "</ETag></Part></CompleteMultipartUpload>";
        String target = "/" + bucket + "/key?uploadId=" + upload.id;
        assertRefused(
                400,
                "BadDigest",
                raw.send("POST", target, list, kind.header(), wrong, "x-amz-checksum-type", "FULL_OBJECT"));
        RawClient.Answer done =
                raw.send("POST", target, list, kind.header(), right, "x-amz-checksum-type", "FULL_OBJECT");
        assertThat(done.status()).as(done.body()).isEqualTo(200);
        assertThat(done.body()).contains(right).contains("<ChecksumType>FULL_OBJECT</ChecksumType>");
        RawClient.Answer head = raw.send("HEAD", "/" + bucket + "/key", "", "x-amz-checksum-mode", "ENABLED");
        assertThat(head.header(kind.header())).isEqualTo(right);
        assertThat(head.header("x-amz-checksum-type")).isEqualTo("FULL_OBJECT");
    }

    @Test
    void theChecksumsOfTheListAreThoseOfTheParts() {
        WithChecksum upload = new WithChecksum(Checksums.SHA256, "COMPOSITE");
        CompletedPart wrong = upload.part(1, SMALL, Base64.getEncoder().encodeToString(new byte[32]));
        refuses(400, "InvalidPart", () -> complete("key", upload.id, wrong));
        refuses(400, "InvalidPart", () -> complete("key", upload.id, wrong.copy(part -> part.partNumber(2))));
        complete("key", upload.id, upload.part(1, SMALL));
    }

    @Test
    void aListSaysTheChecksumsThatTheObjectsIsMadeOf() {
        WithChecksum upload = new WithChecksum(Checksums.CRC32, "COMPOSITE");
        CompletedPart part = upload.part(1, SMALL);
        S3Exception error = refuses(
                400,
                "InvalidRequest",
                () -> complete(
                        "key", upload.id, part.toBuilder().checksumCRC32(null).build()));
        assertThat(error.awsErrorDetails().errorMessage())
                .isEqualTo(
                        "The upload was created using a crc32 checksum. The complete request must include the checksum"
                                + " for each part. It was missing for part 1 in the request.");
        complete("key", upload.id, part);
    }

    @Test
    void theTypeIsTheOneThatTheUploadWasBegunWith() {
        WithChecksum upload = new WithChecksum(Checksums.CRC32, "COMPOSITE");
        CompletedPart first = upload.part(1, SMALL);
        refuses(
                400,
                "InvalidRequest",
                () -> s3.completeMultipartUpload(r -> r.bucket(bucket)
                        .key("key")
                        .uploadId(upload.id)
                        .checksumType("FULL_OBJECT")
                        .multipartUpload(list -> list.parts(first))));
    }
}
