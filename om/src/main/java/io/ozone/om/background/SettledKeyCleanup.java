package io.ozone.om.background;

import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PurgeSettledKeysCommand;
import io.ozone.wire.om.SettledKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Deletes the rows of settled keys, in batches, after their bucket has stopped reading through. */
@NullMarked
public final class SettledKeyCleanup implements PeriodicTasks.Task {
    private static final int BATCH = 500;
    private static final int BATCHES_OF_RUN = 200;

    private final Proposals proposals;

    /** Spares each batch the walk over the rows that are deleted already; null = begin with the first. */
    private @Nullable String position;

    public SettledKeyCleanup(Proposals proposals) {
        this.proposals = proposals;
    }

    @Override
    public void run() throws InterruptedException {
        for (int i = 0; i < BATCHES_OF_RUN && proposals.isLeader(); i++) {
            PurgeSettledKeysCommand purge = nextBatch();
            List<String> rows = purge.getRowsList();
            if (rows.isEmpty()
                    || !proposals.propose(
                            OmCommand.newBuilder().setPurgeSettledKeys(purge).build())) {
                position = null;
                return;
            }
            position = rows.getLast();
        }
    }

    private PurgeSettledKeysCommand nextBatch() {
        PurgeSettledKeysCommand.Builder purge = PurgeSettledKeysCommand.newBuilder();
        try (Snapshot rows = proposals.rows();
                Cursor<String, SettledKey> keys = rows.scan(OmTables.SETTLED_KEYS, null, position)) {
            while (purge.getRowsCount() < BATCH && keys.next()) {
                Optional<String> live = ReadThrough.liveScopeOf(rows, keys.key());
                if (live.isPresent()) {
                    // The scope ends with a slash, and '0' is the next character.
                    keys.seek(live.get().substring(0, live.get().length() - 1) + '0');
                } else {
                    purge.addRows(keys.key());
                }
            }
        }
        return purge.build();
    }
}
