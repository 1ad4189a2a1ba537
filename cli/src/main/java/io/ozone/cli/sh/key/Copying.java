package io.ozone.cli.sh.key;

import io.ozone.cli.sh.transfer.Progress;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.Condition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Copies a key with its metadata, tags and ETag. The data passes through this process. */
final class Copying {
    private Copying() {}

    static KeyInfo copy(
            OzoneBucket source, KeyInfo from, OzoneBucket target, String to, PutOptions options, Progress progress)
            throws IOException {
        return copy(source, from, target, to, options, progress, like -> target.put(to, like));
    }

    /** @param open begins to write the copy */
    static KeyInfo copy(
            OzoneBucket source,
            KeyInfo from,
            OzoneBucket target,
            String to,
            PutOptions options,
            Progress progress,
            Function<PutOptions, KeyOutputStream> open)
            throws IOException {
        Map<String, String> metadata = new LinkedHashMap<>(from.metadata());
        if (source != target || !to.equals(from.name())) {
            // As in S3, a copy gets neither the ACL nor the owner of its source.
            metadata.keySet().removeAll(GatewayMetadata.NAMES);
        }
        PutOptions like = options.withExpectedLength(from.length())
                .withMetadata(metadata)
                .withTags(from.tags())
                .withEtag(from.etag());
        try (KeyInputStream in = source.get(from, 0, from.length())) {
            KeyOutputStream out = open.apply(like);
            try {
                for (ByteBuffer run = in.next(); run != null; run = in.next()) {
                    progress.add(run.remaining());
                    out.write(run);
                }
            } catch (IOException | RuntimeException e) {
                out.abort();
                throw e;
            }
            out.close();
            return out.info();
        }
    }

    /**
     * A copy of a key onto itself must not undo a write that happens meanwhile. Links and host names hide whether two
     * buckets are the same, so every copy to an existing key of the same name is conditional.
     */
    static Condition condition(String from, OzoneBucket target, String to) {
        if (!from.equals(to)) {
            return Condition.getDefaultInstance();
        }
        try {
            return Condition.newBuilder()
                    .setUpdateId(target.head(to).generation())
                    .build();
        } catch (OzoneException e) {
            // A key that is missing or that this user can't read is not the source.
            if (e.code() == ErrorCode.KEY_NOT_FOUND || e.code() == ErrorCode.PERMISSION_DENIED) {
                return Condition.getDefaultInstance();
            }
            throw e;
        }
    }
}
