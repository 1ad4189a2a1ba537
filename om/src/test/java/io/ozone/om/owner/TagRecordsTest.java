package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.TAGGED_FOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An appended file in a bucket of Alice. */
class TagRecordsTest {
    private static final Bucket BUCKET = Bucket.newBuilder()
            .setOwner("alice")
            .setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)
            .build();
    private static final Key FILE = Key.newBuilder().setReopenedId(7).build();

    private static Key recorded(Key key, String user, String tag) {
        return KeyMetadata.with(key, TAGGED_FOR, TagRecords.of(BUCKET, key, List.of(KeyMetadata.entry(tag, "")), user));
    }

    private static Key tagged(Key key, String user, String tag) {
        return recorded(key, user, tag).toBuilder()
                .clearTags()
                .addTags(KeyMetadata.entry(tag, ""))
                .build();
    }

    private static Key appended(Key key) {
        return key.toBuilder().setReopenedId(8).build();
    }

    @Test
    void theRecordOfTheNextTagsNeitherEndsNorRevivesThePresentOnes() {
        Key key = tagged(FILE, "bob", "first");
        assertThat(TagRecords.areOutdated(BUCKET, recorded(key, "alice", "second")))
                .isFalse();
        assertThat(TagRecords.areOutdated(BUCKET, recorded(appended(key), "alice", "second")))
                .isTrue();
    }

    @Test
    void aFormerOwnersTagsCountOnlyForTheContentThatWasTagged() {
        Key key = tagged(FILE, "alice", "open");
        Bucket handed = BUCKET.toBuilder().setOwner("carol").build();
        assertThat(TagRecords.areOutdated(handed, key)).isFalse();
        assertThat(TagRecords.areOutdated(handed, appended(key))).isTrue();
    }

    @Test
    void onlyTheOwnerCanTagWhatIsStillBeingAppended() {
        Key open = FILE.toBuilder().setWriter(1).build();
        assertThat(TagRecords.areOutdated(BUCKET, tagged(open, "bob", "open"))).isTrue();
        assertThat(TagRecords.areOutdated(BUCKET, tagged(open, "alice", "open")))
                .isFalse();
    }
}
