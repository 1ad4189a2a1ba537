package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;

@Tag("smoke")
final class CompleteMultipartUploadIT extends Conformance {
    private CompleteMultipartUploadResponse completeWith(
            String id, Consumer<CompleteMultipartUploadRequest.Builder> more, CompletedPart... parts) {
        return s3.completeMultipartUpload(r -> {
            r.bucket(bucket).key("key").uploadId(id).multipartUpload(list -> list.parts(parts));
            more.accept(r);
        });
    }

    private static CompletedPart numbered(int number, CompletedPart part) {
        return part.toBuilder().partNumber(number).build();
    }

    @Test
    void onlyThePartsOfTheListCount() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        part("key", id, 2, "second");
        complete("key", id, first);
        assertThat(get("key")).isEqualTo("first");
        refuses(
                404,
                "NoSuchUpload",
                () -> s3.listParts(r -> r.bucket(bucket).key("key").uploadId(id)));
    }

    @Test
    void aListNamesPartsThatAreThere() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        refuses(400, "InvalidPart", () -> complete("key", id, numbered(2, first)));
        refuses(
                400,
                "InvalidPart",
                () -> complete("key", id, first.toBuilder().eTag(etag("other")).build()));
        CompletedPart replaced = part("key", id, 1, "again");
        refuses(400, "InvalidPart", () -> complete("key", id, first));
        complete("key", id, replaced);
        assertThat(get("key")).isEqualTo("again");
    }

    @Test
    void aListIsInOrder() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        CompletedPart second = part("key", id, 2, "second");
        refuses(400, "InvalidPartOrder", () -> complete("key", id, second, first));
        refuses(400, "InvalidPartOrder", () -> complete("key", id, first, first));
        refuses(400, "MalformedXML", () -> complete("key", id));
        assertThat(keys()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "no xml",
                "<CompleteMultipartUpload></CompleteMultipartUpload>",
                "<CompleteMultipartUpload><Part><ETag>x</ETag></Part></CompleteMultipartUpload>"
            })
    void aListHasPartsWithNumbers(String body) {
        String id = begin("key");
        part("key", id, 1, "x");
        RawClient.Answer answer = raw.send("POST", "/" + bucket + "/key?uploadId=" + id, body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(400);
        assertThat(answer.code()).isIn("MalformedXML", "InvalidRequest");
    }

    @Test
    void etagsMayComeWithoutQuotes() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        complete(
                "key",
                id,
                first.toBuilder().eTag(first.eTag().replace("\"", "")).build());
        assertThat(get("key")).isEqualTo("first");
    }

    @Test
    void whatIsNotBegunIsNotCompleted() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        refuses(404, "NoSuchUpload", () -> complete("key", "no-such-id", first));
        refuses(404, "NoSuchUpload", () -> complete("other", id, first));
        s3.abortMultipartUpload(r -> r.bucket(bucket).key("key").uploadId(id));
        refuses(404, "NoSuchUpload", () -> complete("key", id, first));
    }

    @Test
    void whoDidNotHearTheAnswerMayAskAgain() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        String etag = complete("key", id, first).eTag();
        assertThat(complete("key", id, first).eTag()).isEqualTo(etag);
        assertThat(get("key")).isEqualTo("first");
        String summed = s3.createMultipartUpload(
                        r -> r.bucket(bucket).key("key").checksumAlgorithm("CRC32"))
                .uploadId();
        CompletedPart part = part("key", summed, 1, "second");
        String checksum = complete("key", summed, part).checksumCRC32();
        assertThat(complete("key", summed, part).checksumCRC32()).isNotNull().isEqualTo(checksum);
        put("key", "replaced");
        refuses(404, "NoSuchUpload", () -> complete("key", summed, part));
        assertThat(get("key")).isEqualTo("replaced");
    }

    @Test
    void conditionsAreDecidedWhenItIsComplete() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        refuses(404, "NoSuchKey", () -> completeWith(id, r -> r.ifMatch(etag("x")), first));
        refuses(404, "NoSuchKey", () -> completeWith(id, r -> r.ifMatch("*"), first));
        String etag = put("key", "meanwhile").eTag();
        refuses(412, "PreconditionFailed", () -> completeWith(id, r -> r.ifNoneMatch("*"), first));
        refuses(412, "PreconditionFailed", () -> completeWith(id, r -> r.ifMatch(etag("x")), first));
        assertThat(get("key")).isEqualTo("meanwhile");
        refuses(
                412,
                "PreconditionFailed",
                () -> completeWith(id, r -> r.ifMatch("*").ifNoneMatch(etag), first));
        completeWith(id, r -> r.ifMatch(etag).ifNoneMatch(etag("x")), first);
        assertThat(get("key")).isEqualTo("first");
        String next = begin("new");
        completeWith(next, r -> r.key("new").ifNoneMatch("*"), part("new", next, 1, "x"));
    }

    @Test
    void theSizeIsChecked() {
        String id = begin("key");
        CompletedPart first = part("key", id, 1, "first");
        refuses(400, "InvalidRequest", () -> completeWith(id, r -> r.mpuObjectSize(6L), first));
        completeWith(id, r -> r.mpuObjectSize(5L), first);
    }

    @Test
    void anUploadMakesAVersion() {
        String versioned = newVersionedBucket();
        String id =
                s3.createMultipartUpload(r -> r.bucket(versioned).key("key")).uploadId();
        String etag = s3.uploadPart(
                        r -> r.bucket(versioned).key("key").uploadId(id).partNumber(1), text("x"))
                .eTag();
        String version = s3.completeMultipartUpload(r -> r.bucket(versioned)
                        .key("key")
                        .uploadId(id)
                        .multipartUpload(list -> list.parts(p -> p.partNumber(1).eTag(etag))))
                .versionId();
        assertThat(s3.headObject(r -> r.bucket(versioned).key("key")).versionId())
                .isEqualTo(version)
                .isNotEmpty();
    }

    @Test
    void aPartMayBeEmptyWhenItIsTheLast() {
        String id = begin("key");
        complete("key", id, part("key", id, 1, new byte[0]));
        assertThat(get("key")).isEmpty();
    }
}
