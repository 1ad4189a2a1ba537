/**
 * Replication: turns a deterministic {@link io.ozone.raft.state.ReplicatedState} over kv tables into a group of peers
 * that agree, survive crashes and serve linearizable reads. Apache Ratis provides consensus. OM and SCM see none of its
 * types, but the pipelines of datanodes share the package {@code ratis}.
 *
 * <p>OM and SCM each run one {@link io.ozone.raft.RaftNode}. Read {@code RaftNode} first (the interface for services),
 * then {@code StoreStateMachine} (what happens to a log entry). {@code RatisProperties} sets all of Ratis' properties,
 * each with its reason.
 */
package io.ozone.raft;
