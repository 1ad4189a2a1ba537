package io.ozone.kv.rocks;

import io.ozone.kv.Codec;

/** One layer of a scan: rows in key order, including deleted ones. Callers call {@link #seek} first. */
public interface RowSource {
    /** Moves to the first row at or after {@code key}. */
    void seek(byte[] key);

    /** Moves to the next row. Only allowed while {@link #key} is not null. */
    void next();

    /** Key of the current row; null after the last one. */
    byte[] key();

    boolean deleted();

    /** The current row's value, decoded when the layer keeps bytes. Only allowed for rows that are not deleted. */
    Object value(Codec<?> codec);

    void close();
}
