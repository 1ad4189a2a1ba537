package io.ozone.om;

import static io.ozone.om.OmCaller.looking;
import static io.ozone.om.OmCaller.opening;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.GetBucketAccessQuery;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A call with a bucket's id reaches only that bucket. */
class BucketIdsTest extends OneOmTest {
    private static final String LINK = "link1";

    private long idOf(String bucket) {
        return client.query(OmQuery.newBuilder()
                        .setGetBucketAccess(
                                GetBucketAccessQuery.newBuilder().setVolume(V).setBucket(bucket)))
                .getBucketAccess()
                .getBucketId();
    }

    private static OmCommand.Builder deletion(String bucket) {
        return OmCommand.newBuilder()
                .setDeleteBucket(DeleteBucketCommand.newBuilder().setVolume(V).setBucket(bucket));
    }

    private static List<OmQuery.Builder> queries(String bucket) {
        return List.of(
                OmQuery.newBuilder().setLookupKey(looking(V, bucket, "key")),
                OmQuery.newBuilder()
                        .setListKeys(ListKeysQuery.newBuilder().setVolume(V).setBucket(bucket)),
                OmQuery.newBuilder()
                        .setInfoBucket(InfoBucketQuery.newBuilder().setVolume(V).setBucket(bucket)));
    }

    @Test
    void callsForADeletedBucketDoNotReachItsSuccessorByNameOrByLink() {

        client.submit(OmCommand.newBuilder()
                .setCreateBucket(CreateBucketCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(LINK)
                        .setSource(BucketName.newBuilder().setVolume(V).setBucket(B))));
        long earlier = idOf(B);
        client.submit(deletion(B).setBucketId(earlier));
        client.submit(OmCommand.newBuilder()
                .setCreateBucket(CreateBucketCommand.newBuilder().setVolume(V).setBucket(B)));
        client.put(V, B, "key", 0);
        for (String name : List.of(B, LINK)) {
            OmCommand.Builder write = OmCommand.newBuilder().setCreateKey(opening(V, name, "other"));
            assertThat(client.refused(write.setBucketId(earlier))).isEqualTo(ErrorCode.BUCKET_NOT_FOUND);
            assertThat(client.refused(deletion(name).setBucketId(earlier))).isEqualTo(ErrorCode.BUCKET_NOT_FOUND);
            client.submit(write.setBucketId(idOf(name)));
            for (OmQuery.Builder query : queries(name)) {
                assertThat(client.refused(query.setBucketId(earlier))).isEqualTo(ErrorCode.BUCKET_NOT_FOUND);
                client.query(query.setBucketId(idOf(name)));
            }
        }
        client.submit(deletion(LINK).setBucketId(idOf(LINK)));
    }
}
