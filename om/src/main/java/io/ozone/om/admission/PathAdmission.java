package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.command.path.SetAttributes;
import io.ozone.om.state.Names;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.AppendFileCommand;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.ConcatFilesCommand;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.Modes;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RecoverLeaseCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.SetPathTimeCommand;
import io.ozone.wire.om.TruncateFileCommand;

/** Admission of commands on files and directories. */
final class PathAdmission {
    private final Names names;

    PathAdmission(Names names) {
        this.names = names;
    }

    OmCommand createDirectory(OmCommand command) {
        CreateDirectoryCommand request = command.getCreateDirectory();
        checkBucket(request.getVolume(), request.getBucket());
        checkModes(request.getModes());
        if (!request.getPath().isEmpty()) {
            checkPath(request.getPath());
        }
        return command.toBuilder()
                .setCreateDirectory(
                        request.toBuilder().setOwner(command.getCaller().getUser()))
                .build();
    }

    OmCommand rename(OmCommand command) {
        RenamePathCommand request = command.getRenamePath();
        checkBucket(request.getVolume(), request.getBucket());
        checkPath(request.getFromPath());
        checkPath(request.getToPath());
        if (request.getToPath().contains("//")) {
            // No lookup finds an entry by this name, but the command would store its row over that entry's.
            throw new Refusal(
                    ErrorCode.INVALID_KEY_NAME,
                    "The path '" + request.getToPath() + "' has two slashes in a row; remove one");
        }
        return command.toBuilder()
                .setRenamePath(request.toBuilder().setRecordRename(true))
                .build();
    }

    OmCommand delete(OmCommand command) {
        DeletePathCommand request = command.getDeletePath();
        checkBucket(request.getVolume(), request.getBucket());
        checkPath(request.getPath());
        return command;
    }

    OmCommand setTime(OmCommand command) {
        SetPathTimeCommand request = command.getSetPathTime();
        checkBucket(request.getVolume(), request.getBucket());
        checkPath(request.getPath());
        return command.toBuilder()
                .setSetPathTime(request.toBuilder().setKeepWriteTime(true))
                .build();
    }

    OmCommand recoverLease(OmCommand command) {
        RecoverLeaseCommand request = command.getRecoverLease();
        checkBucket(request.getVolume(), request.getBucket());
        checkPath(request.getPath());
        return command;
    }

    OmCommand append(OmCommand command, long blockSize) {
        AppendFileCommand request = command.getAppendFile();
        checkBucket(request.getVolume(), request.getBucket());
        checkPath(request.getPath());
        require(request.getLease() != 0, "An append needs a lease");
        return command.toBuilder()
                .setAppendFile(request.toBuilder().setBlockSize(blockSize))
                .build();
    }

    OmCommand truncate(OmCommand command) {
        TruncateFileCommand request = command.getTruncateFile();
        checkBucket(request.getVolume(), request.getBucket());
        checkPath(request.getPath());
        return command;
    }

    OmCommand concat(OmCommand command) {
        ConcatFilesCommand request = command.getConcatFiles();
        checkBucket(request.getVolume(), request.getBucket());
        checkPath(request.getPath());
        int count = request.getSourcePathCount();
        require(
                count > 0 && count <= KeyAdmission.MAX_DELETED_KEYS,
                "One call concatenates 1 to " + KeyAdmission.MAX_DELETED_KEYS + " files, not " + count);
        request.getSourcePathList().forEach(this::checkPath);
        return command;
    }

    OmCommand setAttributes(OmCommand command, boolean hasAcls) {
        SetAttributesCommand request = command.getSetAttributes();
        AttributeChange change = request.getChange();
        boolean inBucket = !request.getPath().isEmpty();
        names.checkVolume(request.getVolume());
        if (inBucket || change.hasEnforced() || !request.getBucket().isEmpty()) {
            names.checkBucket(request.getVolume(), request.getBucket());
        }
        if (inBucket) {
            checkPath(request.getPath());
        }
        if (change.hasOwner()) {
            Admission.checkText("owner", change.getOwner());
        }
        if (change.hasGroup()) {
            Admission.checkText("group", change.getGroup());
        }
        checkMode(change.getMode());
        require(inBucket || !change.hasOwner(), "The owner of a volume or bucket is one of its properties");
        require(
                inBucket || !(change.hasSetExtended() || change.hasRemoveExtended()),
                "Volumes and buckets have no extended attributes; use a directory in a bucket");
        require(
                change.getSerializedSize() <= SetAttributes.MAX_EXTENDED_BYTES,
                "Extended attributes can have " + SetAttributes.MAX_EXTENDED_BYTES + " bytes together");
        String name = change.getSetExtended().getName();
        require(
                !change.hasSetExtended() || name.matches("(?s)user\\..+"),
                "The extended attribute '" + name + "' must be named user.NAME");
        require(!inBucket || !change.hasEnforced(), "Modes are enforced for a whole bucket");
        require(!inBucket || !change.hasEntriesMillis(), "SetPathTime sets the time of a file or directory");
        require(hasAcls || !change.getEnforced(), "OM can enforce modes only with ozone.acl.enabled=true");
        return command;
    }

    static void checkModes(Modes modes) {
        checkMode(modes.getOwn());
        checkMode(modes.getParents());
    }

    static void checkMode(int mode) {
        if (mode < 0 || mode > 01777) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "The mode " + Integer.toOctalString(mode) + " is not between 0 and 1777");
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, message);
        }
    }

    private void checkBucket(String volume, String bucket) {
        names.checkVolume(volume);
        names.checkBucket(volume, bucket);
    }

    /** The names in it are checked when something is created. */
    private void checkPath(String path) {
        names.checkKey(path);
        if (path.startsWith("/") || path.endsWith("/")) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "The path '" + path + "' must not begin or end with a slash");
        }
    }
}
