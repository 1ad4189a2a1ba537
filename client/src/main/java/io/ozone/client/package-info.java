/**
 * The Java API for volumes, buckets and keys. Applications, the S3 gateway and the command line use it. Start with
 * {@link io.ozone.client.OzoneClient}, then {@link io.ozone.client.OzoneBucket}.
 *
 * <p>Inside, {@code OmCalls} makes all calls to OM. {@link io.ozone.client.KeyOutputStream} cuts a key into chunks,
 * {@code KeyBlocks} places their segments in blocks, and a {@code SegmentWriter} writes and retries one segment. {@link
 * io.ozone.client.KeyInputStream} reads a key's blocks in order, and a {@code BlockReader} reads each of them from one
 * replica at a time. The caller's thread does the work; the client has no threads of its own.
 */
package io.ozone.client;
