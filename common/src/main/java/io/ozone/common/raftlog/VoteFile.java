package io.ozone.common.raftlog;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which Ratis remembers a member's term and vote.
 *
 * <p>When Ratis 3.3 can't write it, because the disk is full, it puts a file without content in its place:
 * {@code RaftStorageMetadataFileImpl.atomicWrite} closes the new file after the failure, and closing renames it. Then
 * the member does not start any more. So Ratis only reads the file, and {@link #restore} repairs what it has left in
 * releases before 0.3.
 */
public final class VoteFile {
    private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);
    private static final String NAME = "raft-meta";
    private static final String TERM = "term";
    private static final String VOTE = "votedFor";
    /** More than there can have been elections since the last entry. */
    private static final long FORGOTTEN_TERMS = 1_000_000;

    private VoteFile() {}

    /**
     * Writes a file without content anew. The member may have voted in any term since its last entry, and must not vote
     * twice in one. So it goes on in a term that nobody has reached; the others take that over with one election.
     *
     * @param appliedTerm of the last applied entry, which a log no longer has after a snapshot
     */
    static void restore(Path group, List<Path> log, long appliedTerm) throws IOException {
        Path file = group.resolve("current").resolve(NAME);
        if (!Files.exists(file) || isWhole(file)) {
            return;
        }
        long last = 0;
        // The newest file may have no entry yet.
        for (int i = log.size() - 1; i >= 0 && last == 0; i--) {
            last = LogFile.read(log.get(i)).lastTerm();
        }
        write(file.getParent(), Math.max(last, appliedTerm) + FORGOTTEN_TERMS, "");
        LOG.warn("{} had lost its content, as on a full disk; the member goes on in a new term", file);
    }

    /** Replaces the file in the directory of a log, on stable storage. A failure leaves the old content or the new. */
    public static void write(Path directory, long term, String votedFor) throws IOException {
        Properties values = new Properties();
        values.setProperty(TERM, Long.toString(term));
        values.setProperty(VOTE, votedFor);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        values.store(text, null);
        RaftLogFiles.replace(directory.resolve(NAME), text.toByteArray());
    }

    private static boolean isWhole(Path file) throws IOException {
        Properties values = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            values.load(in);
            return values.containsKey(VOTE) && Long.parseLong(values.getProperty(TERM, "")) >= 0;
        } catch (IllegalArgumentException e) {
            LOG.debug("{} can't be parsed", file, e);
            return false;
        }
    }
}
