package io.ozone.recon.copy;

import io.ozone.common.storage.PrivateDirectories;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.wire.raft.CommittedEntry;
import io.ozone.wire.raft.Updates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Log entries that wait on disk while a checkpoint is fetched, and until they are applied. A large checkpoint takes
 * longer than a busy OM keeps its log, so without them each checkpoint would end in the next gap.
 */
final class Backlog {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Path directory;
    private final OmFeed feed;
    private final Clock clock;
    private Applied last;
    private long fetchedNanos;
    private long head;
    private long tail;

    Backlog(Path directory, OmFeed feed, Clock clock) {
        this.directory = directory;
        this.feed = feed;
        this.clock = clock;
    }

    /** Drops what waits, and goes on after this entry. */
    void restart(Applied after) throws IOException {
        head = tail;
        last = after;
        fetchedNanos = clock.nanos();
        StoreFiles.delete(directory);
    }

    boolean isEmpty() {
        return head == tail;
    }

    /** Fetches what OM has applied since, at most once a second. */
    void extend() throws IOException, OmFeed.UnavailableException {
        while (clock.nanos() - fetchedNanos >= INTERVAL.toNanos()) {
            Updates updates = feed.after(last);
            if (updates.getEntriesCount() > 0) {
                PrivateDirectories.create(directory);
                Files.write(file(tail++), updates.toByteArray());
                CommittedEntry entry = updates.getEntries(updates.getEntriesCount() - 1);
                last = new Applied(entry.getTerm(), entry.getIndex());
            }
            if (updates.getEntriesCount() == 0 || last.index() >= updates.getAppliedIndex()) {
                fetchedNanos = clock.nanos();
                return;
            }
        }
    }

    Updates take() throws IOException {
        Path file = file(head++);
        Updates updates = Updates.parseFrom(Files.readAllBytes(file));
        Files.delete(file);
        return updates;
    }

    private Path file(long number) {
        return directory.resolve(Long.toString(number));
    }
}
