/**
 * Replicas of containers: one append-only data file, a descriptor, and rows in the volume's store. Start with
 * {@link io.ozone.datanode.container.ReplicaState}, then {@link io.ozone.datanode.container.Container}.
 *
 * <p>{@code ChunkChanges} and {@code BlockChanges} change a replica's rows. {@code Containers} holds all replicas of
 * the datanode. They come from {@code ReplicaLoading} and {@code IncomingReplica}, and go through
 * {@code ReplicaRemoval} and {@code ReplicaMove}.
 */
package io.ozone.datanode.container;
