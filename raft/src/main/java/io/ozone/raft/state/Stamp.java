package io.ozone.raft.state;

import io.ozone.common.version.ClusterVersion;

/**
 * Position and time of the command being applied, the same on every replica.
 *
 * @param index the command's number, which grows with every command and so is a unique id; see {@link Replica}
 * @param timeMillis the leader's clock when it accepted the command, in milliseconds since 1970; never decreases
 * @param version the active cluster version; a change of what a command writes or refuses must depend on it
 */
public record Stamp(long index, long timeMillis, int version) {
    public Stamp(long index, long timeMillis) {
        this(index, timeMillis, ClusterVersion.LATEST);
    }
}
