/**
 * The copier, which makes mirrors equal to the buckets that they follow. {@link io.ozone.s3.mirror.Copier} takes the
 * mirrors, {@code MirrorJob} runs their passes, and {@code KeySync} has the one step that changes a key.
 */
@NullMarked
package io.ozone.s3.mirror;

import org.jspecify.annotations.NullMarked;
