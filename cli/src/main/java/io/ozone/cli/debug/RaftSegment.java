package io.ozone.cli.debug;

import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.raftlog.LogFile;
import io.ozone.common.raftlog.LogFileName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** The entries of one file of a Raft log. After the last intact entry, it reports what is wrong with the rest. */
@NullMarked
final class RaftSegment {
    private final Path file;
    private final LogFile content;
    private final Iterator<LogFile.Entry> entries;
    private long read;

    private RaftSegment(Path file, LogFile content) {
        this.file = file;
        this.content = content;
        this.entries = content.entries(OptionalLong.empty()).iterator();
    }

    static RaftSegment open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is a directory; name a segment, such as %s", file, file.resolve("current/log_inprogress_0"));
        }
        if (Files.size(file) > Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory()) / 2) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s has %d bytes, which is more than 1 GB or than half of the heap. Name a segment of a Raft log,"
                            + " or raise -Xmx in OZONE_OPTS",
                    file, Files.size(file));
        }
        return new RaftSegment(file, LogFile.read(file));
    }

    /** Number of entries read so far. */
    long read() {
        return read;
    }

    /**
     * The next entry; empty at the end.
     *
     * @throws OzoneException CORRUPT, with the offset, at a damaged or incomplete entry
     */
    Optional<RaftEntry> next() {
        if (!entries.hasNext()) {
            requireIntactEnd();
            return Optional.empty();
        }
        LogFile.Entry entry = entries.next();
        try {
            RaftEntry parsed = RaftEntry.parse(entry.position(), entry.bytes());
            read++;
            return Optional.of(parsed);
        } catch (InvalidProtocolBufferException e) {
            throw damage(
                    entry.position(), entry.index(), "the checksum is right, but this is no entry: " + e.getMessage());
        }
    }

    private void requireIntactEnd() {
        long next = content.nextEntry();
        if (content.isEmpty()) {
            throw damage(0, next, "the segment was created, but nothing was written");
        }
        if (content.isDamaged()) {
            throw damage(content.end(), next, content.describeDamage());
        }
        long last = LogFileName.find(file).map(name -> name.last().orElse(-1)).orElse(-1L);
        if (next <= last) {
            throw damage(
                    content.end(),
                    next,
                    "the segment ends before entry %d, but its name says it goes to %d".formatted(next, last));
        }
    }

    private OzoneException damage(int position, long index, String what) {
        return ErrorCode.CORRUPT.failure(
                "%s is damaged at byte %d, %s: %s",
                file, position, read == 0 ? "before its first entry" : "behind entry " + (index - 1), what);
    }
}
