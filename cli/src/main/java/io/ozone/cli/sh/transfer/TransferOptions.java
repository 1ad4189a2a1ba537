package io.ozone.cli.sh.transfer;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for transfers of many files. */
public final class TransferOptions {
    @Mixin
    private ThreadsOption threads;

    @Option(
            names = "--resume",
            description = "When transferring a directory, skip files that were transferred earlier and have not changed"
                    + " since.")
    private boolean resume;

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when the number is out of range */
    public int threads() {
        return threads.count();
    }

    public boolean resume() {
        return resume;
    }
}
