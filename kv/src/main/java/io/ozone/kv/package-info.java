/**
 * Typed tables, and the interfaces that read and write them.
 *
 * <p>A service declares its {@link io.ozone.kv.Table}s in one class as a {@link io.ozone.kv.Schema}. Commands write
 * through a {@link io.ozone.kv.Tx}, and everything reads through a {@link io.ozone.kv.Reader}. The package
 * {@code rocks} has the plain store of datanodes and tools, and {@code buffer} the replicated store of OM and SCM.
 */
package io.ozone.kv;
