package io.ozone.s3.mirror.site;

import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PortableBucket;
import io.ozone.client.UploadPage;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.PortableRow;
import java.util.List;

/** The local bucket, for the holder of its mirror's lease. */
record SiteTarget(OzoneClient gateway, String volume, String bucket, long lease) {
    private MirrorWrite.Builder write() {
        return MirrorWrite.newBuilder().setLease(lease).setSite(true);
    }

    PortableBucket portable() {
        return gateway.mirroring(write().build()).portable(volume, bucket);
    }

    OzoneBucket keys() {
        return gateway.mirroring(write().build()).bucket(volume, bucket);
    }

    /** A bucket whose next version or delete marker gets this row. */
    OzoneBucket keysFor(Key row) {
        MirrorWrite.Builder write = write();
        write.getSourceBuilder()
                .setVersionId(row.getVersionId())
                .setModifiedMillis(row.getModifiedMillis())
                .setRow(row);
        return gateway.mirroring(write.build()).bucket(volume, bucket);
    }

    List<PortableRow> find(String name) {
        return RowPages.find(portable()::rows, 0, name);
    }

    /** They are what is left of versions that were deleted during their copy, or of the bucket's time as a source. */
    void abortUploads() {
        UploadPage page;
        do {
            page = keys().listUploads("", "", "", "", 0);
            page.uploads().forEach(upload -> keys().abortUpload(upload.key(), upload.uploadId()));
        } while (page.truncated());
    }
}
