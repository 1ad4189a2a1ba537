package io.ozone.om.security;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.ozone.common.acl.Right;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.kv.Table;
import io.ozone.om.Commands;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclType;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.SnapshotSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Draws commands and queries of every kind from their descriptors, so that a new one is drawn without a change here.
 */
final class RandomCalls {
    static final String VOLUME = "va";
    static final List<String> BUCKETS = List.of("flat", "versions", "tree");
    static final List<String> NAMES = List.of("top", "gone", "dir/f", "dir/sub/g", "made/h", "new", "dir/new");

    static final List<String> SNAPSHOTS = List.of("s0", "s1");
    private static final List<String> OTHER_NAMES = List.of("dir", "dir/sub", "made", "no/new");
    private static final List<String> SPELLINGS =
            List.of("%s/", "%s/", "%s//", "%s//", "/%s", "./%s", "%s/.", "dir/../%s", "", "/");

    private static final List<Right> RIGHTS =
            List.of(Right.READ, Right.WRITE, Right.CREATE, Right.LIST, Right.DELETE, Right.READ_ACL, Right.WRITE_ACL);

    private final Random random;
    private RightsModel rows;
    private String bucket;
    private String name;
    private long session;
    private String upload;

    RandomCalls(Random random) {
        this.random = random;
    }

    /** @param whole OmCommand or OmQuery */
    Message next(Message whole, RightsModel current) {
        rows = current;
        List<FieldDescriptor> kinds =
                whole.getDescriptorForType().getOneofs().get(0).getFields();
        // A hole in the calls about ACLs opens all others.
        FieldDescriptor which = random.nextInt(6) > 0
                ? pick(kinds)
                : pick(kinds.stream()
                        .filter(one -> one.getName().endsWith("_acl"))
                        .toList());
        Descriptor kind = which.getMessageType();
        boolean needsTree =
                kind.getFields().stream().anyMatch(field -> field.getName().endsWith("path"));
        bucket = needsTree && random.nextInt(8) > 0 ? "tree" : pick(BUCKETS);
        name = random.nextInt(whole instanceof OmQuery ? 4 : 30) == 0
                ? SnapshotPath.prefixOf(pick(SNAPSHOTS)) + name()
                : name();
        session = random.nextInt(200);
        upload = "";
        if (kind.findFieldByName("session") != null) {
            aimAt(OmTables.OPEN_KEYS, '/', id -> session = Long.parseLong(id));
        } else if (kind.findFieldByName("upload_id") != null
                && (random.nextInt(4) == 0 || !kind.getName().startsWith("CreateKey"))) {
            aimAt(OmTables.UPLOADS, '\0', id -> upload = id);
        }
        Message.Builder call = whole.toBuilder();
        return call.setField(which, fill(call.newBuilderForField(which))).build();
    }

    private void aimAt(Table<String, ?> table, char separator, Consumer<String> id) {
        if (!rows.rows(table).isEmpty()) {
            String row = pick(List.copyOf(rows.rows(table).keySet()));
            bucket = row.split("/")[2];
            name = row.substring(Rows.bucketOf(row).length() + 1, row.lastIndexOf(separator));
            id.accept(row.substring(row.lastIndexOf(separator) + 1));
        }
    }

    private Message fill(Message.Builder message) {
        boolean linked = random.nextInt(5) == 0;
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            Object value = switch (field.getName()) {
                case "volume" -> linked ? "links" : VOLUME;
                case "bucket" ->
                    random.nextInt(message instanceof CreateBucketCommand.Builder ? 2 : 20) == 0 ? "other" : bucket;
                case "key", "path", "from_key", "from_path", "name", "keys" ->
                    field.getJavaType() == FieldDescriptor.JavaType.STRING ? name : null;
                case "to_key", "to_path", "source_path" -> name();
                case "prefix" -> name.substring(0, random.nextInt(name.length() + 1));
                case "start_after", "key_marker" -> random.nextInt(4) == 0 ? name() : null;
                case "session" ->
                    message instanceof SetAttributesCommand.Builder && random.nextInt(4) > 0 ? 0L : session;
                case "upload_id" -> upload;
                case "part_number" -> upload.isEmpty() ? 0 : 1;
                case "parts" -> Commands.part(1, Commands.md5(1));
                case "etag" -> Commands.md5(1);
                case "version_id" ->
                    version(message.getDescriptorForType().getName().equals("VersionName"));
                case "owner", "user", "access_id" ->
                    random.nextBoolean() ? pick(List.of("alice", "bob", "robot")) : null;
                case "secret" -> "secret";
                case "snapshot", "from_snapshot", "to_snapshot" -> pick(SNAPSHOTS);
                case "scope" -> random.nextBoolean() ? name : null;
                case "schedule" ->
                    SnapshotSchedule.newBuilder().setHourly(random.nextInt(3)).build();
                case "count" -> 1;
                case "modified_millis", "namespace_quota" -> 1_000_000L + random.nextInt(9);
                case "tags" -> Commands.pair("tag", "v" + random.nextInt(9));
                case "entry" -> metadata();
                case "metadata" -> random.nextInt(4) == 0 ? metadata() : null;
                case "configuration" -> Commands.tagging("<Tagging/>");
                case "acls" -> entries().get(0);
                case "versions", "commit" -> random.nextBoolean() ? fill(message.newBuilderForField(field)) : null;
                case "file" ->
                    bucket.equals("tree") && random.nextBoolean() ? fill(message.newBuilderForField(field)) : null;
                case "object", "change" ->
                    field.getJavaType() == FieldDescriptor.JavaType.ENUM
                            ? pick(field.getEnumType().getValues())
                            : pick(List.of(
                                            AttributeChange.newBuilder().setMode(0700),
                                            AttributeChange.newBuilder().setOwner("robot")))
                                    .build();
                case "lease" ->
                    field.getType() == FieldDescriptor.Type.FIXED64 && random.nextInt(4) > 0 ? (Object) 1L : null;
                case "kind" -> BucketConfigurationKind.TAGGING.getValueDescriptor();
                default ->
                    field.getJavaType() == FieldDescriptor.JavaType.BOOLEAN ? (Object) random.nextBoolean() : null;
            };
            if (value instanceof String && field.getJavaType() == FieldDescriptor.JavaType.LONG) {
                // Hidden snapshots have only numbers.
                value = (long) random.nextInt(100);
            }
            if (value != null && field.isRepeated()) {
                message.addRepeatedField(field, value);
            } else if (value != null) {
                message.setField(field, value);
            }
        }
        if (message instanceof CreateKeyCommand.Builder create && random.nextBoolean()) {
            // Few random names exist.
            String from = Stream.generate(this::name)
                    .limit(8)
                    .filter(one -> generation(one) != 0)
                    .findFirst()
                    .orElse(name);
            Key source = rows.rows(OmTables.KEYS).get(Rows.key(VOLUME, bucket, from));
            if (source != null && create.hasCommit()) {
                create.setSourceKey(from)
                        .setSourceGeneration(source.getUpdateId())
                        .setReplication(source.getReplication());
                create.getCommitBuilder().setLength(source.getLength());
            }
        }
        if (message instanceof RenameKeyCommand.Builder rename && random.nextBoolean()) {
            rename.setFromGeneration(generation(name)).setReplacedGeneration(generation(rename.getToKey()));
        }
        if (message instanceof CommitKeyCommand.Builder commit && commit.getAppend()) {
            commit.setAppend(generation(name) != 0 && random.nextBoolean());
            if (commit.getAppend()) {
                commit.getConditionBuilder().setUpdateId(generation(name));
            }
        }
        return message.build();
    }

    private long generation(String key) {
        return rows.rows(OmTables.KEYS)
                .getOrDefault(Rows.key(VOLUME, bucket, key), Key.getDefaultInstance())
                .getUpdateId();
    }

    /** Gives Bob one or two rights, or all but one on an object and in it. */
    List<AclEntry> entries() {
        AclEntry.Builder entry = AclEntry.newBuilder().setType(AclType.ACL_USER).setName("bob");
        if (random.nextInt(3) > 0) {
            int first = pick(RIGHTS).bit();
            return List.of(entry.setRights(first | pick(RIGHTS).bit())
                    .setDefaultScope(random.nextInt(3) == 0)
                    .build());
        }
        entry.setRights(
                RIGHTS.stream().mapToInt(Right::bit).sum() - pick(RIGHTS).bit());
        return List.of(entry.build(), entry.setDefaultScope(true).build());
    }

    private KeyValue metadata() {
        return Commands.pair(pick(List.of("color", "ozone-acl", "ozone-owner")), "v" + random.nextInt(9));
    }

    private String name() {
        String plain = pick(random.nextInt(4) == 0 ? OTHER_NAMES : NAMES);
        return random.nextInt(3) == 0 ? pick(SPELLINGS).replace("%s", random.nextBoolean() ? plain : "dir") : plain;
    }

    private String version(boolean required) {
        List<String> ids = new ArrayList<>(List.of(Versions.NULL_ID));
        rows.rows(OmTables.VERSIONS).forEach((row, version) -> {
            if (Rows.keyName(row).equals(name)) {
                ids.add(Versions.id(version));
            }
        });
        return required || bucket.equals("versions") && random.nextBoolean() ? pick(ids) : "";
    }

    <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
