/**
 * The Java API for volumes, buckets and keys. Applications, the S3 gateway and the command line use it. Start with
 * {@link io.ozone.client.OzoneClient}, then {@link io.ozone.client.OzoneBucket}. The packages below it are no API.
 *
 * <p>Inside, {@code OmCalls} makes all calls to OM. {@link io.ozone.client.KeyOutputStream} cuts a key into chunks,
 * {@code KeyBlocks} places their segments in blocks, and the package {@code write} stores one segment.
 * {@link io.ozone.client.KeyInputStream} reads a key's blocks in order, and the package {@code read} reads one block.
 *
 * <p>The caller's thread does the work of reads and writes. Daemon threads renew the leases of open files and logins,
 * look up this host's names, and serve the connections.
 */
package io.ozone.client;
