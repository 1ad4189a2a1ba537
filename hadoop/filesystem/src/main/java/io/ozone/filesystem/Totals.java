package io.ozone.filesystem;

import java.io.IOException;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RemoteIterator;

/** Counts what is in a directory and below, with one page of each level in memory. */
final class Totals {
    /** Lists a directory. */
    interface Lister {
        RemoteIterator<? extends FileStatus> list(Path directory) throws IOException;
    }

    private final Lister lister;
    private long files;
    private long directories;
    private long bytes;
    private long replicatedBytes;

    private Totals(Lister lister) {
        this.lister = lister;
    }

    static ContentSummary of(FileStatus top, Lister lister, ContentSummary.Builder quotas) throws IOException {
        Totals totals = new Totals(lister);
        totals.add(top);
        return quotas.erasureCodingPolicy(top instanceof EntryStatus entry ? entry.codeName() : "")
                .length(totals.bytes)
                .fileCount(totals.files)
                .directoryCount(totals.directories)
                .spaceConsumed(totals.replicatedBytes)
                .build();
    }

    private void add(FileStatus status) throws IOException {
        if (!status.isDirectory()) {
            files++;
            bytes += status.getLen();
            replicatedBytes += status instanceof EntryStatus entry
                    ? entry.storedBytes()
                    : status.getLen() * status.getReplication();
            return;
        }
        directories++;
        for (RemoteIterator<? extends FileStatus> entries = lister.list(status.getPath()); entries.hasNext(); ) {
            add(entries.next());
        }
    }
}
