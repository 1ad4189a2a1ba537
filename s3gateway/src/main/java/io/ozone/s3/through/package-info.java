/**
 * Serves the buckets that read through to their sources. {@link io.ozone.s3.through.ReadThroughBuckets} finds the
 * source, {@code RequestedCopies} runs the copies that requests wait for, and {@code MergedListing} lists both sides.
 */
@NullMarked
package io.ozone.s3.through;

import org.jspecify.annotations.NullMarked;
