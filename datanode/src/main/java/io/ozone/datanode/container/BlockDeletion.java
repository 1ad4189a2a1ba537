package io.ozone.datanode.container;

import java.util.List;

/**
 * Blocks of a container to delete.
 *
 * @param transaction Storage Container Manager's id; 0 = it did not ask for the deletion
 * @param previous the container's transaction before this one, which must be applied first; 0 = none
 */
public record BlockDeletion(List<Long> localIds, long transaction, long previous) {}
