package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.access.action.Action;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.owner.KeyMetadata;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.Refusal;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CheckFileQuery;
import io.ozone.wire.om.CheckWriteQuery;
import io.ozone.wire.om.ConcatFilesCommand;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListDirectoryQuery;
import io.ozone.wire.om.RecoverLeaseCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.SetPathTimeCommand;
import io.ozone.wire.om.TruncateFileCommand;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The actions that the calls of file systems need. A directory is the object whose name ends with a slash. Renaming or
 * deleting it needs the actions for every name below it.
 */
@NullMarked
final class PathActions {
    private final Reader rows;
    private final Bucket bucket;
    private final CallPermit permit;
    private final Visibility visible;
    private final DirectoryWalks.@Nullable Walker walker;
    private boolean needsWalk;

    /** @param walker null = the call will be checked again under the locks of its names, and walks only then */
    PathActions(
            Reader rows, Bucket bucket, CallPermit permit, Visibility visible, DirectoryWalks.@Nullable Walker walker) {
        this.rows = rows;
        this.bucket = bucket;
        this.permit = permit;
        this.visible = visible;
        this.walker = walker;
    }

    /** Whether the call needs a check of each entry in a directory. */
    boolean needsWalk() {
        return needsWalk;
    }

    /** Returns false for a call that is about no path. */
    boolean require(Message call) {
        switch (call) {
            case GetPathQuery get -> status(plain(get.getPath()), get.getWithExtendedAttributes());
            case ListDirectoryQuery list -> list(plain(list.getPath()), list.getLimit());
            case CheckFileQuery check -> put(plain(check.getPath()));
            case CheckWriteQuery check ->
                put(check.getCreate() ? directory(plain(check.getPath())) : nameOf(check.getPath()));
            case CreateDirectoryCommand create -> createDirectory(plain(create.getPath()));
            case RenamePathCommand rename -> rename(plain(rename.getFromPath()), plain(rename.getToPath()));
            case DeletePathCommand delete -> delete(plain(delete.getPath()), delete.getRecursive());
            case SetPathTimeCommand set -> put(nameOf(set.getPath()));
            case RecoverLeaseCommand recover -> put(nameOf(recover.getPath()));
            case TruncateFileCommand truncate -> changeContent(truncate.getPath());
            case ConcatFilesCommand concat -> {
                changeContent(concat.getPath());
                permit.requireEach(concat.getSourcePathList(), source -> take(plain(source), null));
            }
            case SetAttributesCommand set
            when !set.getPath().isEmpty() -> {
                String name = nameOf(set.getPath());
                put(name);
                if (set.getChange().hasOwner()) {
                    permit.require(Need.onObject(Action.PUT_OBJECT_ACL, name));
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    void changeContent(String path) {
        put(plain(path));
        permit.require(Need.onObject(Action.GET_OBJECT, path));
        extend(path);
    }

    /** An ACL that stays publishes the new bytes. */
    void extend(String name) {
        Key key = NeedFacts.find(rows, bucket, name, "");
        if (key != null
                && hasAcl(key)
                && !KeyOwners.inForce(bucket, key).getAclOrigin().getOfGuest()) {
            permit.require(Need.onObject(Action.PUT_OBJECT_ACL, name).about(key));
        }
    }

    private boolean hasAcl(Key key) {
        return !KeyMetadata.value(KeyOwners.inForce(bucket, key), GatewayMetadata.ACL)
                .isEmpty();
    }

    /** As a copy with the source's tags, and a deletion. */
    void move(String from, String to, @Nullable Key key) {
        List<KeyValue> tags = key == null ? List.of() : key.getTagsList();
        take(from, key);
        permit.require(Need.making(Action.PUT_OBJECT, to).tags(tags).moved());
        if (key != null && hasAcl(key)) {
            permit.refuseIfDenied(Need.onObject(Action.PUT_OBJECT_ACL, to).about(key));
        }
        if (!tags.isEmpty()) {
            permit.require(Need.onObject(Action.GET_OBJECT_TAGGING, from).about(key));
            permit.require(Need.making(Action.PUT_OBJECT_TAGGING, to).tags(tags));
        }
    }

    private void take(String name, @Nullable Key key) {
        permit.require(Need.onObject(Action.GET_OBJECT, name).about(key));
        permit.require(Need.onObject(Action.DELETE_OBJECT, name).about(key));
    }

    private void put(String name) {
        permit.require(Need.making(Action.PUT_OBJECT, name));
    }

    private void status(String path, boolean withExtendedAttributes) {
        PathEntry found = lookUp(path);
        if (found == null) {
            if (!mayKnowMissing(path)) {
                permit.require(Need.onObject(Action.GET_OBJECT, path));
            }
            return;
        }
        String name = found.isDirectory() ? directory(path) : path;
        Need reading = Need.onObject(Action.GET_OBJECT, name).about(found.key());
        boolean reads = permit.allows(reading);
        if (!reads && (withExtendedAttributes || !mayList(name))) {
            if (withExtendedAttributes || !found.isDirectory() || !permit.leadsToAllowedName(name)) {
                permit.require(reading);
            }
            visible.narrowToExistence();
        }
        visible.narrow(permit, name, "", found.key(), reads);
    }

    /** A missing path would be a file or a directory, and one who may see either learns that it is neither. */
    private boolean mayKnowMissing(String path) {
        return Stream.of(path, directory(path))
                        .anyMatch(name -> mayList(name) || permit.allows(Need.onObject(Action.GET_OBJECT, name)))
                || permit.leadsToAllowedName(directory(path));
    }

    private boolean mayList(String prefix) {
        return permit.allows(Need.listing(Action.LIST_BUCKET, prefix).page("/", 0));
    }

    private void list(String path, int limit) {
        PathEntry found = lookUp(path);
        if (found != null && found.isDirectory()) {
            permit.require(Need.listing(Action.LIST_BUCKET, directory(path)).page("/", limit));
        } else {
            status(path, false);
        }
    }

    /** Programs create the parents of their files, which changes nothing where those exist. */
    private void createDirectory(String path) {
        PathEntry found = lookUp(path);
        if (found == null || !found.isDirectory() || permit.allows(Need.making(Action.PUT_OBJECT, directory(path)))) {
            put(directory(path));
        } else {
            status(path, false);
        }
    }

    private void rename(String from, String to) {
        PathEntry found = find(from, Action.GET_OBJECT);
        if (found == null || !found.isDirectory()) {
            move(from, to, found == null ? null : found.key());
            return;
        }
        String source = directory(from);
        String target = directory(to);
        move(source, target, found.key());
        boolean proven = Stream.of(Action.GET_OBJECT, Action.DELETE_OBJECT, Action.GET_OBJECT_TAGGING)
                        .allMatch(action -> permit.proves(Need.onObject(action, source)))
                && Stream.of(Action.PUT_OBJECT, Action.PUT_OBJECT_TAGGING)
                        .allMatch(action -> permit.proves(Need.making(action, target)))
                && !permit.isDenied(Need.onObject(Action.PUT_OBJECT_ACL, target).allBelow());
        if (!proven) {
            walk(found, (below, key) -> move(source + below, target + below, key));
        }
    }

    private void delete(String path, boolean recursive) {
        PathEntry found = find(path, Action.DELETE_OBJECT);
        String name = found == null ? path : found.name();
        permit.require(Need.onObject(Action.DELETE_OBJECT, name));
        if (found != null
                && found.isDirectory()
                && recursive
                && !permit.proves(Need.onObject(Action.DELETE_OBJECT, name))) {
            walk(
                    found,
                    (below, key) -> permit.require(
                            Need.onObject(Action.DELETE_OBJECT, name + below).about(key)));
        }
    }

    /** Null = the path is missing. A caller who lacks the action for a file there may still be told so. */
    private @Nullable PathEntry find(String path, String action) {
        PathEntry found = lookUp(path);
        return found == null && !permit.allows(Need.onObject(action, path)) && mayKnowMissing(path)
                ? PathEntry.require(rows, bucket, path)
                : found;
    }

    private void walk(PathEntry top, BiConsumer<String, Key> visitor) {
        needsWalk = true;
        if (walker != null) {
            walker.walk(rows, bucket, top, visitor);
        }
    }

    /** Only a caller with the permission learns that the bucket has no directories. */
    private @Nullable PathEntry lookUp(String path) {
        return Directories.areIn(bucket) ? PathEntry.find(rows, bucket, path) : null;
    }

    private String nameOf(String path) {
        String plain = plain(path);
        PathEntry found = lookUp(plain);
        return found != null && found.isDirectory() ? directory(plain) : plain;
    }

    private static String directory(String path) {
        return path.isEmpty() ? "" : path + "/";
    }

    /** Policies compare text, so a path must have only one spelling. */
    private static String plain(String path) {
        if (path.startsWith("/") || path.contains("//")) {
            throw new Refusal(
                    ErrorCode.INVALID_KEY_NAME, "The path '" + path + "' has an empty name; remove the slash");
        }
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }
}
