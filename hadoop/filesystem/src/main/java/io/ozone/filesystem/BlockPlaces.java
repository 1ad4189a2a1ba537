package io.ozone.filesystem;

import io.ozone.common.settings.Units;
import io.ozone.wire.Datanode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.hadoop.fs.BlockLocation;

/** Says on which hosts the blocks of a file are, so that jobs run there. */
final class BlockPlaces {
    private BlockPlaces() {}

    /** Of the blocks that have bytes in the range, in order. */
    static BlockLocation[] of(List<io.ozone.wire.BlockLocation> blocks, long start, long length) {
        List<BlockLocation> places = new ArrayList<>();
        long offset = 0;
        for (var location : blocks) {
            long end = offset + location.getBlock().getLength();
            if (end > start && offset - start < length) {
                List<Datanode> replicas = location.getPipeline().getMembersList();
                String[] names = names(replicas, replica -> Units.format(replica.getHost(), replica.getDataPort()));
                places.add(new BlockLocation(
                        names,
                        names(replicas, Datanode::getHost),
                        names(replicas, replica -> replica.getLocation() + "/" + replica.getHost()),
                        offset,
                        end - offset));
            }
            offset = end;
        }
        return places.toArray(BlockLocation[]::new);
    }

    private static String[] names(List<Datanode> replicas, Function<Datanode, String> name) {
        return replicas.stream().map(name).toArray(String[]::new);
    }
}
