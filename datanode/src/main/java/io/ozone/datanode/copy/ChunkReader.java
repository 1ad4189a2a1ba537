package io.ozone.datanode.copy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.ChunkRun;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.file.DataFile;
import io.ozone.wire.datanode.ChunkRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads chunks of a replica and verifies them. Chunks that lie next to each other take one read. */
final class ChunkReader {
    private final Containers containers;
    private final Container container;

    ChunkReader(Containers containers, Container container) {
        this.containers = containers;
        this.container = container;
    }

    /** @throws OzoneException CONTAINER_UNHEALTHY when a chunk is damaged; the replica is then marked */
    void read(List<ChunkRow> chunks, ByteBuffer into) {
        for (ChunkRun run : ChunkRun.split(chunks)) {
            ByteBuffer part = into.slice(into.position(), run.length());
            read(run, (position, length) -> {
                container.data().read(position, part);
                return part;
            });
            into.position(into.position() + run.length());
        }
    }

    private void read(ChunkRun run, ChunkRun.Source file) {
        try {
            run.read(file, container.id());
        } catch (OzoneException | IOException e) {
            // A bus or memory error may be gone the second time.
            readAgain(run, file);
        }
    }

    private void readAgain(ChunkRun run, ChunkRun.Source file) {
        try {
            run.read(file, container.id());
        } catch (OzoneException | IOException e) {
            if (!DataFile.showsDamage(e)) {
                throw ErrorCode.IO_ERROR.failure("Container %d can't be read now: %s", container.id(), e);
            }
            container.damage(e.getMessage());
            containers.changed(container.id());
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("Container %d is damaged here: %s", container.id(), e);
        }
    }
}
