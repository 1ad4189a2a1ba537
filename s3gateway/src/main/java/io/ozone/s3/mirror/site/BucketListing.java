package io.ozone.s3.mirror.site;

import io.ozone.client.BucketInfo;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.client.Page;
import io.ozone.client.VolumeInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.SiteBuckets;
import io.ozone.wire.om.Volume;
import java.util.Set;

/** Lists the volumes and buckets of this cluster, for itself and for a site that follows them all. */
record BucketListing(OzoneClient gateway, String s3Volume) {
    private static final int PAGE_ROWS = 500;

    private static final Set<ErrorCode> LEADS_NOWHERE =
            Set.of(ErrorCode.BUCKET_NOT_FOUND, ErrorCode.VOLUME_NOT_FOUND, ErrorCode.DETECTED_LOOP_IN_BUCKET_LINKS);

    /** @param position a volume, a slash, and the last bucket of that volume; empty = the start */
    SiteBuckets after(String position) {
        SiteBuckets.Builder page = SiteBuckets.newBuilder().setS3Volume(s3Volume);
        String volume = position.substring(0, Math.max(0, position.indexOf('/')));
        if (!volume.isEmpty()) {
            addBuckets(page, volume, Mirrors.bucketOf(position));
        }
        Page<VolumeInfo> volumes = gateway.listVolumes("", "", volume, 0);
        for (VolumeInfo next : volumes.items()) {
            if (!page.getNext().isEmpty()) {
                break;
            }
            page.addVolumes(Volume.newBuilder()
                    .setName(next.name())
                    .setOwner(next.owner())
                    .addAllAcls(gateway.volumeAcl(next.name()).get().getAclsList()));
            boolean isLast = page.getVolumesCount() + page.getBucketsCount() >= PAGE_ROWS
                    || (volumes.truncated() && next.equals(volumes.items().getLast()));
            if (isLast) {
                page.setNext(next.name() + "/");
            } else {
                addBuckets(page, next.name(), "");
            }
        }
        return page.build();
    }

    private void addBuckets(SiteBuckets.Builder page, String volume, String after) {
        Page<BucketInfo> buckets = gateway.listBuckets(volume, "", after, PAGE_ROWS);
        for (BucketInfo one : buckets.items()) {
            if (one.isLink() && !leadsToBucket(one)) {
                continue;
            }
            Bucket.Builder bucket = page.addBucketsBuilder()
                    .setVolume(volume)
                    .setName(one.name())
                    .setOwner(one.owner());
            if (one.isLink()) {
                String[] names = one.source().split("/", 2);
                bucket.getSourceBuilder().setVolume(names[0]).setBucket(names[1]);
            }
        }
        if (buckets.truncated()) {
            page.setNext(volume + "/" + buckets.items().getLast().name());
        }
    }

    /** In the volume of S3, a link is a grant, and counts only if its creator could give it. */
    private boolean leadsToBucket(BucketInfo link) {
        try {
            if (link.volume().equals(s3Volume)) {
                gateway.bucketAccess(link.volume(), link.name());
            } else {
                gateway.bucket(link.volume(), link.name()).snapshots().usedBytes();
            }
            return true;
        } catch (OzoneException e) {
            if (!LEADS_NOWHERE.contains(e.code())) {
                throw e;
            }
            return false;
        }
    }
}
