package io.ozone.filesystem;

import io.ozone.client.CompleteOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.UploadInfo;
import io.ozone.client.UploadPage;
import io.ozone.client.UploadedPart;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.Modes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.apache.hadoop.fs.BBPartHandle;
import org.apache.hadoop.fs.BBUploadHandle;
import org.apache.hadoop.fs.PartHandle;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathHandle;
import org.apache.hadoop.fs.UploadHandle;
import org.apache.hadoop.fs.impl.AbstractMultipartUploader;
import org.apache.hadoop.util.functional.FutureIO;

/**
 * Lets several processes write the parts of one file, which appears when the upload is completed. The caller's thread
 * does the work, so the futures are always complete.
 */
final class FileUploader extends AbstractMultipartUploader {
    private static final int COPIED_BYTES = 64 << 10;

    private final ClusterFileSystem files;
    private final Modes modes;

    /** @param base all files must be below it */
    FileUploader(ClusterFileSystem files, Path base, Modes modes) {
        super(base);
        this.files = files;
        this.modes = modes;
    }

    @Override
    public CompletableFuture<UploadHandle> startUpload(Path file) {
        checkPath(file);
        return FutureIO.eval(() ->
                files.call(file, (names, path, at) -> BBUploadHandle.from(bytes(names.createUpload(at, modes)))));
    }

    @Override
    public CompletableFuture<PartHandle> putPart(
            UploadHandle upload, int number, boolean isLast, Path file, InputStream content, long length) {
        return putPart(upload, number, file, content, length);
    }

    /** What Hadoop before 3.4.3 calls. */
    public CompletableFuture<PartHandle> putPart(
            UploadHandle upload, int number, Path file, InputStream content, long length) {
        checkPutArguments(file, content, number, upload, length);
        String id = idOf(upload);
        return FutureIO.eval(() -> files.call(file, (names, path, at) -> {
            try (content) {
                KeyInfo part = names.bucket(at).writePart(at.path(), id, number, length, out -> copy(content, out));
                return BBPartHandle.from(bytes(part.etag()));
            }
        }));
    }

    @Override
    public CompletableFuture<PathHandle> complete(UploadHandle upload, Path file, Map<Integer, PartHandle> handles) {
        checkPath(file);
        checkPartHandles(handles);
        String id = idOf(upload);
        List<UploadedPart> parts = new TreeMap<>(handles)
                .entrySet().stream()
                        .map(part -> new UploadedPart(
                                part.getKey(), text(part.getValue().bytes())))
                        .toList();
        return FutureIO.eval(() -> files.call(file, (names, path, at) -> {
            KeyInfo whole = names.bucket(at).completeUpload(at.path(), id, parts, CompleteOptions.DEFAULT);
            long generation = whole.generation();
            return () -> ByteBuffer.allocate(Long.BYTES).putLong(0, generation);
        }));
    }

    @Override
    public CompletableFuture<Void> abort(UploadHandle upload, Path file) {
        checkPath(file);
        String id = idOf(upload);
        return FutureIO.eval(() -> files.call(file, (names, path, at) -> {
            names.bucket(at).abortUpload(at.path(), id);
            return null;
        }));
    }

    @Override
    public CompletableFuture<Integer> abortUploadsUnderPath(Path directory) {
        return FutureIO.eval(() -> files.call(
                directory, (names, path, at) -> abortAll(names.bucket(at), at.isBucket() ? "" : at.path() + "/")));
    }

    /** Lists one directory at a time, as enforced modes require. Leaves what belongs to other users. */
    private static int abortAll(OzoneBucket bucket, String prefix) {
        int aborted = 0;
        UploadPage page = bucket.listUploads(prefix, "", "", "/", 0);
        while (true) {
            for (UploadInfo upload : page.uploads()) {
                aborted += unlessDenied(() -> {
                    bucket.abortUpload(upload.key(), upload.uploadId());
                    return 1;
                });
            }
            for (String below : page.commonPrefixes()) {
                aborted += unlessDenied(() -> abortAll(bucket, below));
            }
            if (!page.truncated()) {
                return aborted;
            }
            page = bucket.listUploads(prefix, page.nextKey(), page.nextUploadId(), "/", 0);
        }
    }

    private static int unlessDenied(IntSupplier aborts) {
        try {
            return aborts.getAsInt();
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.PERMISSION_DENIED) {
                throw e;
            }
            return 0;
        }
    }

    private static void copy(InputStream content, KeyOutputStream part) throws IOException {
        MessageDigest md5 = md5();
        byte[] buffer = new byte[COPIED_BYTES];
        for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
            md5.update(buffer, 0, count);
            part.write(buffer, 0, count);
        }
        part.setEtag(HexFormat.of().formatHex(md5.digest()));
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has MD5", e);
        }
    }

    private String idOf(UploadHandle upload) {
        checkUploadId(upload.toByteArray());
        return text(upload.bytes());
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
