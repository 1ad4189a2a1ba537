package io.ozone.datanode.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/** Bounds the number of open data files, and holds the system call that syncs them. */
public final class OpenFiles {
    private final int limit;
    private final FileSync.Force force;
    private final Set<DataFile> open = new LinkedHashSet<>();

    public OpenFiles(int limit, FileSync.Force force) {
        this.limit = limit;
        this.force = force;
    }

    FileSync.Force force() {
        return force;
    }

    void opened(DataFile file) {
        DataFile oldest = null;
        synchronized (this) {
            open.add(file);
            if (open.size() > limit) {
                Iterator<DataFile> first = open.iterator();
                oldest = first.next();
                first.remove();
            }
        }
        if (oldest != null && oldest != file) {
            try {
                oldest.suspend();
            } catch (IOException e) {
                throw new UncheckedIOException("Closing " + oldest + " failed", e);
            }
        }
    }

    synchronized void forget(DataFile file) {
        open.remove(file);
    }
}
