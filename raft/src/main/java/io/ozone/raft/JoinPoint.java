package io.ozone.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.raftlog.RaftLogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.NullMarked;

/**
 * The file with a leader's term and applied index at a time when the group had no member with this peer's id. A log
 * that ends before this point may list a former member with that id, whose votes and entries are lost.
 */
@NullMarked
public final class JoinPoint {
    /** No log ends before this point. */
    public static final TermIndex NONE = TermIndex.valueOf(0, -1);

    private static final Pattern CONTENT = Pattern.compile("(\\d{1,18}) (-1|\\d{1,18})\n");

    private final RaftOptions options;
    private final Path file;

    JoinPoint(RaftOptions options) {
        this.options = options;
        this.file = options.logDirectory().resolve("join-point");
    }

    /** Returns {@link #NONE} for a peer that began to join with a release before 0.4. */
    TermIndex read() throws IOException {
        Matcher content;
        try {
            content = CONTENT.matcher(Files.readString(file, ISO_8859_1));
        } catch (NoSuchFileException e) {
            return NONE;
        }
        if (!content.matches()) {
            throw ErrorCode.CORRUPT.failure(
                    "%s is damaged. Move %s and %s aside, and start this peer when the others have a leader",
                    file, options.raftDirectory(), options.storeDirectory());
        }
        return TermIndex.valueOf(Long.parseLong(content.group(1)), Long.parseLong(content.group(2)));
    }

    void write(TermIndex point) {
        try {
            RaftLogFiles.replace(file, (point.getTerm() + " " + point.getIndex() + "\n").getBytes(ISO_8859_1));
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be written: %s", file, IoReason.of(e));
        }
    }
}
