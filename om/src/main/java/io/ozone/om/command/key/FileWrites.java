package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.Refusal;
import io.ozone.om.tree.FileChecks;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Modes;
import java.util.Optional;

/** What distinguishes a file that is written from a key: it can't do without its directory. */
final class FileWrites {
    private FileWrites() {}

    /** @return id of the directory in which the file is created */
    static long begin(Tx tx, Stamp stamp, Bucket bucket, CreateKeyCommand command) {
        String path = command.getKey();
        FileChecks.check(TreeTx.of(tx).stored(), bucket, path, command.getFile());
        Optional<Modes> parents = Optional.of(command.getFile())
                .filter(FileCreation::hasModes)
                .map(FileCreation::getModes)
                .map(modes -> modes.toBuilder().setOwn(modes.getParents()).build());
        PathEntry parent = command.getFile().getCreateParents()
                ? NewDirectories.create(tx, stamp, bucket, PathEntry.parentOf(path), command.getOwner(), parents)
                : PathEntry.requireParent(TreeTx.of(tx).stored(), bucket, path);
        return parent.key().getDirectoryId();
    }

    /** Refuses a file whose directory is not there any more. */
    static void end(Tx tx, Bucket bucket, String path, Key open) {
        PathEntry parent = PathEntry.find(TreeTx.of(tx).stored(), bucket, PathEntry.parentOf(path));
        if (parent == null || parent.key().getDirectoryId() != open.getDirectoryId()) {
            throw new Refusal(
                    ErrorCode.SESSION_NOT_FOUND,
                    "File '" + path + "' can't be stored: its directory was renamed or deleted while it was written");
        }
    }
}
