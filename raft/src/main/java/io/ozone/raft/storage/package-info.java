/**
 * The directories of a peer, and the marks beside its log. Start with {@link io.ozone.raft.storage.StoreFiles}.
 */
package io.ozone.raft.storage;
