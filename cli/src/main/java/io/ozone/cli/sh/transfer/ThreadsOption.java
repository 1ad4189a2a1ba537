package io.ozone.cli.sh.transfer;

import io.ozone.common.error.ErrorCode;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The option {@code --threads} of commands that transfer many files or keys. */
@NullMarked
public final class ThreadsOption {
    private static final int MAX_THREADS = 64;

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "8",
            description = "Number of files or keys to transfer in parallel (default: ${DEFAULT-VALUE}).")
    private int threads;

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when the number is out of range */
    public int count() {
        if (threads < 1 || threads > MAX_THREADS) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--threads %d must lie between 1 and %d", threads, MAX_THREADS);
        }
        return threads;
    }
}
