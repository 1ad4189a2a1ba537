package io.ozone.raft.state;

import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.wire.raft.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Stores the group's {@link Epoch}, by which a witness outside the group tells it from copies of its directories. Terms
 * and indexes can't do that, because a copy raises both by itself.
 *
 * <p>An epoch travels in the call id of an entry without a command. Members of releases before 0.3 and readers of the
 * log skip such an entry, where an unknown command would stop them. The group's predecessors and the witness's refusal
 * travel in the same way, with negative call numbers.
 *
 * <p>A member that has skipped epochs has an older one than the others. So a refusal names its epoch, and members with
 * a later epoch ignore it. The next epoch of the same incarnation lifts a refusal, because a leader begins that epoch
 * only after the witness has accepted the group.
 */
public final class Epochs {
    private static final Table<String, Epoch> TABLE =
            new Table<>("epochTable", Codec.TEXT, Codec.message(Epoch.parser()));
    private static final String ROW = "current";
    private static final String PREDECESSOR = "predecessor/";
    private static final String REFUSED = "refused";
    private static final long REFUSED_CALL = Long.MIN_VALUE;

    private Epochs() {}

    public static Schema addTo(Schema schema) {
        return new Schema(
                schema.name(),
                Stream.concat(schema.tables().stream(), Stream.of(TABLE)).toList());
    }

    /** The default instance, whose number is 0, when the group has no epoch yet. */
    public static Epoch current(Reader rows) {
        return rows.get(TABLE, ROW).orElse(Epoch.getDefaultInstance());
    }

    public static CallId toCall(Epoch epoch) {
        return new CallId(epoch.getIncarnation(), epoch.getNonce(), epoch.getNumber());
    }

    public static List<Epoch> predecessors(Reader rows) {
        List<Epoch> found = new ArrayList<>();
        try (Cursor<String, Epoch> cursor = rows.scan(TABLE, PREDECESSOR, null)) {
            while (cursor.next()) {
                found.add(cursor.value());
            }
        }
        return found;
    }

    public static CallId toPredecessorCall(Epoch last) {
        return new CallId(last.getIncarnation(), last.getNonce(), -last.getNumber());
    }

    public static boolean isRefused(Reader rows) {
        return rows.get(TABLE, REFUSED).isPresent();
    }

    /** Half of the client id is random, because Ratis would take a second call with the same id for a retry. */
    public static CallId toRefusalCall(Epoch refused) {
        return new CallId(ThreadLocalRandom.current().nextLong(), refused.getNumber(), REFUSED_CALL);
    }

    /** Applies an entry without a command. Of two epochs with the same number, the first in the log takes effect. */
    public static void apply(AppliedStore store, Applied at, CallId call) {
        if (call.ofNode() || at.index() <= store.applied().index()) {
            return;
        }
        Epoch current = current(store.reader());
        if (call.call() >= 0 && call.call() <= current.getNumber()) {
            return;
        }
        if (call.call() == REFUSED_CALL && call.clientLow() < current.getNumber()) {
            return;
        }
        Tx tx = store.begin();
        if (call.call() > 0 && call.clientHigh() == current.getIncarnation()) {
            tx.delete(TABLE, REFUSED);
        }
        if (call.call() == REFUSED_CALL) {
            tx.put(TABLE, REFUSED, current);
        } else {
            tx.put(
                    TABLE,
                    call.call() > 0 ? ROW : PREDECESSOR + Long.toHexString(call.clientHigh()),
                    Epoch.newBuilder()
                            .setIncarnation(call.clientHigh())
                            .setNonce(call.clientLow())
                            .setNumber(Math.abs(call.call()))
                            .build());
        }
        store.commit(tx, at);
    }
}
