package io.ozone.raft.state;

import com.google.protobuf.MessageLite;
import io.ozone.kv.Tx;

/**
 * Applies a service's commands. Every replica calls {@link #apply} with the same commands in the same order on the
 * same rows, one at a time, and must end with the same rows. So {@code apply} must not use clocks, random numbers,
 * settings or the network. The leader puts such values into the command before it submits it.
 */
public interface ReplicatedState<C extends MessageLite, R extends MessageLite> {
    /**
     * Reads and writes rows. An application error is a value in the reply; an exception is a bug and stops this replica
     * before it can diverge from the others.
     */
    R apply(Tx tx, Stamp stamp, C command);

    /** Whether the reply is an error. The command's rows are then discarded. */
    boolean failed(R reply);

    /** Whether concurrent commands may share a log entry. */
    default boolean takesBatches() {
        return false;
    }

    /** Whether a short command may write thousands of rows. It gets its own entry, whose rows must fit into memory. */
    default boolean isBulky(C command) {
        return false;
    }

    /** The cluster version that the command activates; 0 for all other commands. */
    default int versionSetBy(C command) {
        return 0;
    }
}
