package io.ozone.om.service;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Names;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RecoverLeaseCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetPathTimeCommand;

/** Admission of commands on files and directories. */
final class PathAdmission {
    private final Names names;

    PathAdmission(Names names) {
        this.names = names;
    }

    OmCommand createDirectory(OmCommand command) {
        CreateDirectoryCommand request = command.getCreateDirectory();
        checkBucket(request.getVolume(), request.getBucket());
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

    private void checkBucket(String volume, String bucket) {
        names.checkVolume(volume);
        names.checkBucket(bucket);
    }

    /** The names in it are checked when something is created. */
    private void checkPath(String path) {
        names.checkKey(path);
        if (path.startsWith("/") || path.endsWith("/")) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "The path '" + path + "' must not begin or end with a slash");
        }
    }
}
