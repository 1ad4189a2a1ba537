package io.ozone.backup;

import com.google.common.hash.Hashing;
import com.google.common.io.Closer;
import com.google.common.primitives.Bytes;
import io.ozone.om.home.Homes;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.server.DurableFiles;
import io.ozone.wire.backup.CheckProgress;
import io.ozone.wire.backup.ContainerFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * The work directory of a check: facts about containers, sorted on disk, and the progress that they stand for.
 *
 * <p>Facts collect in memory. {@link #commit} stores them as a {@link FactRun}, and only then the progress. A kill
 * therefore loses the facts since the last commit together with their progress.
 */
final class CheckFiles {
    private static final Pattern OWN_NAME =
            Pattern.compile("progress(\\.tmp)?|run-\\d+|om\\.db|fetched|groups|unreadable");

    private final Path directory;
    private final int idsInRun;
    private final FactBuffer facts = new FactBuffer();
    private CheckProgress.Builder progress = CheckProgress.newBuilder();

    CheckFiles(Path directory, int idsInRun) {
        this.directory = directory;
        this.idsInRun = idsInRun;
    }

    Path store(String group) {
        return directoryOf(group).resolve("om.db");
    }

    Path fetched(String group) {
        return directoryOf(group).resolve("fetched");
    }

    private Path directoryOf(String group) {
        return group.equals(Homes.ROOT) ? directory : CheckpointDirectory.fileIn(directory.resolve("groups"), group);
    }

    Path unreadable() {
        return directory.resolve("unreadable");
    }

    private Path progressFile() {
        return directory.resolve("progress");
    }

    private Path run(int number) {
        return directory.resolve("run-" + number);
    }

    private long seed(int run) {
        return progress.getBeganMillis() * 31 + run;
    }

    boolean hasProgress() {
        return Files.exists(progressFile());
    }

    /** What an interrupted check has committed; empty also when the file is damaged. */
    Optional<CheckProgress> findProgress() throws IOException {
        if (!hasProgress()) {
            return Optional.empty();
        }
        byte[] stored = Files.readAllBytes(progressFile());
        byte[] body = Arrays.copyOf(stored, Math.max(0, stored.length - Integer.BYTES));
        return Arrays.equals(stored, withChecksum(body))
                ? Optional.of(CheckProgress.parseFrom(body))
                : Optional.empty();
    }

    private static byte[] withChecksum(byte[] body) {
        return Bytes.concat(body, Hashing.crc32c().hashBytes(body).asBytes());
    }

    void startAt(CheckProgress start) {
        progress = start.toBuilder();
    }

    /** Changes to it are stored by the next commit. */
    CheckProgress.Builder progress() {
        return progress;
    }

    void add(long container, Fact fact, long localId) {
        facts.add(container, fact, localId);
    }

    /** For a fact about the container itself. */
    void add(long container, Fact fact) {
        add(container, fact, 0);
    }

    /** Whether the facts in memory are due for a commit. */
    boolean isFull() {
        return facts.size() >= idsInRun;
    }

    void commit() throws IOException {
        if (facts.size() > 0) {
            int number = progress.getRuns();
            FactRun.write(run(number), seed(number), facts);
            DurableFiles.syncDirectory(directory);
            progress.setRuns(number + 1);
            facts.clear();
        }
        DurableFiles.replace(progressFile(), withChecksum(progress.build().toByteArray()));
    }

    /** Gives the action all committed facts of one container at a time, in the order of the ids. */
    void merge(BiConsumer<Long, ContainerFacts> action) throws IOException {
        try (Closer closer = Closer.create()) {
            Queue<FactRun> runs = new PriorityQueue<>(Comparator.comparingLong(FactRun::container));
            for (int number = 0; number < progress.getRuns(); number++) {
                runs.add(closer.register(FactRun.open(run(number), seed(number))));
            }
            while (!runs.isEmpty() && runs.element().container() != FactRun.END) {
                long container = runs.element().container();
                ContainerFacts.Builder all = ContainerFacts.newBuilder();
                while (runs.element().container() == container) {
                    FactRun run = runs.remove();
                    run.next(all);
                    runs.add(run);
                }
                action.accept(container, all.build());
            }
        }
    }

    /** The progress is deleted first, so that it never names files that are gone. */
    void delete() throws IOException {
        Files.deleteIfExists(progressFile());
        DurableFiles.syncDirectory(directory);
        for (Path file : StoreFiles.children(directory)) {
            if (OWN_NAME.matcher(String.valueOf(file.getFileName())).matches()) {
                StoreFiles.delete(file);
            }
        }
    }
}
