package io.ozone.common.raftlog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of one Raft log before Ratis reads them, and cuts off what a power failure tore.
 *
 * <p>After a power failure any sectors written since the last sync may be missing, also in front of whole entries.
 * Ratis takes that for damage and does not start. Nobody counted on entries that were not synced, so they are cut off
 * here, from the first hole on.
 *
 * <p>Any other damage means that acknowledged entries are lost, and is refused with file and position. Ratis would miss
 * some of it: it takes a damaged length for the end of the log and drops the entries behind it.
 *
 * <p>{@link SyncedMark} tells the two apart. OM and SCM write there once a second, and when they stop, up to which
 * entry the log is synced. A hole up to the mark is damage. Behind the mark, missing sectors are a power failure,
 * unless {@link #MOST_UNSYNCED_ENTRIES} or more entries follow; changed bytes are always damage. Without a mark
 * (pipelines, and stores of release 0.1) only the last entry is taken for torn.
 *
 * <p>Limit: a disk that loses a synced sector within a second of its sync, and then its power, goes unnoticed.
 *
 * <p>Entries behind the mark are written to a new file, since a page that the disk refused still reads well from
 * memory. So a start costs one sequential read of the log and, after a crash, one write of its last file.
 *
 * <p>A datanode does not stay down for one damaged pipeline: as a member without that part of the log it would break
 * its promises, so it leaves the pipeline with what is whole.
 */
public final class RaftLogFiles {
    /** Most entries that may be written without a sync. */
    public static final int MOST_UNSYNCED_ENTRIES = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(RaftLogFiles.class);

    private RaftLogFiles() {}

    /**
     * @param last index of the last complete entry, also when it is purged already; empty when there is no file
     * @param damage the first position after which no entry can be trusted; empty when the log is intact or was
     *     repaired
     */
    public record Found(OptionalLong last, Optional<Damage> damage) {}

    /**
     * @param at position in the file
     * @param entry index of the entry that starts there, or should
     * @param lost the entry had been on stable storage and is missing completely
     */
    public record Damage(Path file, int at, long entry, boolean lost) {
        @Override
        public String toString() {
            return lost
                    ? String.format(Locale.ROOT, "%s lacks entry %d, which had been on stable storage", file, entry)
                    : String.format(Locale.ROOT, "%s is damaged at byte %d, where entry %d begins", file, at, entry);
        }
    }

    /** {@link #check(Path, long, long)} for a log of which every entry is needed. */
    public static Found check(Path group) throws IOException {
        return check(group, -1, 0);
    }

    /**
     * Truncates the log after an incomplete write at its end, and restores a lost {@link VoteFile}. When it returns
     * without damage, all entries are on stable storage.
     *
     * @param group the directory that Ratis keeps for a group; it need not exist
     * @param applied last entry whose effects are on stable storage elsewhere; -1 = none
     * @param appliedTerm of that entry
     */
    public static Found check(Path group, long applied, long appliedTerm) throws IOException {
        OptionalLong synced = SyncedMark.read(group);
        long needed = synced.isPresent() && synced.getAsLong() > applied ? synced.getAsLong() : -1;
        List<Path> files = ofAny(group);
        VoteFile.restore(group, files, appliedTerm);
        if (files.isEmpty() && needed >= 0) {
            return new Found(
                    OptionalLong.empty(), Optional.of(new Damage(group.resolve("current"), 0, applied + 1, true)));
        }
        OptionalLong last = OptionalLong.empty();
        for (Path file : files) {
            LogFileName name = LogFileName.of(file);
            boolean open = name.last().isEmpty();
            LogFile content = LogFile.read(file);
            boolean newest = file.equals(files.get(files.size() - 1));
            int mostBehind = synced.isPresent() && content.nextEntry() > needed ? MOST_UNSYNCED_ENTRIES - 1 : 0;
            boolean whole = open
                    ? !content.isDamaged() || newest && content.isTorn(mostBehind)
                    : !content.isDamaged() && content.nextEntry() == name.last().getAsLong() + 1;
            last = OptionalLong.of(content.nextEntry() - 1);
            if (!whole && !open && newest && isTruncated(content, name, synced)) {
                String shorter = "log_" + name.first() + "-" + last.getAsLong();
                Files.move(file, file.resolveSibling(shorter), StandardCopyOption.ATOMIC_MOVE);
                sync(file.getParent());
                break;
            }

            boolean lost = whole && newest && content.nextEntry() <= needed;
            if (!whole || lost) {
                return new Found(last, Optional.of(new Damage(file, content.end(), content.nextEntry(), lost)));
            }
            if (open && (content.isDamaged() || synced.isEmpty() || last.getAsLong() > synced.getAsLong())) {
                rewrite(group, file, content);
            }
        }
        return new Found(last, Optional.empty());
    }

    /** When a new leader replaces the end of a log, the mark is lowered, a file is cut, and only then it is renamed. */
    private static boolean isTruncated(LogFile closed, LogFileName name, OptionalLong synced) {
        return !closed.isDamaged()
                && synced.isPresent()
                && closed.nextEntry() > Math.max(synced.getAsLong(), name.first())
                && closed.nextEntry() <= name.last().getAsLong();
    }

    /** As {@link #of}, for a group that may be new, and so have no directory yet. */
    public static List<Path> ofAny(Path group) throws IOException {
        return Files.isDirectory(group.resolve("current")) ? of(group) : List.of();
    }

    /** All files with entries, in order. A directory that is missing is an error, because its disk may return. */
    public static List<Path> of(Path group) throws IOException {
        try (Stream<Path> files = Files.list(group.resolve("current"))) {
            return files.filter(file -> LogFileName.find(file).isPresent())
                    .sorted(Comparator.comparingLong(
                            file -> LogFileName.of(file).first()))
                    .toList();
        }
    }

    /**
     * Writes the complete entries to a new file. Readable bytes need not be on the disk: after a failed write Linux
     * keeps the page and marks it clean, and a later sync of the same file succeeds without it.
     */
    private static void rewrite(Path group, Path file, LogFile content) throws IOException {
        if (content.isDamaged()) {
            LOG.warn(
                    "{}: entry {} was being written when this host or process ended; it was not acknowledged and is cut off,"
                            + " with everything after it, at byte {}",
                    file,
                    content.nextEntry(),
                    content.end());
        }
        Path copy = group.resolve(file.getFileName() + ".tmp");
        Files.deleteIfExists(copy);
        replace(file, copy, content.whole());
    }

    /** Replaces a small file beside a log, on stable storage. A failure leaves the old content or the new. */
    public static void replace(Path file, byte[] content) throws IOException {
        // Ratis gives its own copies this name, so a crash leaves no further file.
        replace(file, file.resolveSibling(file.getFileName() + ".tmp"), ByteBuffer.wrap(content));
    }

    private static void replace(Path file, Path copy, ByteBuffer bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(
                copy, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.getParent());
    }

    static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
