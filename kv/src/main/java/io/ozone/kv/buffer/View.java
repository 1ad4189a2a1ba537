package io.ozone.kv.buffer;

/**
 * The two buffers at one moment. Immutable; a change replaces the view.
 *
 * @param current the buffer to which the writer adds rows
 * @param flushing the buffer being written to RocksDB, which does not change any more; null when there is none
 */
record View(RowBuffer current, RowBuffer flushing) {}
