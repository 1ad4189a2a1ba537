package io.ozone.server.audit;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes those fields of a message into an audit line that say what it is about.
 *
 * <p>Only fields with a name in this list are written, so one that is added to a message stays out of the log until
 * somebody has decided that it is neither secret nor a customer's content.
 */
final class ShownFields {
    private static final Set<String> NAMES = Set.of(
            // The namespace.
            "volume",
            "bucket",
            "key",
            "keys",
            "path",
            "from_key",
            "to_key",
            "from_path",
            "to_path",
            "prefix",
            "version_id",
            "versions",
            "upload_id",
            "snapshot",
            "from_snapshot",
            "to_snapshot",
            "scope",
            "source_key",
            "part_number",
            "source",
            "source_path",
            // What changes.
            "length",
            "owner",
            "space_quota",
            "namespace_quota",
            "rate_limit",
            "requests_per_second",
            "bytes_per_second",
            "layout",
            "versioning",
            "replication",
            "factor",
            "configuration",
            "kind",
            "lock",
            "retention",
            "mode",
            "until_millis",
            "legal_hold",
            "bypass_governance",
            "recursive",
            "replace",
            "read_only",
            "change",
            "group",
            "enforced",
            "set_extended",
            "remove_extended",
            // Names of secrets and keys, not their values.
            "access_id",
            "name",
            "rotate",
            "identities",
            "removed_identities",
            "user",
            // Mirrors.
            "create",
            "remote",
            "source_bucket",
            "paused",
            "request",
            "accepted_losses",
            "accepts_source",
            "read_through",
            "reverse",
            "site",
            "round",
            "follower",
            "portable",
            "endpoint",
            // Block space and groups.
            "id",
            "ids",
            "container_id",
            "container_ids",
            "local_id",
            "pipeline_id",
            "block",
            "count",
            "action",
            "all",
            "force",
            "state",
            "health",
            "suppressed",
            "datanodes",
            "datanode_uuid",
            "maintenance_end_millis",
            "role",
            "serials",
            "lifetime_millis",
            "peer",
            "peer_id",
            "raft_address",
            // The log feed, and passes to consoles.
            "after_index",
            "file",
            "uri");

    private final Map<Descriptor, List<FieldDescriptor>> fields = new ConcurrentHashMap<>();

    /** @param subject a message, or an id */
    void write(AuditLine line, Object subject) {
        if (subject instanceof Message message) {
            write(line, "", message);
        } else {
            line.with("id", subject.toString());
        }
    }

    private void write(AuditLine line, String prefix, Message message) {
        for (FieldDescriptor field : fields.computeIfAbsent(message.getDescriptorForType(), ShownFields::shownOf)) {
            if (field.isRepeated()) {
                for (Object value : (List<?>) message.getField(field)) {
                    write(line, prefix, field, value);
                }
            } else if (isTold(message, field)) {
                write(line, prefix, field, message.getField(field));
            }
        }
    }

    private void write(AuditLine line, String prefix, FieldDescriptor field, Object value) {
        if (value instanceof Message child) {
            write(line, prefix + field.getName() + ".", child);
        } else {
            line.with(prefix.isEmpty() ? field.getName() : prefix + field.getName(), value.toString());
        }
    }

    /** False and an enum's first constant can be what was asked for; zero and an empty text mean nothing is set. */
    private static boolean isTold(Message message, FieldDescriptor field) {
        if (field.hasPresence()) {
            return message.hasField(field);
        }
        return switch (field.getJavaType()) {
            case BOOLEAN -> true;
            case ENUM ->
                message.hasField(field)
                        || !field.getEnumType().getValues().get(0).getName().endsWith("_UNSPECIFIED");
            default -> message.hasField(field);
        };
    }

    private static List<FieldDescriptor> shownOf(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> NAMES.contains(field.getName()))
                .filter(field -> field.getJavaType() != JavaType.BYTE_STRING)
                .filter(field -> !field.getOptions().getDebugRedact())
                .toList();
    }
}
