/**
 * Reads one block. Start with {@link io.ozone.client.read.BlockReader}, which uses a {@code ReplicaReader}, or a
 * {@code StripeReader} for an erasure code. Programs must not use this package.
 */
package io.ozone.client.read;
