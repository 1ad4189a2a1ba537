package io.ozone.filesystem;

import io.ozone.client.FileEntry;
import io.ozone.client.FilePage;
import io.ozone.client.KeyPage;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.Replication;
import java.util.function.Function;
import org.apache.hadoop.fs.ContentSummary;

/** Counts what is in a directory and below, with one page of each level in memory. */
final class Totals {
    private final Namespace names;
    private final Location top;
    private final Function<String, Location> inRoot;

    private long files;
    private long directories;
    private long bytes;
    private long replicatedBytes;

    /** @param inRoot what a name in the root stands for */
    Totals(Namespace names, Location top, Function<String, Location> inRoot) {
        this.names = names;
        this.top = top;
        this.inRoot = inRoot;
    }

    ContentSummary.Builder of(FileEntry entry) {
        add(top, entry);
        return names.space()
                .quotas(top)
                .length(bytes)
                .fileCount(files)
                .directoryCount(directories)
                .spaceConsumed(replicatedBytes);
    }

    private void add(Location at, FileEntry entry) {
        if (entry.isDirectory()) {
            addDirectory(at);
        } else {
            addFile(entry.length(), entry.replication());
        }
    }

    private void addDirectory(Location at) {
        directories++;
        try {
            if (at.isVolume()) {
                names.buckets(at).stream()
                        .filter(bucket -> !bucket.isLink())
                        .forEach(bucket -> addDirectory(at.resolve(bucket.name())));
            } else {
                addEntries(at);
            }
        } catch (OzoneException e) {
            if (at.isBucket() && e.code() == ErrorCode.INVALID_BUCKET_STATE) {
                addKeys(at);
            } else if (Namespace.isMissing(e) && !at.equals(top)) {
                // What others delete meanwhile is no error, unless it is all that was asked for.
                names.get(top);
            } else {
                throw e;
            }
        }
    }

    private void addEntries(Location at) {
        String next = "";
        do {
            FilePage page = names.list(at, next);
            page.entries()
                    .forEach(entry -> add(at.isRoot() ? inRoot.apply(entry.name()) : at.resolve(entry.name()), entry));
            next = page.next();
        } while (!next.isEmpty());
    }

    /** For a bucket without directories. */
    private void addKeys(Location bucket) {
        String next = "";
        do {
            KeyPage page = names.bucket(bucket).list("", next, "", 0);
            page.keys().forEach(key -> addFile(key.length(), key.replication()));
            next = page.next();
        } while (!next.isEmpty());
    }

    private void addFile(long length, Replication replication) {
        files++;
        bytes += length;
        replicatedBytes += Schemes.storedBytes(length, replication);
    }
}
