package io.ozone.datanode.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class FileSyncTest {
    @TempDir
    Path directory;

    private Path path;
    private final AtomicInteger forces = new AtomicInteger();

    @BeforeEach
    void create() throws IOException {
        path = Files.createFile(directory.resolve("1.data"));
    }

    @Test
    void whoeverSyncsWhileASyncRunsWaitsForIt() throws Exception {
        CountDownLatch held = new CountDownLatch(1);
        FileSync sync = new FileSync(path, file -> {
            forces.incrementAndGet();
            await(held);
        });
        Thread first = start(sync);
        Awaitility.await().until(() -> forces.get() == 1);

        Thread second = start(sync);
        Awaitility.await().until(() -> second.getState() == Thread.State.BLOCKED || !second.isAlive());

        assertThat(second.isAlive())
                .as("returned before its bytes were on the disk")
                .isTrue();
        held.countDown();
        first.join();
        second.join();
        assertThat(forces).as("both wanted the same bytes").hasValue(1);
    }

    @Test
    void aWriteDuringASyncNeedsAnother() throws Exception {
        AtomicReference<FileSync> written = new AtomicReference<>();
        FileSync sync = new FileSync(path, file -> {
            if (forces.incrementAndGet() == 1) {
                written.get().written();
            }
        });
        written.set(sync);

        sync.sync();
        sync.sync();
        sync.sync();

        assertThat(forces).hasValue(2);
    }

    @Test
    void aFailureIsNotForgottenUntilAllIsWrittenAgain() throws Exception {
        FileSync sync = new FileSync(path, file -> {
            if (forces.incrementAndGet() == 1) {
                throw new IOException("Input/output error");
            }
        });

        assertThatThrownBy(sync::sync).hasMessageContaining("Input/output error");
        sync.written();
        assertThatThrownBy(sync::sync).hasMessageContaining("1.data").hasMessageContaining("Input/output error");
        sync.suspend();
        assertThat(sync.hasFailed()).isTrue();
        assertThat(forces).hasValue(1);

        sync.reset();
        sync.sync();
        assertThat(sync.hasFailed()).isFalse();
        assertThat(forces).hasValue(2);
    }

    @Test
    void whatAnEarlierProcessWroteIsSynced() throws Exception {
        new FileSync(path, file -> forces.incrementAndGet()).sync();

        assertThat(forces).hasValue(1);
    }

    @Test
    void aFileIsSyncedBeforeItIsClosed() throws Exception {
        FileSync sync = new FileSync(path, file -> forces.incrementAndGet());
        sync.suspend();
        assertThat(forces).as("nothing was written here").hasValue(0);

        sync.written();
        sync.suspend();
        assertThat(forces).hasValue(1);
    }

    @Test
    void anInterruptedThreadSyncs() throws Exception {
        FileSync sync = new FileSync(path, FileSync.Force.DISK);
        Thread.currentThread().interrupt();
        sync.sync();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(sync.hasFailed()).isFalse();
    }

    private static Thread start(FileSync sync) {
        Thread thread = new Thread(() -> {
            try {
                sync.sync();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        thread.start();
        return thread;
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(Duration.ofSeconds(60).toSeconds(), java.util.concurrent.TimeUnit.SECONDS))
                    .isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
