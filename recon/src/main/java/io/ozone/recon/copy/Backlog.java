package io.ozone.recon.copy;

import io.ozone.common.storage.PrivateDirectories;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.recon.sums.SummingStore;
import io.ozone.server.DurableFiles;
import io.ozone.wire.raft.CommittedEntry;
import io.ozone.wire.raft.Updates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Log entries that wait on disk while a checkpoint is fetched, and until they are applied. A large checkpoint takes
 * longer than a busy OM keeps its log, so without them each checkpoint would end in the next gap. They
 * outlast a restart of Recon for the same reason.
 */
final class Backlog {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int FILES_PER_FLUSH = 64;

    private final Path directory;
    private final OmFeed feed;
    private final Clock clock;
    private Applied last;
    private long fetchedNanos;
    /** The files from {@code oldest} to {@code head} are applied, and those from there to {@code tail} wait. */
    private long oldest;

    private long head;
    private long tail;

    Backlog(Path directory, OmFeed feed, Clock clock) {
        this.directory = directory;
        this.feed = feed;
        this.clock = clock;
    }

    /** Drops what waits, and goes on after this entry. */
    void restart(Applied after) throws IOException {
        oldest = tail;
        head = tail;
        last = after;
        fetchedNanos = clock.nanos();
        StoreFiles.delete(directory);
    }

    /** Continues with the files of an earlier process. */
    void resume() throws IOException {
        LongSummaryStatistics numbers = StoreFiles.children(directory).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .summaryStatistics();
        if (numbers.getCount() == 0) {
            restart(Applied.NONE);
            return;
        }
        oldest = numbers.getMin();
        head = oldest;
        tail = numbers.getMax() + 1;
        last = lastOf(read(tail - 1));
        fetchedNanos = clock.nanos();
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
                DurableFiles.replace(file(tail), updates.toByteArray());
                tail++;
                last = lastOf(updates);
            }
            if (updates.getEntriesCount() == 0 || last.index() >= updates.getAppliedIndex()) {
                fetchedNanos = clock.nanos();
                return;
            }
        }
    }

    /** The entries of the next file that the copy lacks. Drops all files at a gap or at another cluster's. */
    List<CommittedEntry> take(SummingStore copy) throws IOException {
        Updates updates = read(head++);
        long next = copy.applied().index() + 1;
        List<CommittedEntry> entries = updates.getEntriesList().stream()
                .filter(entry -> entry.getIndex() >= next)
                .toList();
        if (!copy.claim(updates.getClusterId())
                || (!entries.isEmpty() && entries.getFirst().getIndex() != next)) {
            restart(Applied.NONE);
            return List.of();
        }
        return entries;
    }

    /** @param flush brings the entries that were taken to stable storage; until then, a restart needs their files */
    void dropTaken(Runnable flush) throws IOException {
        if (isEmpty() || head - oldest >= FILES_PER_FLUSH) {
            flush.run();
            while (oldest < head) {
                Files.delete(file(oldest++));
            }
        }
    }

    private Updates read(long number) throws IOException {
        Updates updates = Updates.parseFrom(Files.readAllBytes(file(number)));
        if (updates.getEntriesCount() == 0) {
            throw new IOException(file(number) + " has no entries");
        }
        return updates;
    }

    private static Applied lastOf(Updates updates) {
        CommittedEntry entry = updates.getEntriesList().getLast();
        return new Applied(entry.getTerm(), entry.getIndex());
    }

    private Path file(long number) {
        return directory.resolve(Long.toString(number));
    }
}
