package io.ozone.recon.sums;

import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Tx;
import io.ozone.simulation.MemoryStore;

/** Hides a transaction from readers until its commit, as the real store does and {@link MemoryStore} does not. */
final class Disk implements AppliedStore {
    private MemoryStore committed;
    private MemoryStore changed;

    Disk(MemoryStore start) {
        committed = start.copy();
    }

    @Override
    public Applied applied() {
        return committed.applied();
    }

    @Override
    public Reader reader() {
        return committed.reader();
    }

    @Override
    public Snapshot snapshot() {
        return committed.snapshot();
    }

    @Override
    public Tx begin() {
        changed = committed.copy();
        return changed.begin();
    }

    @Override
    public void commit(Tx tx, Applied at) {
        changed.commit(tx, at);
        committed = changed;
    }

    @Override
    public void advance(Applied at) {
        committed.advance(at);
    }
}
