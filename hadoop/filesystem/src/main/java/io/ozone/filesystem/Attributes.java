package io.ozone.filesystem;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.FileEntry;
import io.ozone.client.OzoneClient;
import io.ozone.client.PathAttributes;
import io.ozone.client.VolumeChange;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.ExtendedAttribute;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.hadoop.fs.XAttrSetFlag;
import org.apache.hadoop.fs.permission.FsAction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes and checks owners, modes, times and extended attributes. */
@NullMarked
record Attributes(Namespace names, OzoneClient client, OpenFiles openFiles) {
    private static final Logger LOG = LoggerFactory.getLogger(Attributes.class);

    void setMode(Location at, int mode) {
        change(at, AttributeChange.newBuilder().setMode(mode));
    }

    /** Copies set the owner that a file has already, for which they need no right. */
    void setOwner(Location at, @Nullable String owner, @Nullable String group) {
        Optional<FileEntry> stored = writerOf(at).isPresent() ? Optional.empty() : Optional.of(names.get(at));
        AttributeChange.Builder change = AttributeChange.newBuilder();
        boolean newOwner =
                owner != null && !owner.equals(stored.map(FileEntry::owner).orElse(client.user()));
        if (owner != null && newOwner && at.isBucket()) {
            requireOwnerOfSource(at, owner);
        }
        if (group != null
                && (newOwner || !group.equals(stored.map(EntryStatus::groupOf).orElse("")))) {
            change.setGroup(group);
        }
        if (newOwner && at.isInBucket()) {
            requireTrustedLinks(at);
            change.setOwner(owner);
        }
        if (newOwner || change.hasGroup()) {
            change(at, change);
        }
        if (newOwner && at.isBucket()) {
            client.setBucket(at.volume(), at.bucket(), BucketChange.NONE.withOwner(owner));
        } else if (newOwner && at.isVolume()) {
            client.setVolume(at.volume(), VolumeChange.NONE.withOwner(owner));
        }
    }

    /** A link is not followed, or {@code -chown -R} of a volume would give away any bucket that its user has linked. */
    private void requireOwnerOfSource(Location at, String owner) {
        BucketInfo source = names.source(at);
        Location real = new Location(source.volume(), source.name(), "");
        if (!real.equals(at) && !source.owner().equals(owner)) {
            throw ErrorCode.INVALID_BUCKET_STATE.failure("%s is a link; change the owner of %s first", at, real);
        }
    }

    /** {@code -chown -R} descends into a link that has the new owner already. */
    private void requireTrustedLinks(Location at) {
        List<BucketInfo> chain = names.chain(at);
        BucketInfo source = chain.get(chain.size() - 1);
        for (BucketInfo link : chain.subList(0, chain.size() - 1)) {
            // The owner of a volume can give its links to anybody.
            for (String user :
                    List.of(link.owner(), client.volume(link.volume()).owner())) {
                if (!user.equals(source.owner()) && !user.equals(client.user())) {
                    throw ErrorCode.INVALID_BUCKET_STATE.failure(
                            "%s lies behind a link of %s to a bucket of %s; change its owner as %s",
                            at, user, source.owner(), new Location(source.volume(), source.name(), at.path()));
                }
            }
        }
    }

    /** A negative time stays as it is. */
    void setTimes(Location at, long modifiedMillis, long accessedMillis) {
        AttributeChange.Builder change = AttributeChange.newBuilder();
        if (modifiedMillis >= 0 && at.isInBucket()) {
            names.bucket(at).files().setModified(at.path(), modifiedMillis);
        } else if (modifiedMillis >= 0) {
            change.setEntriesMillis(Math.max(1, modifiedMillis));
        }
        if (accessedMillis >= 0) {
            change.setAccessedMillis(accessedMillis);
        }
        if (change.hasEntriesMillis() || change.hasAccessedMillis()) {
            change(at, change);
        }
    }

    void setExtended(Location at, String name, byte @Nullable [] value, Set<XAttrSetFlag> flags) {
        AttributeChange.Builder change = AttributeChange.newBuilder()
                .setSetExtended(ExtendedAttribute.newBuilder()
                        .setName(canonical(name))
                        .setValue(value == null ? ByteString.EMPTY : ByteString.copyFrom(value)));
        if (flags.size() == 1) {
            change.setExtendedExists(flags.contains(XAttrSetFlag.REPLACE));
        }
        change(at, change);
    }

    void removeExtended(Location at, String name) {
        change(
                at,
                AttributeChange.newBuilder().setRemoveExtended(canonical(name)).setExtendedExists(true));
    }

    Map<String, byte[]> extended(Location at) {
        Map<String, byte[]> all = new TreeMap<>();
        if (at.isInBucket()) {
            of(at).extended()
                    .forEach(attribute ->
                            all.put(attribute.getName(), attribute.getValue().toByteArray()));
        } else {
            names.get(at);
        }
        return all;
    }

    Map<String, byte[]> extended(Location at, List<String> wanted) throws IOException {
        Map<String, byte[]> all = extended(at);
        Map<String, byte[]> found = new TreeMap<>();
        for (String name : wanted) {
            byte[] value = all.get(canonical(name));
            if (value == null) {
                throw new IOException(at + " has no extended attribute " + name);
            }
            found.put(name, value);
        }
        return found;
    }

    /** Asks OM, because the mode alone does not tell. */
    void checkAccess(Location at, FsAction action) {
        boolean isDirectory = names.get(at).isDirectory();
        try {
            if (action.implies(FsAction.READ) && isDirectory) {
                names.list(at, "");
            } else if (action.implies(FsAction.READ)) {
                of(at).extended();
            }
            if (action.implies(FsAction.WRITE)) {
                of(at).checkWritable(isDirectory);
            }
            if (action.implies(FsAction.EXECUTE) && isDirectory) {
                names.get(at.resolve(UUID.randomUUID().toString()));
            }
        } catch (OzoneException e) {
            if (!Namespace.isMissing(e)) {
                throw e;
            }
        }
    }

    private void change(Location at, AttributeChange.Builder change) {
        Optional<FileOutput> writer = writerOf(at);
        if (writer.isPresent()) {
            of(at).change(change.build(), writer.get().stream());
        } else {
            of(at).change(change.build());
        }
    }

    /** Whether a file that is not visible yet has left its known path, as by another client's rename. */
    boolean hasLeft(FileOutput file) {
        if (file.isSynced() || !file.stream().hasLease()) {
            return false;
        }
        try {
            // OM finds the session by its present path, also for an empty change.
            of(file.location()).change(AttributeChange.getDefaultInstance(), file.stream());
            return false;
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.SESSION_NOT_FOUND) {
                return !file.isSynced();
            }
            if (Namespace.isMissing(e) || e.code() == ErrorCode.PERMISSION_DENIED) {
                return false;
            }
            throw e;
        }
    }

    /** Programs set the mode of a file right after they have created it, when it is not visible yet. */
    private Optional<FileOutput> writerOf(Location at) {
        return openFiles.within(at).stream()
                .filter(file -> file.location().equals(at))
                .reduce((earlier, later) -> later)
                .filter(file -> !file.isSynced());
    }

    private PathAttributes of(Location at) {
        if (at.isRoot()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The root has no attributes and holds only volumes; use a volume or bucket");
        }
        return at.isVolume()
                ? client.volumeAttributes(at.volume())
                : names.bucket(at).files().attributes(at.path());
    }

    /** HDFS takes the namespace in any case. */
    private static String canonical(String name) {
        int start = name.indexOf('.') + 1;
        return name.substring(0, start).toLowerCase(Locale.ROOT) + name.substring(start);
    }
}
