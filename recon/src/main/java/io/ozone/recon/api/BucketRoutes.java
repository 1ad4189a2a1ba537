package io.ozone.recon.api;

import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.Source;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.Versioning;
import io.ozone.wire.om.Volume;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Volumes and buckets with their quotas. A quota of -1 is none. */
final class BucketRoutes {
    private static final Parameter<String> VOLUME = Parameter.text("volume", "", "Only the buckets of this volume");
    private static final Parameter<String> PREFIX =
            Parameter.text("startPrefix", "", "Only buckets whose path, /volume/bucket, begins so");

    private final Copies namespace;

    BucketRoutes(Copies namespace) {
        this.namespace = namespace;
    }

    List<Route<?>> all() {
        return List.of(
                Route.of(
                        "/volumes",
                        "Volumes",
                        Volumes.class,
                        request -> namespace.read(view -> volumes(view, request)),
                        Parameter.AFTER,
                        Parameter.LIMIT),
                Route.of(
                        "/buckets",
                        "Buckets",
                        Buckets.class,
                        request -> namespace.read(view -> buckets(view, request)),
                        VOLUME,
                        PREFIX,
                        Parameter.AFTER,
                        Parameter.LIMIT));
    }

    static long quota(long stored) {
        return stored == 0 ? -1 : stored;
    }

    record Volumes(long totalCount, String lastKey, List<VolumeEntry> volumes) {}

    record VolumeEntry(
            String volume,
            String owner,
            long creationTime,
            long modificationTime,
            long quotaInBytes,
            long quotaInNamespace,
            long usedBytes,
            long usedNamespace) {}

    private static Volumes volumes(NamespaceView view, Map<String, String> request) {
        Map<String, Volume> page =
                view.page(OmTables.VOLUMES, "", below("/", Parameter.AFTER.in(request)), Parameter.LIMIT.in(request));
        return new Volumes(
                view.total(Source.VOLUMES).getCount(),
                Api.lastKey(page.keySet()),
                page.values().stream().map(volume -> entry(view, volume)).toList());
    }

    private static VolumeEntry entry(NamespaceView view, Volume volume) {
        return new VolumeEntry(
                volume.getName(),
                volume.getOwner(),
                volume.getCreatedMillis(),
                volume.getModifiedMillis(),
                quota(volume.getSpaceQuota()),
                quota(volume.getNamespaceQuota()),
                view.directory(volume.getName()).orElseThrow().amount().getReplicatedBytes(),
                volume.getUsedNamespace());
    }

    /** @param totalCount in the volume, or in all */
    record Buckets(long totalCount, String lastKey, List<BucketEntry> buckets) {}

    record BucketEntry(
            String volumeName,
            String name,
            String owner,
            String bucketLayout,
            boolean versioning,
            long creationTime,
            long modificationTime,
            long quotaInBytes,
            long quotaInNamespace,
            long usedBytes,
            long usedNamespace,
            Optional<String> sourceVolume,
            Optional<String> sourceBucket,
            long snapshotCount,
            long snapshotUsedBytes) {}

    private static Buckets buckets(NamespaceView view, Map<String, String> request) {
        String volume = VOLUME.in(request);
        String within = volume.isEmpty() ? "/" : Rows.bucketsOf(volume);
        Map<String, Bucket> page = view.page(
                OmTables.BUCKETS,
                below(within, PREFIX.in(request)),
                below(within, Parameter.AFTER.in(request)),
                Parameter.LIMIT.in(request));
        long total = volume.isEmpty()
                ? view.total(Source.BUCKETS).getCount()
                : view.rows()
                        .get(OmTables.VOLUMES, Rows.volume(volume))
                        .map(Volume::getUsedNamespace)
                        .orElse(0L);
        return new Buckets(
                total,
                Api.lastKey(page.keySet()),
                page.values().stream().map(bucket -> entry(view, bucket)).toList());
    }

    /** A link shows no usage, so that the entries add up to the totals. */
    private static BucketEntry entry(NamespaceView view, Bucket bucket) {
        Bucket target = view.followLinks(bucket);
        Optional<BucketName> source =
                Optional.of(bucket).filter(Bucket::hasSource).map(Bucket::getSource);
        return new BucketEntry(
                bucket.getVolume(),
                bucket.getName(),
                bucket.getOwner(),
                target.getLayout().name(),
                target.getVersioning() == Versioning.ENABLED,
                bucket.getCreatedMillis(),
                bucket.getModifiedMillis(),
                quota(bucket.getSpaceQuota()),
                quota(bucket.getNamespaceQuota()),
                bucket.getUsedBytes(),
                bucket.getUsedNamespace(),
                source.map(BucketName::getVolume),
                source.map(BucketName::getBucket),
                bucket.getSnapshots().getCount(),
                bucket.getSnapshots().getUsedBytes());
    }

    /** Programs give a name or a whole path. */
    private static String below(String parent, String name) {
        return name.startsWith(parent) ? name : parent + name;
    }
}
