package io.ozone.kv.rocks;

import io.ozone.kv.Table;
import org.rocksdb.ColumnFamilyHandle;

/**
 * A column family of an open store.
 *
 * @param table its table in the schema; null when only the disk has it
 * @param number index among all families, from 0
 * @param id RocksDB's id
 */
public record Family(String name, Table<?, ?> table, int number, int id, ColumnFamilyHandle handle) {}
