package io.ozone.cli.sh.transfer;

import io.ozone.cli.ErrorReport;
import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.cli.sh.Show;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Transfers many files on several threads. A failure of one file does not stop the others. Many failures in a row of
 * the cluster or the disk do.
 */
public final class Transfers implements AutoCloseable {
    /** After this many failures in a row that do not depend on the file, the remaining files are not tried. */
    private static final int MAX_FAILURES_IN_A_ROW = 16;

    private static final int MAX_NAMED = 5;

    /** One file. */
    public interface Transfer {
        /** @return the bytes transferred, or {@link #unchanged} of the length when the file was up to date */
        long run() throws Exception;
    }

    /** The result of a transfer whose target was up to date. */
    public static long unchanged(long length) {
        return ~length;
    }

    private final ExecutorService threads;
    private final Semaphore permits;
    private final String noun;
    private final Progress progress;
    private final Consumer<OzoneException> report;
    private final List<String> failed = new ArrayList<>();
    private long files;
    private long unchanged;
    private long bytes;
    private long failures;
    private int failuresInARow;
    private ErrorCode firstCode;

    /**
     * @param progress closed at the end
     * @param report receives each failure at once
     */
    public Transfers(int threads, Progress progress, Consumer<OzoneException> report) {
        this(threads, "file", progress, report);
    }

    /** @param noun what messages call the things that are transferred */
    public Transfers(int threads, String noun, Progress progress, Consumer<OzoneException> report) {
        this.noun = noun;
        this.threads = Executors.newFixedThreadPool(threads);
        this.permits = new Semaphore(2 * threads);
        this.progress = progress;
        this.report = report;
    }

    /** Waits while too many files are queued, then transfers the file in the background. */
    public void add(String name, Transfer transfer) throws InterruptedException {
        permits.acquire();
        threads.execute(() -> {
            try {
                if (!isStopped()) {
                    done(transfer.run());
                }
            } catch (Throwable e) {
                // Errors such as a full heap too, so that every file that fails is reported.
                fail(name, e);
            } finally {
                permits.release();
            }
        });
    }

    /** Counts a file that could not be transferred. */
    public void fail(String name, Throwable failure) {
        OzoneException error = ErrorReport.error(failure);
        synchronized (this) {
            failures++;
            boolean general = error.code().exitCode() == ErrorCode.UNREACHABLE.exitCode()
                    || error.code().exitCode() == ErrorCode.DISK_OUT_OF_SPACE.exitCode();
            failuresInARow = general ? failuresInARow + 1 : 0;
            firstCode = firstCode == null ? error.code() : firstCode;
            if (failed.size() < MAX_NAMED) {
                failed.add(name);
            }
        }
        progress.clear();
        report.accept(new OzoneException(error.code(), name + ": " + error.getMessage(), error));
    }

    private synchronized void done(long length) {
        failuresInARow = 0;
        if (length < 0) {
            unchanged++;
            progress.add(~length);
        } else {
            files++;
            bytes += length;
        }
        progress.detail(Show.counted(files, noun));
    }

    /** Whether to skip the remaining files after too many failures. */
    public synchronized boolean isStopped() {
        return failuresInARow >= MAX_FAILURES_IN_A_ROW;
    }

    /** Waits for all files that were added. */
    public void await() throws InterruptedException {
        threads.shutdown();
        boolean ended = false;
        while (!ended) {
            ended = threads.awaitTermination(1, TimeUnit.HOURS);
        }
        progress.close();
    }

    /**
     * Prints how many files were transferred.
     *
     * @param leftOut skipped files by reason, for the JSON output
     * @throws OzoneException with the code of the first failure, when there was one
     */
    public synchronized void finish(String what, Output output, Map<String, String> leftOut) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("files", files);
        fields.put("size", new Size(bytes));
        fields.put("unchanged", unchanged);
        fields.put("failed", failures);
        fields.put("leftOut", leftOut);
        output.done(
                "%s %s, %s%s."
                        .formatted(
                                Show.counted(files, noun),
                                what,
                                new Size(bytes),
                                unchanged == 0 ? "" : "; " + unchanged + " unchanged"),
                fields);
        requireSuccess();
    }

    public synchronized long failures() {
        return failures;
    }

    /** @throws OzoneException with the code of the first failure, when there was one */
    public synchronized void requireSuccess() {
        if (failures > 0) {
            throw firstCode.failure(
                    "%d of %s failed: %s%s%s",
                    failures,
                    Show.counted(failures + files + unchanged, noun),
                    String.join(", ", failed),
                    failures > failed.size() ? " and more" : "",
                    isStopped() ? "; the rest was not tried, since so many failed in a row" : "");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        progress.close();
    }
}
