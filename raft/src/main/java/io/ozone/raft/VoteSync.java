package io.ozone.raft;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the directory in which Ratis has renamed the file with one group's term and vote. A failure counts as a failure
 * of the group's log, which stops an OM or SCM, and closes a pipeline. Thread-safe.
 *
 * <p>The division is a parameter and no field, because it is the weak key under which this object is kept.
 */
final class VoteSync {
    private volatile long syncedTerm = -1;

    /** Linux reports a lost page once, so a second sync would prove nothing. */
    private @Nullable IOException failure;

    /** Ratis writes a leader's term only at its first request, and continues in that term if the write has failed. */
    static boolean isWritten(RaftServer.Division division, long term) throws IOException {
        return division.getRaftLog().loadMetadata().getTerm() >= term;
    }

    /** Syncs once for each term. */
    void syncTerm(RaftServer.Division division, long term) throws IOException {
        if (syncedTerm >= term) {
            return;
        }
        synchronized (this) {
            if (!isWritten(division, term)) {
                throw fail(division, new IOException("term " + term + " could not be written to raft-meta"));
            }
            if (syncedTerm < term) {
                sync(division);
                syncedTerm = term;
            }
        }
    }

    synchronized void sync(RaftServer.Division division) throws IOException {
        if (failure != null) {
            throw new IOException("votes can't be stored since a sync failed: " + failure, failure);
        }
        Path directory =
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        // Opening fails when the group has just been removed, or no file handle is free. That loses nothing.
        // This kind of channel ignores interrupts, with which Ratis stops its threads.
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(directory, StandardOpenOption.READ)) {
            try {
                channel.force(true);
            } catch (IOException e) {
                throw fail(division, e);
            }
        }
    }

    private IOException fail(RaftServer.Division division, IOException cause) {
        if (failure == null) {
            failure = cause;
            division.getStateMachine().event().notifyLogFailed(cause, null);
        }
        return cause;
    }
}
