/**
 * Tables on RocksDB. Start with {@link io.ozone.kv.rocks.Store}, which datanodes and tools use. {@code Rocks} owns all
 * native memory.
 */
package io.ozone.kv.rocks;
