package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.OUTDATED_TAGS;
import static io.ozone.common.acl.GatewayMetadata.OWNER;
import static io.ozone.common.acl.GatewayMetadata.TAGGED_FOR;
import static io.ozone.om.owner.KeyMetadata.value;
import static io.ozone.om.owner.KeyMetadata.with;

import io.ozone.kv.Reader;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;

/**
 * Shows keys with the S3 rights that are in force, so that gateways of every release decide by them. To a gateway,
 * content that the key's owner has not stored belongs to the bucket's owner. Other
 * clients get neither the leader's records nor outdated entries, which they would store again in a rewrite.
 *
 * @param hasAcls without ACLs, every writer may do everything natively, and remains the owner of what it wrote there
 */
public record OwnerView(boolean forGateway, boolean hasAcls) {
    public OmAnswer show(Reader rows, OmQuery query, OmAnswer answer) {
        switch (query.getQueryCase()) {
            case LOOKUP_KEY -> {
                Key key = answer.getKey().getKey();
                if (isPlain(key)) {
                    return answer;
                }
                var lookup = query.getLookupKey();
                Bucket bucket = bucket(rows, lookup.getVolume(), lookup.getBucket());
                return answer.toBuilder()
                        .setKey(answer.getKey().toBuilder().setKey(show(bucket, key)))
                        .build();
            }
            case LIST_KEYS -> {
                var list = query.getListKeys();
                Bucket bucket = bucket(rows, list.getVolume(), list.getBucket());
                var keys = answer.getKeys().toBuilder();
                keys.getKeysBuilderList().forEach(key -> key.setKey(show(bucket, key.getKey())));
                return answer.toBuilder().setKeys(keys).build();
            }
            case LIST_KEY_VERSIONS -> {
                var list = query.getListKeyVersions();
                Bucket bucket = bucket(rows, list.getVolume(), list.getBucket());
                var versions = answer.getVersions().toBuilder();
                versions.getVersionsBuilderList().forEach(version -> version.setKey(show(bucket, version.getKey())));
                return answer.toBuilder().setVersions(versions).build();
            }
            default -> {
                if (answer.getKey().getKey().getMetadataCount() > 0) {
                    Key key = withoutRecords(answer.getKey().getKey());
                    return answer.toBuilder()
                            .setKey(answer.getKey().toBuilder().setKey(key))
                            .build();
                }
                return answer;
            }
        }
    }

    public OmReply show(OmReply reply) {
        if (!forGateway && reply.getKey().getMetadataCount() > 0) {
            return reply.toBuilder().setKey(withoutRecords(reply.getKey())).build();
        }
        return reply;
    }

    public Key show(Bucket bucket, Key row) {
        Key key = KeyOwners.inForce(bucket, row);
        Key shown = with(withoutRecords(key), OUTDATED_TAGS, TagRecords.areOutdated(bucket, key) ? "true" : "");
        if (!forGateway || !hasAcls) {
            return shown;
        }
        boolean ofHost = !key.getStoredByOwner() && !key.getOwner().equals(bucket.getOwner());
        return with(shown, OWNER, ofHost ? bucket.getOwner() : "");
    }

    /** Saves most lookups the read of the bucket's row. */
    private boolean isPlain(Key key) {
        boolean needsOwner = forGateway && hasAcls && !key.getStoredByOwner();
        return key.getReopenedId() == 0
                && !key.hasAclOrigin()
                && !(needsOwner
                        && (key.hasStoredByOwner()
                                || key.hasAttributes()
                                || key.getEtag().isEmpty()))
                && value(key, OWNER).isEmpty()
                && value(key, TAGGED_FOR).isEmpty();
    }

    private Key withoutRecords(Key key) {
        boolean hidesOwner = (hasAcls && !forGateway) || value(key, OWNER).equals(key.getOwner());
        return with(hidesOwner ? with(key, OWNER, "") : key, TAGGED_FOR, "");
    }

    private static Bucket bucket(Reader rows, String volume, String name) {
        BucketName source = BucketLinks.source(rows, volume, name);
        return source == null
                ? Namespace.bucket(rows, volume, name)
                : Namespace.bucket(rows, source.getVolume(), source.getBucket());
    }
}
