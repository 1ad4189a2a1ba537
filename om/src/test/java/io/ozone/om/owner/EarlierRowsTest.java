package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.common.acl.GatewayMetadata.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.FileAttributes;
import io.ozone.wire.om.Key;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows as releases before 0.4 have stored them, in a bucket of Alice. */
class EarlierRowsTest {
    private final Bucket.Builder bucket = Bucket.newBuilder().setOwner("alice");

    @ParameterizedTest
    @CsvSource({
        "written,                   bob,   '',  bob,   0, false, bob,   true",
        "taken with chown,          alice, bob, bob,   0, false, alice, false",
        "given away with chown,     carol, bob, bob,   0, false, alice, false",
        "appended to,               bob,   '',  bob,   7, false, alice, false",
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
                .addMetadata(KeyMetadata.entry(ACL, "FULL_CONTROL user:" + grantee + "\nREAD all"))
                .build();
        Key shown = new OwnerView(true, true).show(bucket.build(), KeyMetadata.with(key, OWNER, recorded));
        String named = KeyMetadata.value(shown, OWNER);
        assertThat(named.isEmpty() ? shown.getOwner() : named).as(history).isEqualTo(expectedOwner);
        assertThat(!KeyMetadata.value(shown, ACL).isEmpty()).as(history).isEqualTo(keepsAcl);
    }
}
