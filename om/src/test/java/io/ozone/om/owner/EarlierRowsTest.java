package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.common.acl.GatewayMetadata.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.FileAttributes;
import io.ozone.wire.om.Key;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows as earlier releases have stored them, in a bucket of Alice. */
class EarlierRowsTest {
    private final Bucket.Builder bucket = Bucket.newBuilder().setOwner("alice").setModifiedMillis(2);

    @ParameterizedTest
    @CsvSource({
        "written,                   bob,   '',  bob,   0, false, bob,   true",
        "taken with chown,          alice, bob, bob,   0, false, alice, false",
        "given away with chown,     carol, bob, bob,   0, false, alice, false",
        "appended to,               bob,   '',  bob,   7, false, alice, false",
        "rewritten and appended to, alice, '',  bob,   7, false, alice, false",
        "the owner's own log,       alice, '',  alice, 7, false, alice, true",
        "overwritten under modes,   bob,   '',  alice, 0, true,  alice, true"
    })
    void aWriterKeepsOnlyItsOwnContent(
            String history,
            String owner,
            String recorded,
            String grantee,
            long reopenedId,
            boolean enforced,
            String expectedOwner,
            boolean keepsAcl) {
        bucket.getAttributesBuilder().setEnforced(enforced);
        Key key = Key.newBuilder()
                .setOwner(owner)
                .setEtag(reopenedId == 0 ? "etag" : "")
                .setReopenedId(reopenedId)
                .setAttributes(FileAttributes.newBuilder().setMode(0600))
                .addMetadata(ObjectOwners.entry(ACL, "FULL_CONTROL user:" + grantee + "\nREAD all"))
                .build();
        Key shown = new OwnerView(true, true).show(bucket.build(), ObjectOwners.with(key, OWNER, recorded));
        assertThat(ObjectOwners.find(shown.getMetadataList(), OWNER).orElse(owner))
                .as(history)
                .isEqualTo(expectedOwner);
        assertThat(ObjectOwners.find(shown.getMetadataList(), ACL).isPresent())
                .as(history)
                .isEqualTo(keepsAcl);
    }

    @ParameterizedTest
    @CsvSource({
        "FULL_CONTROL user:bob;READ all,   1, READ all",
        "FULL_CONTROL user:bob;READ all,   3, FULL_CONTROL user:bob;READ all",
        "FULL_CONTROL user:alice;READ all, 1, FULL_CONTROL user:alice;READ all",
        "FULL_CONTROL user:bob,            1, FULL_CONTROL user:bob"
    })
    void aCannedAclLosesTheGrantOfAFormerOwner(String stored, long storedMillis, String expected) {
        BucketConfiguration acl = BucketConfiguration.newBuilder()
                .setKind(BucketConfigurationKind.ACL)
                .setModifiedMillis(storedMillis)
                .setDocument(ByteString.copyFromUtf8(stored.replace(';', '\n')))
                .build();
        assertThat(S3Acls.inForce(bucket.build(), acl).getDocument().toStringUtf8())
                .isEqualTo(expected.replace(';', '\n'));
    }
}
