package io.ozone.om.command.path;

import io.ozone.kv.Tx;
import io.ozone.om.command.key.NewDirectories;
import io.ozone.om.state.Namespace;
import io.ozone.om.tree.PathEntry;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.OmReply;
import java.util.Optional;

/**
 * Creates a directory and the missing ones above it. Each is a key of its own, as if S3 had written it, so it stays
 * when it is empty and counts for the quota. Replies with the directory.
 */
public final class CreateDirectory {
    private CreateDirectory() {}

    public static OmReply apply(Tx tx, Stamp stamp, CreateDirectoryCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        PathEntry directory = NewDirectories.create(
                tx,
                stamp,
                bucket,
                command.getPath(),
                command.getOwner(),
                command.hasModes() ? Optional.of(command.getModes()) : Optional.empty());
        return OmReply.newBuilder().setKey(directory.key()).build();
    }
}
