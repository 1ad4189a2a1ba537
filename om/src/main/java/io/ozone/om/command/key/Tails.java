package io.ozone.om.command.key;

import io.ozone.common.block.Segments;
import io.ozone.wire.Block;
import java.util.List;

/**
 * The tail of a block: the segments behind those that its key has. They are left by a writer that has failed, or is
 * still writing. A tail is named like a block, by the id of its first segment, and is freed like a block.
 *
 * <p>The session of a synced file owns the tails of the file's blocks, so the end of the session frees them. The
 * tail of a growing block has synced bytes, and belongs to the file.
 */
final class Tails {
    private Tails() {}

    /** The tails of the blocks that their writer has named as open-ended. */
    static List<Block> of(List<Block> written) {
        return written.stream()
                .filter(block -> block.getOpenEnded()
                        && Segments.isValid(block.getId().getLocalId(), block.getLaterSegments() + 1))
                .map(block -> Block.newBuilder()
                        .setId(Segments.id(block.getId(), block.getLaterSegments() + 1))
                        .build())
                .toList();
    }

    static List<Block> behind(Block block) {
        return of(List.of(block.toBuilder().setOpenEnded(true).build()));
    }

    static boolean isTail(Block block) {
        return Segments.isLater(block.getId().getLocalId());
    }
}
