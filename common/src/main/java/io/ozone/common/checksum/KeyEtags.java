package io.ozone.common.checksum;

import io.ozone.wire.om.Key;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Gives each key an ETag, also if its writer gave none. Clients keep these, so the formula must not change. */
@NullMarked
public final class KeyEtags {
    private static final String MD5_OF_NOTHING = "d41d8cd98f00b204e9800998ecf8427e";

    private KeyEtags() {}

    /** Changes with the key's bytes, and not with its name. Empty for a delete marker. */
    public static String of(Key key) {
        if (!key.getEtag().isEmpty() || key.getDeleteMarker()) {
            return key.getEtag();
        }
        if (key.getLength() == 0) {
            return MD5_OF_NOTHING;
        }
        // Between two reopenings a file only grows.
        byte[] identity = ByteBuffer.allocate(4 * Long.BYTES)
                .putLong(key.getObjectId())
                .putLong(key.getCreatedMillis())
                .putLong(key.getReopenedId())
                .putLong(key.getLength())
                .array();
        // By the suffix, S3 clients know that this is not the MD5 of the bytes.
        return UUID.nameUUIDFromBytes(identity).toString().replace("-", "") + "-1";
    }
}
