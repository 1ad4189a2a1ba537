/**
 * How a peer catches up when the log is purged. Start with {@link io.ozone.raft.snapshot.StoreSnapshots}.
 */
package io.ozone.raft.snapshot;
