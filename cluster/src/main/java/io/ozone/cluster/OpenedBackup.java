package io.ozone.cluster;

import io.ozone.backup.Replay;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Settings;
import io.ozone.kv.Reader;
import io.ozone.om.OmRestore;
import io.ozone.om.ReadOnlyOm;
import io.ozone.server.OpenParts;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One state of a backup's namespace, served read-only to clients.
 *
 * @param address host:port that serves them
 */
@NullMarked
record OpenedBackup(OpenParts parts, String address, Instant state) implements AutoCloseable {
    /** @param work null = the directory for temporary files */
    static OpenedBackup open(Settings settings, Replay replay, InetSocketAddress address, @Nullable Path work) {
        OpenParts parts = new OpenParts();
        try {
            Path directory = parts.add(new WorkDirectory(work)).path();
            Replay.Result<OmCommand, OmReply> state = replay.into(directory.resolve("om.db"), OmRestore::open);
            Reader rows = parts.add(state.replica()).store().reader();
            ReadOnlyOm om = parts.add(new ReadOnlyOm(settings, replay.info().getClusterId(), rows, address, directory));
            return new OpenedBackup(parts, om.address(), Instant.ofEpochMilli(state.millis()));
        } catch (IOException e) {
            parts.close();
            throw ErrorCode.IO_ERROR.failure(
                    "The backup can't be unpacked: %s; --work-dir chooses another directory", IoReason.of(e));
        } catch (RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
