package io.ozone.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.Replay;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Settings;
import io.ozone.kv.Reader;
import io.ozone.om.OmRestore;
import io.ozone.om.ReadOnlyOm;
import io.ozone.om.home.GroupRows;
import io.ozone.om.home.Homes;
import io.ozone.server.OpenParts;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One state of a backup's namespace, served read-only to clients.
 *
 * @param address host:port that serves them
 */
@NullMarked
record OpenedBackup(OpenParts parts, String address, Instant state) implements AutoCloseable {
    /**
     * @param replays by the name of an OM group
     * @param chooseGroup whose buckets are served; it is given the root's rows
     * @param work null = the directory for temporary files
     */
    static OpenedBackup open(
            Settings settings,
            Function<String, Replay> replays,
            Function<Reader, String> chooseGroup,
            InetSocketAddress address,
            @Nullable Path work) {
        OpenParts parts = new OpenParts();
        try {
            Replay ofRoot = replays.apply(Homes.ROOT);
            Path directory = parts.add(new WorkDirectory(work)).path();
            Replay.Result<OmCommand, OmReply> state = ofRoot.into(directory.resolve("om.db"), OmRestore::open);
            Reader root = parts.add(state.replica()).store().reader();
            Reader own = root;
            String group = chooseGroup.apply(root);
            if (!group.equals(Homes.ROOT)) {
                if (!Archive.otherGroups(ofRoot.info()).contains(group)) {
                    throw ErrorCode.INVALID_ARGUMENT.failure(
                            "The backup has no OM group %s; 'ozone backup list' names its groups", group);
                }
                state = replays.apply(group).into(directory.resolve("group.db"), OmRestore::open);
                own = parts.add(state.replica()).store().reader();
            }
            Reader rows = Homes.find(root).isPresent() ? new GroupRows(root, own) : root;
            ReadOnlyOm om = parts.add(new ReadOnlyOm(settings, ofRoot.info().getClusterId(), rows, address, directory));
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
