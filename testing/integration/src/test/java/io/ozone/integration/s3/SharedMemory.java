package io.ozone.integration.s3;

import io.ozone.common.time.Clock;
import io.ozone.s3.MemoryGateway;
import io.ozone.s3.MemoryObjectStore;
import io.ozone.s3.S3Gateway;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** A gateway over the store in memory, with the same users as {@link SharedCluster}. */
final class SharedMemory extends SharedGateway {
    private final S3Gateway gateway;

    private SharedMemory(S3Gateway gateway) {
        super(URI.create("http://" + gateway.address()));
        this.gateway = gateway;
    }

    static SharedMemory start() {
        MemoryObjectStore store = new MemoryObjectStore(Clock.SYSTEM);
        for (AwsBasicCredentials user : List.of(OWNER, OTHER)) {
            store.addSecret(user.accessKeyId(), user.secretAccessKey(), user.accessKeyId());
        }
        return new SharedMemory(MemoryGateway.start(store));
    }

    @Override
    public void close() {
        super.close();
        gateway.close();
    }
}
