package io.ozone.raft;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.raftlog.LogFileName;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.kv.Applied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a peer's log before the start: a member whose log has lost entries must not take part. Entries that the store
 * has on stable storage are not lost, so damage or a gap among them is purged with all older files.
 */
final class LogCheck {
    private static final Logger log = LoggerFactory.getLogger(LogCheck.class);

    private LogCheck() {}

    /**
     * @param store last entry whose effects the store has on stable storage
     * @return the index of the last entry; empty when there is none
     * @throws OzoneException CORRUPT when a file with an entry that the store lacks, or the newest file, is damaged
     */
    static OptionalLong run(RaftOptions options, Applied store) throws IOException {
        Path directory = options.logDirectory();
        List<Path> files = RaftLogFiles.ofAny(directory);
        List<Path> covered = files.subList(0, countCovered(files, store.index()));
        for (int i = 0; i < covered.size(); i++) {
            if (lastOf(files.get(i)) + 1 < LogFileName.of(files.get(i + 1)).first()) {
                purge(covered.subList(0, i + 1), "the entries after " + files.get(i) + " are missing");
            }
        }
        RaftLogFiles.Found found = RaftLogFiles.check(directory, store.index(), store.term());
        while (found.damage().map(damage -> covered.contains(damage.file())).orElse(false)) {
            RaftLogFiles.Damage damage = found.damage().orElseThrow();
            purge(covered.subList(0, covered.indexOf(damage.file()) + 1), damage.toString());
            found = RaftLogFiles.check(directory, store.index(), store.term());
        }
        found.damage().ifPresent(damage -> {
            throw ErrorCode.CORRUPT.failure(
                    "%s. Without that entry peer %s could help to elect a leader that lacks acknowledged entries, so it does not"
                            + " start. Delete %s and %s and start it again: it gets everything from the others. If it is"
                            + " the only one, restore both from a backup",
                    damage, options.self().id(), options.raftDirectory(), options.storeDirectory());
        });
        return found.last();
    }

    /** The number of oldest files that can go: the store has every entry before the file that follows them. */
    private static int countCovered(List<Path> files, long durable) {
        for (int i = 0; i < files.size() - 1; i++) {
            long next = LogFileName.of(files.get(i + 1)).first();
            if (lastOf(files.get(i)) >= next || next > durable + 1) {
                return i;
            }
        }
        return Math.max(0, files.size() - 1);
    }

    /** An open file may have any later entry. */
    private static long lastOf(Path file) {
        return LogFileName.of(file).last().orElse(Long.MAX_VALUE);
    }

    /** Needs no sync: a power failure leaves at most a gap that the next start purges. */
    private static void purge(List<Path> oldestFirst, String reason) throws IOException {
        log.warn("Purging the Raft log up to {}, since the store has all of it: {}", oldestFirst.getLast(), reason);
        for (Path file : oldestFirst) {
            Files.deleteIfExists(file);
        }
    }

    /**
     * The error with which a peer stops when its log can't be written or synced. The peer must not retry: Linux
     * reports a failed write once and then marks the page clean. The next start writes everything again that was not
     * known to be synced.
     */
    static OzoneException unwritable(Path log, Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String reason = root instanceof IOException io ? IoReason.of(io) : root.toString();
        boolean full = reason.contains("No space left on device");
        return new OzoneException(
                full ? ErrorCode.DISK_OUT_OF_SPACE : ErrorCode.IO_ERROR,
                "the Raft log in %s can't be written: %s. Nothing acknowledged is lost; %s and start the daemon again"
                        .formatted(log, reason, full ? "free space there" : "check the disk"),
                cause);
    }

    /**
     * Deletes a log that ends before its store's position. That happens when the process was killed while it
     * installed a snapshot, or when the disk has lost synced data. The store has all of the log's entries, and Ratis
     * would wait forever for the entries in between.
     *
     * @param last result of {@link #run}
     * @return the last entry of the log that is left
     */
    static OptionalLong dropIfBehind(OptionalLong last, Applied store, RaftOptions options) throws IOException {
        if (last.isEmpty() || last.getAsLong() >= store.index()) {
            return last;
        }
        log.warn(
                "The log of peer {} ends at entry {}, its store at {}: deleted the log, the store has all of it",
                options.self().id(),
                last.getAsLong(),
                store);
        for (Path file : RaftLogFiles.ofAny(options.logDirectory())) {
            Files.delete(file);
        }
        return OptionalLong.empty();
    }
}
