package io.ozone.cluster.node;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.time.Clock;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Moves the directories that a restore replaces into a new one beside them. The datanode's files and all keys stay. */
final class SetAside {
    private final Path metadata;
    private final Path target;

    SetAside(Path metadata) {
        this.metadata = metadata;
        this.target = metadata.resolve("before-restore-"
                + Instant.ofEpochMilli(Clock.SYSTEM.millis()).toString().replace(":", ""));
    }

    void om() {
        move("om(\\.db(\\..*)?)?");
    }

    void scm() {
        move("scm(-ratis|\\.db(\\..*)?)?");
    }

    /** A sentence with a leading blank; empty when nothing was moved. */
    String describe() {
        return Files.exists(target)
                ? " The former metadata is in %s; keep it until all is well.".formatted(target)
                : "";
    }

    /** The directory with the VERSION file moves last, so a daemon never takes a rest for a new start. */
    private void move(String names) {
        try {
            List<Path> found = StoreFiles.children(metadata).stream()
                    .filter(path -> String.valueOf(path.getFileName()).matches(names))
                    .sorted(Comparator.reverseOrder())
                    .toList();
            for (Path path : found) {
                DurableFiles.createDirectories(target);
                Files.move(path, target.resolve(metadata.relativize(path)));
                DurableFiles.syncDirectory(target);
                DurableFiles.syncDirectory(metadata);
            }
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "The former metadata can't be moved to %s: %s. Correct that, and repeat the command on all peers",
                    target, IoReason.of(e));
        }
    }
}
