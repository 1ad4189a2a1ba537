package io.ozone.integration.site;

import com.google.protobuf.ByteString;
import io.ozone.client.DeleteOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.client.VersionName;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListRowsQuery;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What goes wrong with a bucket behind the copier's back. */
final class Damage {
    private static final long LEASE = -1;

    private Damage() {}

    /**
     * Changes a mirror as a faulty gateway would: with its lease, and unknown to its source.
     *
     * @return the keys of which only the bytes may differ
     */
    static Set<String> plant(Site mirror, BucketView present, Workload choices) {
        Mirror row = mirror.findMirror().orElseThrow();
        mirror.mirrors().report(Site.BUCKET, report(Step.TAKE).setChanges(row.getChanges()));
        OzoneBucket bucket = mirror.gateway.mirroring(write().build()).bucket(Site.VOLUME, Site.BUCKET);
        bucket.put("planted", choices.content(), PutOptions.DEFAULT);
        Set<String> withOtherBytes = new TreeSet<>();
        present.names().forEach((name, versions) -> {
            BucketView.Version version = choices.pick(versions);
            if (version.bytes() == null) {
                return;
            }
            switch (choices.random.nextInt(5)) {
                case 0 -> bucket.put(name, choices.content(), PutOptions.DEFAULT);
                case 1 -> bucket.delete(name);
                case 2 -> bucket.setMetadata(name, version.id(), "planted", "value");
                case 3 -> {
                    replaceBytes(mirror, name, versions.getFirst());
                    withOtherBytes.add(name);
                }
                default -> {}
            }
        });
        mirror.mirrors().report(Site.BUCKET, report(Step.RELEASE).setState(row.getState()));
        return withOtherBytes;
    }

    /** Only the bytes differ afterwards. A version with an id can't be stored twice. */
    private static void replaceBytes(Site mirror, String name, BucketView.Version newest) {
        List<PortableRow> rows = mirror.gateway
                .portable(Site.VOLUME, Site.BUCKET)
                .rows(ListRowsQuery.newBuilder().setName(name).build())
                .getRowsList();
        Key row = rows.getFirst().getRow();
        if (newest.bytes() != null && row.getVersionId().equals(VersionName.NULL_ID)) {
            MirrorWrite.Builder copy = write();
            copy.getSourceBuilder().setVersionId(row.getVersionId()).setRow(row);
            mirror.gateway
                    .mirroring(copy.build())
                    .bucket(Site.VOLUME, Site.BUCKET)
                    .put(name, ByteString.copyFromUtf8("?".repeat(newest.bytes().length())), PutOptions.DEFAULT);
        }
    }

    private static MirrorWrite.Builder write() {
        return MirrorWrite.newBuilder().setLease(LEASE).setSite(true);
    }

    private static ReportMirrorCommand.Builder report(Step step) {
        return ReportMirrorCommand.newBuilder().setStep(step).setLease(LEASE);
    }

    static void deleteBucket(Site site, BucketView present) {
        OzoneBucket bucket = site.bucket();
        present.names()
                .reversed()
                .forEach((name, versions) -> versions.forEach(version -> {
                    if (version.id().isEmpty()) {
                        bucket.files().delete(name.replaceFirst("/$", ""), true);
                    } else {
                        bucket.delete(name, DeleteOptions.DEFAULT.withVersionId(version.id()));
                    }
                }));
        bucket.snapshots()
                .list("", "", 0)
                .items()
                .forEach(snapshot -> bucket.snapshots().delete(snapshot.name()));
        bucket.listUploads("", "", "", "", 0).uploads().forEach(one -> bucket.abortUpload(one.key(), one.uploadId()));
        site.om.purge(Integer.MAX_VALUE);
        site.user.deleteBucket(Site.VOLUME, Site.BUCKET);
    }
}
