package io.ozone.om.site;

import io.ozone.common.checksum.KeyEtags;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.PortableKeys;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.owner.OwnerView;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.PortableSettings;
import io.ozone.wire.om.Prefix;

/** Takes from rows what depends on this cluster. A copy of a row then has the same form as its original. */
public final class Portable {
    /** A page of the settings would be larger than a command may be. */
    private static final int MAX_PREFIX_BYTES = 2 << 20;

    /** The records of owners and tags rest on this cluster's command numbers, so a copy gets their result. */
    private static final OwnerView RIGHTS_IN_FORCE = new OwnerView(false, false);

    private Portable() {}

    public static Key key(Bucket bucket, Key row) {
        return PortableKeys.of(RIGHTS_IN_FORCE.show(bucket, row))
                .setVersionId(Versions.id(row))
                .setEtag(KeyEtags.of(row))
                .build();
    }

    static PortableRow.Builder row(Bucket bucket, String name, Key row) {
        return PortableRow.newBuilder()
                .setName(name)
                .setRow(key(bucket, row))
                .setPlace(Versions.place(row))
                .setIssuedHere(
                        row.getVersionId().isEmpty() || row.getVersionId().endsWith(bucket.getIdSuffix()));
    }

    /** The fields of a bucket's row that a second site follows. */
    public static Bucket.Builder withSettings(Bucket.Builder bucket, Bucket from) {
        bucket.setOwner(from.getOwner())
                .setLayout(from.getLayout())
                .setSpaceQuota(from.getSpaceQuota())
                .setNamespaceQuota(from.getNamespaceQuota())
                .setVersioning(from.getVersioning())
                .setObjectLock(from.getObjectLock())
                .setUnified(from.getUnified())
                .setKeyAcls(from.getKeyAcls())
                .clearMetadata()
                .addAllMetadata(from.getMetadataList())
                .clearAcls()
                .addAllAcls(from.getAclsList())
                .clearAttributes()
                .clearLimit();
        if (from.hasAttributes()) {
            bucket.setAttributes(from.getAttributes());
        }
        return from.hasLimit() ? bucket.setLimit(from.getLimit()) : bucket;
    }

    public static Bucket bucket(Bucket row) {
        return withSettings(Bucket.newBuilder(), row).build();
    }

    public static PortableSettings settings(Reader rows, Bucket bucket) {
        PortableSettings.Builder settings = PortableSettings.newBuilder().setBucket(bucket(bucket));
        String prefix = Rows.keysOf(bucket.getVolume(), bucket.getName());
        try (Cursor<String, BucketConfiguration> all = rows.scan(OmTables.BUCKET_CONFIGURATIONS, prefix, null)) {
            while (all.next()) {
                settings.addConfigurations(
                        all.value().toBuilder().clearUpdateId().clearModifiedMillis());
            }
        }
        try (Cursor<String, Prefix> all = rows.scan(OmTables.PREFIXES, prefix, null)) {
            for (int bytes = 0; all.next(); ) {
                bytes += all.key().length() + all.value().getSerializedSize();
                if (bytes > MAX_PREFIX_BYTES) {
                    throw new Refusal(
                            ErrorCode.ENTITY_TOO_LARGE,
                            "The ACLs of the prefixes of " + prefix
                                    + " take more than 2 MB, so no site can follow them");
                }
                settings.putPrefixes(all.key().substring(prefix.length()), all.value());
            }
        }
        return settings.build();
    }
}
