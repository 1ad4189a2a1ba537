package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Objects and uploads that the Java client created, used through S3. */
@Backend.Only(Backend.CLUSTER)
final class JavaClientObjectsIT extends Conformance {
    @Test
    void aKeyOfAnotherClientHasAnEtagThatChangesWithIt(SharedCluster cluster) {
        try (OzoneClient client = cluster.ozone()) {
            client.bucket("s3v", bucket).put("key", ByteBuffer.wrap(new byte[] {1}), PutOptions.DEFAULT);
            String first = s3.headObject(r -> r.bucket(bucket).key("key")).eTag();

            assertThat(first).matches("\"[0-9a-f]{32}(-1)?\"");
            assertThat(s3.listObjectsV2(r -> r.bucket(bucket)).contents().get(0).eTag())
                    .isEqualTo(first);
            assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("key").ifMatch(first))
                            .response()
                            .eTag())
                    .isEqualTo(first);
            client.bucket("s3v", bucket).put("key", ByteBuffer.wrap(new byte[] {2}), PutOptions.DEFAULT);
            refuses(412, () -> s3.headObject(r -> r.bucket(bucket).key("key").ifMatch(first)));
        }
    }

    @Test
    void anIdWithoutRandomDigitsStillWorks(SharedCluster cluster) {
        try (OzoneClient client = cluster.ozone()) {
            String id = client.bucket("s3v", bucket)
                    .createUpload("key", UploadOptions.DEFAULT)
                    .id();
            assertThat(id).hasSize(17);
            complete("key", id, part("key", id, 1, "x"));
        }
        assertThat(get("key")).isEqualTo("x");
    }
}
