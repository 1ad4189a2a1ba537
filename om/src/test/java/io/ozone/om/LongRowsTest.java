package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.KeyValue;
import io.ozone.wire.om.BucketList;
import io.ozone.wire.om.ListBucketsQuery;
import io.ozone.wire.om.OmQuery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LongRowsTest extends OneOmTest {
    private static final int ROWS = 400;

    @Test
    void aPageOfLongRowsEndsEarlyAndTheNextOneHasTheRest() {
        KeyValue metadata = KeyValue.newBuilder()
                .setKey("name")
                .setValue("x".repeat(15_000))
                .build();
        for (int i = 0; i < ROWS; i++) {
            client.submit(Commands.of(Commands.bucket(V, "long" + i).addMetadata(metadata)).toBuilder());
        }

        BucketList first = buckets("");
        BucketList second =
                buckets(first.getBuckets(first.getBucketsCount() - 1).getName());

        assertThat(first.getSerializedSize()).isBetween(4_000_000, 4_300_000);
        assertThat(first.getTruncated()).isTrue();
        assertThat(second.getTruncated()).isFalse();
        assertThat(first.getBucketsCount() + second.getBucketsCount()).isEqualTo(ROWS);
    }

    private BucketList buckets(String after) {
        return client.query(OmQuery.newBuilder()
                        .setListBuckets(ListBucketsQuery.newBuilder()
                                .setVolume(V)
                                .setPrefix("long")
                                .setStartAfter(after)))
                .getBuckets();
    }
}
