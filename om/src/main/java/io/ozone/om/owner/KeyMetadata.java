package io.ozone.om.owner;

import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Reads and edits single entries of a key's metadata. */
public final class KeyMetadata {
    private KeyMetadata() {}

    /** Empty without such an entry. */
    public static String value(Key key, String name) {
        for (KeyValue entry : key.getMetadataList()) {
            if (entry.getKey().equals(name)) {
                return entry.getValue();
            }
        }
        return "";
    }

    /** An empty value removes the entry. */
    static Key with(Key key, String name, String value) {
        if (value(key, name).equals(value)) {
            return key;
        }
        List<KeyValue> metadata = new ArrayList<>(key.getMetadataList());
        metadata.removeIf(entry -> entry.getKey().equals(name));
        if (!value.isEmpty()) {
            metadata.add(entry(name, value));
            metadata.sort(Comparator.comparing(KeyValue::getKey));
        }
        return key.toBuilder().clearMetadata().addAllMetadata(metadata).build();
    }

    static KeyValue entry(String name, String value) {
        return KeyValue.newBuilder().setKey(name).setValue(value).build();
    }
}
