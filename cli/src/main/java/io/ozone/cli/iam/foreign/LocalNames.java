package io.ozone.cli.iam.foreign;

import io.ozone.access.BucketRules;
import io.ozone.access.action.Action;
import io.ozone.access.policy.ConditionKey;
import io.ozone.client.BucketInfo;
import io.ozone.client.OzoneClient;
import io.ozone.client.Page;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.iam.Kind;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclList;
import io.ozone.wire.om.AclType;
import io.ozone.wire.om.ExplainAccessQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What names mean in this cluster apart from IAM. Whoever gets such a name also gets what was granted to it. */
final class LocalNames {
    private final OzoneClient client;
    private final String volume;
    private final Map<String, String> grants = new HashMap<>();
    private final Map<String, Boolean> administrators = new HashMap<>();

    /** Reads the rules of the S3 volume and of its buckets. The entries of directories and keys are too many. */
    LocalNames(OzoneClient client, String volume) {
        this.client = client;
        this.volume = volume;
        Page<BucketInfo> page;
        String after = "";
        do {
            try {
                page = client.listBuckets(volume, "", after, 0);
            } catch (OzoneException e) {
                if (e.code() == ErrorCode.VOLUME_NOT_FOUND) {
                    return;
                }
                throw e;
            }
            for (BucketInfo bucket : page.items()) {
                after = bucket.name();
                addBucket(after);
            }
        } while (page.truncated());
        addEntries(client.volumeAcl(volume).get().getAclsList(), "volume " + volume);
    }

    private void addBucket(String name) {
        try {
            BucketRules rules = BucketRules.of(name, client.bucketAccess(volume, name));
            if (rules.policy() != null) {
                rules.policy().principals().forEach(user -> add(Kind.USER, user, "the policy of bucket " + name));
            }
            if (rules.acl() != null) {
                // An owner gets nothing from its own grant without default rights.
                rules.acl().grants().stream()
                        .map(grant -> grant.grantee().user())
                        .filter(user -> !user.equals(rules.owner()))
                        .forEach(user -> add(Kind.USER, user, "the ACL of bucket " + name));
            }
            AclList entries = client.bucketAcl(volume, name).get();
            addEntries(entries.getAclsList(), "bucket " + name);
            addEntries(entries.getInheritedList(), "bucket " + name);
        } catch (OzoneException e) {
            // A link may lead nowhere.
            if (e.code() != ErrorCode.BUCKET_NOT_FOUND && e.code() != ErrorCode.VOLUME_NOT_FOUND) {
                throw e;
            }
        }
    }

    private void addEntries(List<AclEntry> entries, String place) {
        for (AclEntry entry : entries) {
            add(entry.getType() == AclType.ACL_GROUP ? Kind.GROUP : Kind.USER, entry.getName(), "an entry of " + place);
        }
    }

    private void add(Kind kind, String name, String rule) {
        grants.putIfAbsent(kind.row(name), rule);
    }

    /** The first rule that names this user or group. */
    Optional<String> ruleFor(Kind kind, String name) {
        return Optional.ofNullable(grants.get(kind.row(name)));
    }

    /** Whether the name stands for an administrator of OM, or for unsigned requests. */
    boolean isReserved(String user) {
        // Where every name is an administrator's, no name stands for a certain person.
        return user.equals(ConditionKey.ANONYMOUS_ID) || (isAdministrator(user) && !isAdministrator("no-such-user"));
    }

    /** Only OM knows its settings and the groups of its machine. */
    private boolean isAdministrator(String user) {
        return administrators.computeIfAbsent(
                user,
                _ -> client.explainAccess(ExplainAccessQuery.newBuilder()
                                .setUser(user)
                                .setAction(Action.LIST_BUCKETS)
                                .setVolume(volume)
                                .build())
                        .getReason()
                        .endsWith(" is an administrator of OM"));
    }
}
