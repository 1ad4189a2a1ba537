package io.ozone.common.version;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.ozone.common.erasure.Schemes;
import io.ozone.wire.Replication;
import io.ozone.wire.SchemaOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Keeps fields out of a message until the cluster version of their option {@code since} is active. */
public final class Since {
    /** For each message type: the fields that are newer than the first version, or can contain such fields. */
    private static final Map<Descriptor, List<FieldDescriptor>> WATCHED = new ConcurrentHashMap<>();

    private Since() {}

    /** @throws io.ozone.common.error.OzoneException if the message has a field of a later version */
    public static void require(MessageLite message, int active) {
        if (active < ClusterVersion.LATEST && message instanceof Message full) {
            strip(
                    full,
                    active,
                    (field, since) -> ClusterVersion.requireActive(
                            "'" + field.getName() + "' in "
                                    + field.getContainingType().getName(),
                            since,
                            active));
        }
    }

    /** The message as a release of the active version understands it. */
    @SuppressWarnings("unchecked")
    public static <M extends MessageLite> M strip(M message, int active) {
        return active < ClusterVersion.LATEST && message instanceof Message full
                ? (M) strip(full, active, (field, since) -> {})
                : message;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged message is returned as it is
    private static Message strip(Message message, int active, BiConsumer<FieldDescriptor, Integer> removing) {
        Message kept = message;
        for (FieldDescriptor field : WATCHED.computeIfAbsent(message.getDescriptorForType(), Since::watched)) {
            if (field.isRepeated() ? message.getRepeatedFieldCount(field) == 0 : !message.hasField(field)) {
                continue;
            }
            List<?> values = field.isRepeated() ? (List<?>) message.getField(field) : List.of(message.getField(field));
            int since = Math.max(
                    of(field), values.stream().mapToInt(Since::ofValue).max().orElse(0));
            if (since > active) {
                removing.accept(field, since);
                kept = kept.toBuilder().clearField(field).build();
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                List<Message> inner = values.stream()
                        .map(value -> strip((Message) value, active, removing))
                        .toList();
                if (IntStream.range(0, inner.size()).anyMatch(i -> inner.get(i) != values.get(i))) {
                    kept = kept.toBuilder()
                            .setField(field, field.isRepeated() ? inner : inner.get(0))
                            .build();
                }
            }
        }
        return kept;
    }

    private static List<FieldDescriptor> watched(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> leadsToNewer(field, new HashSet<>()))
                .toList();
    }

    private static boolean leadsToNewer(FieldDescriptor field, Set<Descriptor> visited) {
        return of(field) > ClusterVersion.FIRST
                || (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && field.getMessageType().equals(Replication.getDescriptor()))
                || switch (field.getJavaType()) {
                    case ENUM ->
                        field.getEnumType().getValues().stream()
                                .anyMatch(value -> ofValue(value) > ClusterVersion.FIRST);
                    case MESSAGE ->
                        visited.add(field.getMessageType())
                                && field.getMessageType().getFields().stream()
                                        .anyMatch(inner -> leadsToNewer(inner, visited));
                    default -> false;
                };
    }

    private static int of(FieldDescriptor field) {
        return field.getOptions().getExtension(SchemaOptions.since);
    }

    private static int ofValue(Object value) {
        if (value instanceof Replication replication) {
            return Schemes.isNewCode(replication) ? ClusterVersion.REWRITING : 0;
        }
        return value instanceof EnumValueDescriptor constant
                ? constant.getOptions().getExtension(SchemaOptions.valueSince)
                : 0;
    }
}
