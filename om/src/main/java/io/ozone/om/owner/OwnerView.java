package io.ozone.om.owner;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.kv.Reader;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;

/**
 * Shows keys with the S3 owner and ACL that are in force, so that gateways of every release decide by them. Other
 * clients get no outdated entries, which they would store again when they rewrite a key.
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
                return answer;
            }
        }
    }

    Key show(Bucket bucket, Key key) {
        if (ObjectOwners.isOutdated(bucket, key)) {
            Key withoutAcl = ObjectOwners.with(key, GatewayMetadata.ACL, "");
            return ObjectOwners.with(withoutAcl, GatewayMetadata.OWNER, forGateway ? bucket.getOwner() : "");
        }
        return forGateway && (isNative(key) || ObjectOwners.hasUnknownWriter(bucket, key))
                ? ObjectOwners.with(key, GatewayMetadata.OWNER, bucket.getOwner())
                : key;
    }

    /** Saves most lookups the read of the bucket's row. */
    private boolean isPlain(Key key) {
        return key.getReopenedId() == 0
                && !(forGateway && (key.hasAttributes() || isNative(key)))
                && ObjectOwners.find(key.getMetadataList(), GatewayMetadata.OWNER)
                        .isEmpty();
    }

    private boolean isNative(Key key) {
        return hasAcls && key.getEtag().isEmpty() && !key.getDeleteMarker();
    }

    private static Bucket bucket(Reader rows, String volume, String name) {
        BucketName source = BucketLinks.source(rows, volume, name);
        return source == null
                ? Namespace.bucket(rows, volume, name)
                : Namespace.bucket(rows, source.getVolume(), source.getBucket());
    }
}
