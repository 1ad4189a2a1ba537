package io.ozone.om.command.acl;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.Acls;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclList;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Prefix;
import io.ozone.wire.om.Volume;
import java.util.List;

/** Changes the ACL of a volume, bucket, prefix or key. Replies with the entries that it has then. */
public final class ChangeAcl {
    private static final int MAX_ENTRIES = 1000;

    private ChangeAcl() {}

    public static OmReply apply(Tx tx, Stamp stamp, ChangeAclCommand command) {
        if (command.getObject() == AclObject.KEY_ACL || command.getObject() == AclObject.PREFIX_ACL) {
            // Gateways ask about the entries only in buckets that may have any.
            tx.get(OmTables.BUCKETS, Rows.bucket(command.getVolume(), command.getBucket()))
                    .filter(bucket -> bucket.getUnified() && !bucket.getKeyAcls())
                    .ifPresent(bucket ->
                            put(tx, bucket.toBuilder().setKeyAcls(true).build()));
        }
        List<AclEntry> acls = switch (command.getObject()) {
            case VOLUME_ACL -> ofVolume(tx, command);
            case BUCKET_ACL -> ofBucket(tx, command);
            case PREFIX_ACL -> ofPrefix(tx, stamp, command);
            case KEY_ACL -> ofKey(tx, stamp, command);
            case ACL_OBJECT_UNSPECIFIED, UNRECOGNIZED ->
                throw new Refusal(ErrorCode.INVALID_ARGUMENT, "The command does not say what the ACL is of");
        };
        return OmReply.newBuilder()
                .setAcls(AclList.newBuilder().addAllAcls(acls))
                .build();
    }

    private static List<AclEntry> ofVolume(Tx tx, ChangeAclCommand command) {
        Volume volume = Namespace.volume(tx, command.getVolume());
        List<AclEntry> acls = changed(volume.getAclsList(), command);
        tx.put(
                OmTables.VOLUMES,
                Rows.volume(volume.getName()),
                volume.toBuilder().clearAcls().addAllAcls(acls).build());
        return acls;
    }

    private static List<AclEntry> ofBucket(Tx tx, ChangeAclCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        List<AclEntry> acls = changed(bucket.getAclsList(), command);
        put(tx, bucket.toBuilder().clearAcls().addAllAcls(acls).build());
        return acls;
    }

    private static List<AclEntry> ofPrefix(Tx tx, Stamp stamp, ChangeAclCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        if (Directories.areIn(bucket)) {
            return ofPath(tx, stamp, bucket, command);
        }
        String row = Rows.key(command.getVolume(), command.getBucket(), command.getName());
        List<AclEntry> old =
                tx.get(OmTables.PREFIXES, row).map(Prefix::getAclsList).orElse(List.of());
        List<AclEntry> acls = changed(old, command);
        if (acls.isEmpty()) {
            tx.delete(OmTables.PREFIXES, row);
            return acls;
        }
        tx.put(OmTables.PREFIXES, row, Prefix.newBuilder().addAllAcls(acls).build());
        if (!bucket.getPrefixAcls()) {
            put(tx, bucket.toBuilder().setPrefixAcls(true).build());
        }
        return acls;
    }

    private static List<AclEntry> ofKey(Tx tx, Stamp stamp, ChangeAclCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        if (Directories.areIn(bucket)) {
            return ofPath(tx, stamp, bucket, command);
        }
        Key key = Namespace.key(tx, command.getVolume(), command.getBucket(), command.getName());
        if (key.getDeleteMarker()) {
            throw Namespace.noKey(command.getVolume(), command.getBucket(), command.getName());
        }
        List<AclEntry> acls = changed(key.getAclsList(), command);
        tx.put(
                OmTables.KEYS,
                Rows.key(command.getVolume(), command.getBucket(), command.getName()),
                with(key, stamp, acls));
        return acls;
    }

    /** Of a file or directory. */
    private static List<AclEntry> ofPath(Tx tx, Stamp stamp, Bucket bucket, ChangeAclCommand command) {
        Tx stored = TreeTx.of(tx).stored();
        String name = command.getName();
        PathEntry found =
                PathEntry.require(stored, bucket, name.endsWith("/") ? name.substring(0, name.length() - 1) : name);
        if (!found.isDirectory() && name.endsWith("/")) {
            throw new Refusal(ErrorCode.NOT_A_DIRECTORY, "'" + found.path() + "' is a file, not a directory");
        }
        List<AclEntry> acls = changed(found.key().getAclsList(), command);
        stored.put(OmTables.KEYS, found.row(), with(found.key(), stamp, acls));
        return acls;
    }

    private static Key with(Key key, Stamp stamp, List<AclEntry> acls) {
        return key.toBuilder()
                .setUpdateId(stamp.index())
                .clearAcls()
                .addAllAcls(acls)
                .build();
    }

    private static List<AclEntry> changed(List<AclEntry> old, ChangeAclCommand command) {
        List<AclEntry> acls = command.getChange() == AclChange.SET_ACL ? List.of() : old;
        for (AclEntry entry : command.getAclsList()) {
            acls = command.getChange() == AclChange.REMOVE_ACL ? Acls.remove(acls, entry) : Acls.add(acls, entry);
        }
        if (acls.size() > MAX_ENTRIES) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "An ACL has at most " + MAX_ENTRIES + " entries, not " + acls.size() + "; use groups");
        }
        return acls;
    }

    private static void put(Tx tx, Bucket bucket) {
        tx.put(OmTables.BUCKETS, Rows.bucket(bucket.getVolume(), bucket.getName()), bucket);
    }
}
