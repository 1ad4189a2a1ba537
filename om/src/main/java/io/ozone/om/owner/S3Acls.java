package io.ozone.om.owner;

import com.google.protobuf.ByteString;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the grants of owners in the ACLs that gateways store. Each line has a permission, a blank and a grantee. */
public final class S3Acls {
    private static final String USER = "user:";
    private static final String CONTROL = "FULL_CONTROL " + USER;
    private static final Pattern CANNED = Pattern.compile(CONTROL + "(.+)(?:\n\\w+ (?:all|known|logs)){1,2}");

    private S3Acls() {}

    /** A canned ACL names the bucket's owner. Earlier releases kept that grant when the bucket got another owner. */
    public static BucketConfiguration inForce(Bucket bucket, BucketConfiguration stored) {
        if (stored.getKind() != BucketConfigurationKind.ACL
                || stored.getModifiedMillis() > bucket.getModifiedMillis()) {
            return stored;
        }
        Matcher canned = CANNED.matcher(stored.getDocument().toStringUtf8());
        return canned.matches() && !canned.group(1).equals(bucket.getOwner())
                ? without(stored, canned.group(1))
                : stored;
    }

    /** Groups come first in the result, so that it never looks like another user's canned ACL. */
    static BucketConfiguration without(BucketConfiguration acl, String user) {
        String rest = acl.getDocument()
                .toStringUtf8()
                .lines()
                .filter(grant -> !grant.substring(grant.indexOf(' ') + 1).equals(USER + user))
                .sorted(Comparator.comparing(grant -> grant.contains(USER)))
                .collect(Collectors.joining("\n"));
        return acl.toBuilder().setDocument(ByteString.copyFromUtf8(rest)).build();
    }

    static boolean givesControlToOthers(String acl, String owner) {
        return acl.lines().anyMatch(grant -> grant.startsWith(CONTROL) && !grant.equals(CONTROL + owner));
    }
}
