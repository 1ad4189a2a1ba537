package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.wire.BlockId;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.CopyObjectResult;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** CopyObject shares blocks exactly when the copy would be stored like its source. */
@Backend.Only(Backend.CLUSTER)
final class SharedCopiesIT extends Conformance {
    private OzoneClient ozone;

    @BeforeEach
    void open(SharedCluster shared) {
        ozone = shared.ozone();
    }

    @AfterEach
    void close() {
        ozone.close();
    }

    @Test
    void aRenameByCopyAndDeletionMovesNoData() {
        PutObjectResponse source = s3.putObject(
                r -> r.bucket(bucket)
                        .key("old")
                        .checksumAlgorithm(ChecksumAlgorithm.SHA256)
                        .metadata(Map.of("a", "b")),
                RequestBody.fromString("content"));
        BlockId block = block("old");

        CopyObjectResult copy = copy("old", "new", r -> {});
        s3.deleteObject(r -> r.bucket(bucket).key("old"));

        assertThat(block("new")).isEqualTo(block);
        assertThat(copy.eTag()).isEqualTo(source.eTag());
        assertThat(copy.checksumSHA256()).isEqualTo(source.checksumSHA256());
        var read = s3.getObjectAsBytes(r -> r.bucket(bucket).key("new").checksumMode(ChecksumMode.ENABLED));
        assertThat(read.asUtf8String()).isEqualTo("content");
        assertThat(read.response().checksumSHA256()).isEqualTo(source.checksumSHA256());
        assertThat(read.response().metadata()).containsEntry("a", "b");
    }

    @Test
    void aCopyThatIsStoredInAnotherWayHasItsOwnBlocks() {
        put("plain", "content");
        ozone.as(SharedGateway.OWNER.accessKeyId())
                .bucket("s3v", bucket)
                .put("native", ByteString.copyFromUtf8("content"), PutOptions.DEFAULT);

        copy("plain", "checksum", r -> r.checksumAlgorithm(ChecksumAlgorithm.SHA1));
        copy("plain", "encrypted", r -> r.serverSideEncryption(ServerSideEncryption.AES256));
        copy("encrypted", "decrypted", r -> {});
        copy("encrypted", "again", r -> r.serverSideEncryption(ServerSideEncryption.AES256));
        assertThat(copy("native", "md5", r -> {}).eTag()).isEqualTo(etag("content"));

        List<String> keys = List.of("plain", "native", "checksum", "encrypted", "decrypted", "again", "md5");
        assertThat(keys).extracting(this::block).doesNotHaveDuplicates();
        assertThat(keys).extracting(this::get).containsOnly("content");
    }

    @Test
    void aBucketsDefaultEncryptionIsShared() {
        s3.putBucketEncryption(r -> r.bucket(bucket)
                .serverSideEncryptionConfiguration(all -> all.rules(rule ->
                        rule.applyServerSideEncryptionByDefault(by -> by.sseAlgorithm(ServerSideEncryption.AES256)))));
        put("old", "content");

        copy("old", "new", r -> {});

        assertThat(block("new")).isEqualTo(block("old"));
        assertThat(get("new")).isEqualTo("content");
    }

    @Test
    void aSharedMultipartUploadKeepsItsPartsAndItsEncryption() {
        String upload = s3.createMultipartUpload(
                        r -> r.bucket(bucket).key("old").serverSideEncryption(ServerSideEncryption.AES256))
                .uploadId();
        String etag = s3.uploadPart(
                        r -> r.bucket(bucket).key("old").uploadId(upload).partNumber(1),
                        RequestBody.fromString("content"))
                .eTag();
        complete("old", upload, CompletedPart.builder().partNumber(1).eTag(etag).build());
        OzoneBucket keys =
                ozone.as(SharedGateway.OWNER.accessKeyId()).asGateway().bucket("s3v", bucket);
        KeyInfo source = keys.head("old");

        keys.share(source, "new", PutOptions.DEFAULT.withEtag(source.etag()).withEncryption(source.encryption()));

        assertThat(keys.head("new").parts()).hasSize(1).isEqualTo(source.parts());
        assertThat(get("new")).isEqualTo("content");
    }

    private CopyObjectResult copy(String from, String to, Consumer<CopyObjectRequest.Builder> more) {
        return s3.copyObject(r -> more.accept(r.sourceBucket(bucket)
                        .sourceKey(from)
                        .destinationBucket(bucket)
                        .destinationKey(to)))
                .copyObjectResult();
    }

    private BlockId block(String key) {
        return ozone.as(SharedGateway.OWNER.accessKeyId())
                .bucket("s3v", bucket)
                .lookup(key)
                .locations()
                .get(0)
                .getBlock()
                .getId();
    }
}
