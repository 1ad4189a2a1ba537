/**
 * What applies commands, each of them once, without Ratis and without threads. A service implements
 * {@link io.ozone.raft.state.ReplicatedState}. Start with {@link io.ozone.raft.state.Replica}.
 */
package io.ozone.raft.state;
