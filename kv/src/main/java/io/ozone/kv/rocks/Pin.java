package io.ozone.kv.rocks;

import org.rocksdb.ReadOptions;
import org.rocksdb.Snapshot;

/** A RocksDB snapshot with the options for reading from it. {@link Rocks#release(Pin)} frees it. */
public record Pin(Snapshot snapshot, ReadOptions options) {}
