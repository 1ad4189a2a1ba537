/**
 * The bytes of a replica. Start with {@link io.ozone.datanode.file.DataFile}, which reads, writes, syncs and punches
 * holes.
 */
package io.ozone.datanode.file;
