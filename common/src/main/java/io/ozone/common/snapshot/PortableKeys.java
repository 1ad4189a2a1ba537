package io.ozone.common.snapshot;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ozone.wire.om.Key;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The fields of a key's row that a second site copies. Each cluster has its own values of the others. */
@NullMarked
public final class PortableKeys {
    /** These tell the content. A copy gets them with its bytes. */
    private static final List<FieldDescriptor> CONTENT =
            fields("version_id delete_marker length etag created_millis upload_id parts encryption");

    private static final List<FieldDescriptor> ATTRIBUTES = fields(
            "modified_millis written_millis renamed_millis"
                    + " noncurrent_millis owner stored_by_owner metadata tags lock implicit attributes extended_attributes acl_origin acls");

    private PortableKeys() {}

    private static List<FieldDescriptor> fields(String names) {
        return Arrays.stream(names.split(" "))
                .map(Key.getDescriptor()::findFieldByName)
                .collect(Collectors.toList());
    }

    /** The row with only the fields that are copied. */
    public static Key.Builder of(Key row) {
        return withAll(Key.newBuilder(), row);
    }

    public static Key.Builder withAll(Key.Builder row, Key portable) {
        return withAttributes(copy(CONTENT, portable, row), portable);
    }

    public static Key.Builder withAttributes(Key.Builder row, Key portable) {
        return copy(ATTRIBUTES, portable, row);
    }

    private static Key.Builder copy(List<FieldDescriptor> fields, Key from, Key.Builder to) {
        for (FieldDescriptor field : fields) {
            if (field.isRepeated() || from.hasField(field)) {
                to.setField(field, from.getField(field));
            } else {
                to.clearField(field);
            }
        }
        return to;
    }

    /**
     * What is equal in two portable rows exactly when their bytes are. A writer chooses the ETag and can set the
     * modification time, but not the time of the write.
     */
    public static Key content(Key portable) {
        Key.Builder content = copy(CONTENT, portable, Key.newBuilder())
                .setWrittenMillis(
                        portable.getWrittenMillis() != 0 ? portable.getWrittenMillis() : portable.getModifiedMillis());
        if (portable.hasEncryption()) {
            // Each cluster wraps the data key itself.
            content.getEncryptionBuilder().clearWrappedKey().clearProvider();
        }
        return content.build();
    }

    public static Key attributes(Key portable) {
        return withAttributes(Key.newBuilder(), portable).build();
    }
}
