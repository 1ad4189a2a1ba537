package io.ozone.om.command.path;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.command.key.NewDirectories;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ExtendedAttribute;
import io.ozone.wire.om.FileAttributes;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.Volume;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Changes the owner, group, mode or extended attributes of a file or directory. */
@NullMarked
public final class SetAttributes {
    public static final int MAX_EXTENDED_BYTES = 64 << 10;

    private SetAttributes() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        SetAttributesCommand command = whole.getSetAttributes();
        AttributeChange change = command.getChange();
        if (command.getBucket().isEmpty()) {
            Volume.Builder volume = Namespace.volume(tx, command.getVolume()).toBuilder();
            change(volume.getAttributesBuilder(), change);
            tx.put(OmTables.VOLUMES, Rows.volume(command.getVolume()), volume.build());
            return OmReply.getDefaultInstance();
        }
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Tx stored = TreeTx.of(tx).stored();
        PathEntry found = find(stored, bucket, command);
        if (command.getOnlyOwn()
                && !found.key().getOwner().equals(whole.getCaller().getUser())) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED, "Only the owner of '" + command.getPath() + "' may change it");
        }
        if (change.equals(AttributeChange.getDefaultInstance())) {
            return OmReply.getDefaultInstance();
        }
        Key.Builder key = found.key().toBuilder().setUpdateId(stamp.index());
        change(key.getAttributesBuilder(), change);
        if (change.hasOwner()) {
            key = withOwner(stamp, bucket, key, change.getOwner());
        }
        if (key.getImplicit()) {
            // It would vanish with its last key, and come back without its attributes.
            Quotas.checkGrowth(tx, bucket, 0, 1);
            key.clearImplicit().setReplication(bucket.getReplication());
            tx.put(OmTables.BUCKETS, Rows.bucket(command.getVolume(), command.getBucket()), Quotas.used(bucket, 0, 1));
        }
        if (change.hasSetExtended() || change.hasRemoveExtended()) {
            changeExtended(key, command.getPath(), change);
        }
        if (found.row().isEmpty()) {
            tx.put(
                    OmTables.BUCKETS,
                    Rows.bucket(command.getVolume(), command.getBucket()),
                    bucket.toBuilder().setAttributes(key.getAttributes()).build());
        } else {
            stored.put(command.getSession() == 0 ? OmTables.KEYS : OmTables.OPEN_KEYS, found.row(), key.build());
        }
        if (change.getEnforced()) {
            shareTrash(tx, stamp, Namespace.bucket(tx, command.getVolume(), command.getBucket()));
        }
        return OmReply.getDefaultInstance();
    }

    /** The row that the command changes, which is a session's for a file that is being created. */
    public static PathEntry find(Reader stored, Bucket bucket, SetAttributesCommand command) {
        String path = command.getPath();
        // Buckets without directories have a mode too.
        if (path.isEmpty() && !command.getChange().getEnforced()) {
            return new PathEntry("", "", PathEntry.rootOf(bucket));
        }
        if (command.getSession() == 0) {
            return PathEntry.require(stored, bucket, path);
        }
        return FileClaims.find(stored, bucket, path).stream()
                .filter(claim -> claim.session().getObjectId() == command.getSession())
                .map(claim -> new PathEntry(claim.row(), path, claim.session()))
                .findAny()
                .orElseThrow(() -> new Refusal(
                        ErrorCode.SESSION_NOT_FOUND,
                        "Session " + command.getSession() + " is not creating '" + path + "'"));
    }

    private static Key.Builder withOwner(Stamp stamp, Bucket bucket, Key.Builder key, String owner) {
        if (key.getAttributes().getGroup().isEmpty()) {
            key.getAttributesBuilder().setGroup(key.getOwner());
        }
        if (stamp.version() >= ClusterVersion.ONE_ACCESS_MODEL) {
            return KeyOwners.givenTo(bucket, key.build(), owner).toBuilder();
        }
        // Version 3 keeps the former owner for S3, and readers know by this entry that its rights have ended.
        Map<String, KeyValue> metadata = new TreeMap<>();
        metadata.put(
                GatewayMetadata.OWNER,
                KeyValue.newBuilder()
                        .setKey(GatewayMetadata.OWNER)
                        .setValue(key.getOwner())
                        .build());
        key.getMetadataList().forEach(entry -> metadata.put(entry.getKey(), entry));
        return key.setOwner(owner).clearMetadata().addAllMetadata(metadata.values());
    }

    private static void shareTrash(Tx tx, Stamp stamp, Bucket bucket) {
        PathEntry trash =
                NewDirectories.create(tx, stamp, bucket, Directories.TRASH, bucket.getOwner(), Optional.empty());
        TreeTx.of(tx).stored().put(OmTables.KEYS, trash.row(), Directories.asSharedTrash(bucket, trash.key()));
    }

    private static void change(FileAttributes.Builder attributes, AttributeChange change) {
        if (change.hasGroup()) {
            attributes.setGroup(change.getGroup());
        }
        if (change.hasMode()) {
            attributes.setMode(change.getMode());
        }
        if (change.hasAccessedMillis()) {
            attributes.setAccessedMillis(change.getAccessedMillis());
        }
        if (change.hasEntriesMillis()) {
            attributes.setEntriesMillis(change.getEntriesMillis());
        }
        if (change.hasEnforced()) {
            attributes.setEnforced(change.getEnforced());
        }
    }

    private static void changeExtended(Key.Builder key, String path, AttributeChange change) {
        Map<String, ExtendedAttribute> all = new TreeMap<>();
        key.getExtendedAttributesList().forEach(attribute -> all.put(attribute.getName(), attribute));
        String name = change.hasSetExtended() ? change.getSetExtended().getName() : change.getRemoveExtended();
        boolean existed = all.remove(name) != null;
        if (change.hasExtendedExists() && change.getExtendedExists() != existed) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "'" + path + (existed ? "' already has the" : "' has no") + " extended attribute " + name);
        }
        if (change.hasSetExtended()) {
            all.put(name, change.getSetExtended());
        }
        if (all.values().stream()
                        .mapToLong(ExtendedAttribute::getSerializedSize)
                        .sum()
                > MAX_EXTENDED_BYTES) {
            throw new Refusal(
                    ErrorCode.ENTITY_TOO_LARGE,
                    "The extended attributes of '" + path + "' can have " + MAX_EXTENDED_BYTES + " bytes together");
        }
        key.clearExtendedAttributes().addAllExtendedAttributes(all.values());
    }
}
