package io.ozone.s3.mirror.site;

import com.google.common.hash.Hashing;
import io.ozone.client.CompleteOptions;
import io.ozone.client.DeleteOptions;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PartPage;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadInfo;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadedPart;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.snapshot.PortableKeys;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.mirror.NotCopied;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.SiteReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;

/**
 * Copies one version or delete marker of a round, as the newest of its key. Its bytes travel as they are stored, and
 * its row says how they divide into parts.
 *
 * @param pieceBytes a longer version is copied in an upload that outlasts failures, in pieces of at least this length
 * @param fetched whole versions that were read in advance
 */
record RowCopy(
        SiteSource source,
        long snapshot,
        SiteTarget target,
        DataKeys keys,
        IntConsumer pace,
        long pieceBytes,
        Map<PortableRow, SiteReply> fetched) {
    private static final int SMALL_BYTES = 1 << 20;
    private static final int MOST_PIECES = 10_000;

    RowCopy fetching(List<PortableRow> versions) {
        pace.accept((int)
                versions.stream().mapToLong(one -> one.getRow().getLength()).sum());
        return new RowCopy(source, snapshot, target, keys, pace, pieceBytes, source.readAll(snapshot, versions));
    }

    void copy(PortableRow version) throws IOException {
        Key row = version.getRow();
        if (row.getDeleteMarker()) {
            target.keysFor(row).delete(version.getName(), DeleteOptions.DEFAULT);
        } else if (row.getLength() > pieceBytes) {
            copyPieces(version);
        } else if (row.getLength() > SMALL_BYTES) {
            PutOptions options = PutOptions.DEFAULT.withExpectedLength(row.getLength());
            write(target.keysFor(withLocalKey(version)).put(version.getName(), options), version, 0, row.getLength());
        } else {
            SiteReply whole = row.getLength() > 0 || DataKeys.travels(row.getEncryption())
                    ? Objects.requireNonNullElseGet(fetched.get(version), () -> read(version, 0, (int) row.getLength()))
                    : SiteReply.getDefaultInstance();
            target.keysFor(withLocalKey(row, whole)).put(version.getName(), whole.getData(), PutOptions.DEFAULT);
        }
    }

    SiteReply read(PortableRow version, long offset, int length) {
        SiteReply reply = source.read(snapshot, version, offset, length);
        pace.accept(Math.max(1, length));
        return reply;
    }

    /** Reads all bytes, and the data key. */
    void requireReadable(PortableRow version) {
        long length = version.getRow().getLength();
        for (long offset = 0; offset < length; offset += SiteService.MOST_READ_BYTES) {
            read(version, offset, (int) Math.min(SiteService.MOST_READ_BYTES, length - offset));
        }
        withLocalKey(version);
    }

    private Key withLocalKey(PortableRow version) {
        Key row = version.getRow();
        return DataKeys.travels(row.getEncryption()) ? withLocalKey(row, read(version, row.getLength(), 0)) : row;
    }

    private Key withLocalKey(Key row, SiteReply end) {
        if (!DataKeys.travels(row.getEncryption())) {
            return row;
        }
        if (end.getDataKey().isEmpty()) {
            throw new NotCopied("The source has sent no data key for it", null);
        }
        try {
            return row.toBuilder()
                    .setEncryption(keys.wrap()
                            .apply(row.getEncryption(), end.getDataKey().toByteArray()))
                    .build();
        } catch (S3Exception e) {
            throw new NotCopied(String.valueOf(e.getMessage()), e);
        }
    }

    private void write(KeyOutputStream out, PortableRow version, long from, long to) throws IOException {
        try {
            for (long offset = from; offset < to; offset += SiteService.MOST_READ_BYTES) {
                int length = (int) Math.min(SiteService.MOST_READ_BYTES, to - offset);
                out.write(read(version, offset, length).getData().asReadOnlyByteBuffer());
            }
            out.close();
        } catch (IOException | RuntimeException e) {
            out.abort();
            throw e;
        }
    }

    private void copyPieces(PortableRow version) throws IOException {
        String name = version.getName();
        long length = version.getRow().getLength();
        long piece = Math.max(pieceBytes, Math.ceilDiv(length, MOST_PIECES));
        Key row = withLocalKey(version);
        String upload = findOrBeginUpload(
                name,
                piece + " "
                        + Hashing.sha256().hashBytes(PortableKeys.content(row).toByteArray()));
        List<UploadedPart> parts = partsOf(name, upload);
        for (long offset = parts.size() * piece; offset < length; offset += piece) {
            long end = Math.min(length, offset + piece);
            // OM wants the form of an MD5. The version gets the ETag of its source.
            UploadedPart part = new UploadedPart(parts.size() + 1, "0".repeat(32));
            KeyOutputStream out = target.keys().putPart(name, upload, part.number(), end - offset);
            out.setEtag(part.etag());
            write(out, version, offset, end);
            parts.add(part);
        }
        target.keysFor(row).completeUpload(name, upload, parts, CompleteOptions.DEFAULT.withExpectedLength(length));
    }

    /** Aborts the key's uploads of other content. */
    private String findOrBeginUpload(String name, String content) {
        OzoneBucket bucket = target.keys();
        for (UploadInfo listed : bucket.listUploads(name, "", "", "", 10).uploads()) {
            if (listed.key().equals(name)) {
                if (content.equals(
                        bucket.upload(name, listed.uploadId()).metadata().get(GatewayMetadata.MIRROR_SOURCE))) {
                    return listed.uploadId();
                }
                bucket.abortUpload(name, listed.uploadId());
            }
        }
        return bucket.createUpload(
                        name, UploadOptions.DEFAULT.withMetadata(Map.of(GatewayMetadata.MIRROR_SOURCE, content)))
                .id();
    }

    /** They have no gaps, because each was copied after the one before it. */
    private List<UploadedPart> partsOf(String name, String upload) {
        List<UploadedPart> parts = new ArrayList<>();
        PartPage page;
        do {
            page = target.keys().listParts(name, upload, parts.size(), 0);
            page.parts().forEach(part -> parts.add(new UploadedPart(part.number(), part.etag())));
        } while (page.truncated());
        return parts;
    }
}
