/**
 * The store of OM and SCM. The Raft log is its write-ahead log, and a double buffer lets a reply precede the write to
 * RocksDB. Start with {@link io.ozone.kv.buffer.ReplicatedStore}.
 */
package io.ozone.kv.buffer;
