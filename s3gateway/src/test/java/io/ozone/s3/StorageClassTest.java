package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.erasure.Schemes;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.StorageClass;

@Tag("slow")
final class StorageClassTest {
    @Test
    void infrequentAccessHasTheCodeOfTheSettingAlsoInACopyOfAnotherCode() {
        try (TestGateway gateway = new TestGateway(Map.of(InfrequentAccess.CODE.name(), "rs-2-1"))) {
            gateway.s3.createBucket(request -> request.bucket("cold"));
            gateway.s3.putObject(
                    request -> request.bucket("cold")
                            .key("key")
                            .storageClass(StorageClass.STANDARD_IA)
                            .metadata(Map.of("storage-config", "rs-6-3")),
                    RequestBody.fromString("text"));
            assertThat(gateway.store.head("cold", "key").replication()).isEqualTo(Schemes.parse("rs-6-3"));

            gateway.s3.copyObject(request -> request.sourceBucket("cold")
                    .sourceKey("key")
                    .destinationBucket("cold")
                    .destinationKey("key")
                    .storageClass(StorageClass.STANDARD_IA));

            assertThat(gateway.store.head("cold", "key").replication()).isEqualTo(Schemes.parse("rs-2-1"));
            assertThat(gateway.s3
                            .getObjectAsBytes(request -> request.bucket("cold").key("key"))
                            .asUtf8String())
                    .isEqualTo("text");
        }
    }
}
