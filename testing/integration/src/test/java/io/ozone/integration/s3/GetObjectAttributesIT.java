package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectAttributesResponse;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.StorageClass;

final class GetObjectAttributesIT extends Conformance {
    private GetObjectAttributesResponse attributes(ObjectAttributes... wanted) {
        return s3.getObjectAttributes(r -> r.bucket(bucket).key("key").objectAttributes(wanted));
    }

    @Test
    void whatIsAskedForIsAnswered() {
        put("key", "hello");
        GetObjectAttributesResponse all = attributes(
                ObjectAttributes.E_TAG,
                ObjectAttributes.OBJECT_SIZE,
                ObjectAttributes.STORAGE_CLASS,
                ObjectAttributes.CHECKSUM,
                ObjectAttributes.OBJECT_PARTS);
        assertThat(all.eTag()).isEqualTo("5d41402abc4b2a76b9719d911017c592");
        assertThat(all.objectSize()).isEqualTo(5);
        assertThat(all.storageClass()).isEqualTo(StorageClass.STANDARD);
        assertThat(all.checksum().checksumCRC32()).isEqualTo(Checksums.CRC32.base64(bytes("hello")));
        assertThat(all.checksum().checksumType()).isEqualTo(ChecksumType.FULL_OBJECT);
        assertThat(all.objectParts()).isNull();
        assertThat(all.lastModified()).isNotNull();
        s3.putObject(r -> r.bucket(bucket).key("key").checksumAlgorithm("SHA256"), text("hello"));
        assertThat(attributes(ObjectAttributes.CHECKSUM).checksum().checksumSHA256())
                .isEqualTo(Checksums.SHA256.base64(bytes("hello")));
    }

    @Test
    void whatIsNotAskedForIsNotAnswered() {
        put("key", "hello");
        GetObjectAttributesResponse size = attributes(ObjectAttributes.OBJECT_SIZE);
        assertThat(size.objectSize()).isEqualTo(5);
        assertThat(size.eTag()).isNull();
        assertThat(size.checksum()).isNull();
        assertThat(size.storageClass()).isNull();
    }

    @Test
    void aChecksumThatIsNotThereIsNotAnswered() {
        String id =
                plain.createMultipartUpload(r -> r.bucket(bucket).key("key")).uploadId();
        String etag = plain.uploadPart(
                        r -> r.bucket(bucket).key("key").uploadId(id).partNumber(1), text("x"))
                .eTag();
        complete("key", id, CompletedPart.builder().partNumber(1).eTag(etag).build());
        assertThat(attributes(ObjectAttributes.OBJECT_SIZE).objectSize()).isEqualTo(1);
    }

    @Test
    void anAttributeIsOneOfFive() {
        put("key", "x");
        assertRefused(
                400,
                "InvalidArgument",
                raw.send("GET", "/" + bucket + "/key?attributes", "", "x-amz-object-attributes", "ETag,Colour"));
        assertThat(raw.send("GET", "/" + bucket + "/key?attributes", "").status())
                .isEqualTo(400);
        String target = "/" + bucket + "/key?attributes";
        String header = "x-amz-object-attributes";
        assertRefused(400, "InvalidArgument", raw.send("GET", target, ""));
        assertRefused(400, "InvalidArgument", raw.send("GET", target, "", header, "Etag"));
        assertRefused(400, "InvalidArgument", raw.send("GET", target + "&versionId=v", "", header, "ETag"));
        assertThat(raw.send("GET", target, "", header, "ETag, ObjectSize").body())
                .endsWith("</ETag><ObjectSize>1</ObjectSize></GetObjectAttributesResponse>");
    }

    @Test
    void whatIsNotThereIsNotFound() {
        refuses(404, "NoSuchKey", () -> attributes(ObjectAttributes.E_TAG));
    }

    @Test
    void aVersionHasItsOwn() {
        String versioned = newVersionedBucket();
        String first =
                s3.putObject(r -> r.bucket(versioned).key("key"), text("1")).versionId();
        s3.putObject(r -> r.bucket(versioned).key("key"), text("22"));
        GetObjectAttributesResponse old = s3.getObjectAttributes(
                r -> r.bucket(versioned).key("key").versionId(first).objectAttributes(ObjectAttributes.OBJECT_SIZE));
        assertThat(old.objectSize()).isEqualTo(1);
        assertThat(old.versionId()).isEqualTo(first);
    }
}
