package io.ozone.om.admission;

import io.ozone.wire.BlockLocation;
import io.ozone.wire.om.OmCommand;
import java.util.List;

/**
 * An admitted command, ready for the log.
 *
 * @param blocks the blocks that the command has, with their locations
 */
public record Prepared(OmCommand command, List<BlockLocation> blocks) {
    static Prepared of(OmCommand command) {
        return new Prepared(command, List.of());
    }
}
