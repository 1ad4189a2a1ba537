package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.GetBucketAccessQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.Volume;
import java.util.List;

/** The owners, access configurations and rate limit of a bucket, which the S3 gateway needs for each request. */
public final class GetBucketAccess {
    private static final List<BucketConfigurationKind> KINDS = List.of(
            BucketConfigurationKind.POLICY,
            BucketConfigurationKind.ACL,
            BucketConfigurationKind.PUBLIC_ACCESS_BLOCK,
            BucketConfigurationKind.OWNERSHIP_CONTROLS,
            BucketConfigurationKind.ENCRYPTION,
            BucketConfigurationKind.LOGGING,
            BucketConfigurationKind.WEBSITE);

    private GetBucketAccess() {}

    static OmAnswer answer(Reader reader, GetBucketAccessQuery query) {
        return OmAnswer.newBuilder()
                .setBucketAccess(of(reader, query.getVolume(), query.getBucket()))
                .build();
    }

    public static BucketAccess of(Reader reader, String volume, String bucket) {
        Volume around = Namespace.volume(reader, volume);
        Bucket row = Namespace.bucket(reader, volume, bucket);
        BucketAccess.Builder access = BucketAccess.newBuilder()
                .setBucketId(row.getObjectId())
                .setSource(BucketName.newBuilder().setVolume(volume).setBucket(bucket))
                .setOwner(row.getOwner())
                .setForeignIds(Versions.storesIds(row))
                .setProvisional(Versions.storesIds(row) && followsSettings(reader, row))
                .setVolumeOwner(around.getOwner());
        if (row.getUnified()) {
            access.setUnified(true)
                    .addAllLinks(LinkRecords.of(reader, row))
                    .setHasEntries(row.getKeyAcls()
                            || row.getAclsCount() > 0
                            || around.getAclsList().stream().anyMatch(AclEntry::getDefaultScope));
        }
        if (row.hasLimit()) {
            access.setLimit(row.getLimit());
        }
        for (BucketConfigurationKind kind : KINDS) {
            reader.get(OmTables.BUCKET_CONFIGURATIONS, Rows.bucketConfiguration(volume, bucket, kind))
                    .ifPresent(access::addConfigurations);
        }
        return access.build();
    }

    private static boolean followsSettings(Reader reader, Bucket bucket) {
        return bucket.getReadThrough() == 0
                ? reader.contains(OmTables.MIRRORS, Rows.bucket(bucket.getVolume(), bucket.getName()))
                : !ReadThrough.isSettled(reader, bucket, ReadThrough.SETTINGS);
    }
}
