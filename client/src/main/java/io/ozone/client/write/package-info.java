/**
 * Stores one segment of a block. Start with {@link io.ozone.client.write.SegmentWriter}, which repeats a
 * {@code PipelineTransfer} or a {@code StripeTransfer} until one succeeds. Programs must not use this package.
 */
package io.ozone.client.write;
