package io.ozone.datanode.scan;

import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.ChunkRun;
import io.ozone.datanode.container.CommittedBlocks;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.wire.datanode.ChunkRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads all committed blocks of a closed replica and verifies their checksums. Chunks that lie next to each other take
 * one read. It looks twice before it calls a chunk damaged.
 */
public final class ReplicaScan {
    private static final int RUN_BYTES = 1 << 20;

    /** A chunk whose bytes are lost or don't match their checksums. */
    public record Damage(long localId, ChunkRow chunk, String reason) {}

    private record Piece(long localId, ChunkRow chunk) {}

    private final Container container;
    private final DiskPace pace;
    private final DiskReader disk;
    /** Chunks without gaps between them, not read yet. */
    private final List<Piece> run = new ArrayList<>();

    private final CommittedBlocks blocks;
    private List<Damage> found = new ArrayList<>();
    private boolean begun;
    private long bytes;

    public ReplicaScan(Container container, DiskPace pace, DiskReader disk) {
        this.container = container;
        this.pace = pace;
        this.disk = disk;
        this.blocks = new CommittedBlocks(container, 0);
    }

    /** Bytes read so far. */
    long bytes() {
        return bytes;
    }

    /**
     * Looks at the blocks until it has found so many damaged chunks, or some more. The next call goes on from there.
     *
     * @return empty at the end
     * @throws IOException or {@link OzoneException} when the replica can't be read now, which says nothing about it
     */
    public List<Damage> findDamage(int limit) throws IOException {
        if (!begun) {
            disk.open(container.data().path());
            begun = true;
        }
        found = new ArrayList<>();
        while (found.size() < limit && blocks.hasNext()) {
            CommittedBlocks.Row row = blocks.next();
            for (ChunkRow chunk : row.block().getChunksList()) {
                add(new Piece(row.localId(), chunk));
            }
        }
        endRun();
        return found;
    }

    private void add(Piece piece) throws IOException {
        if (piece.chunk.getExtent().getLength() == 0) {
            return;
        }
        boolean joins = !run.isEmpty()
                && ChunkRun.end(run.get(run.size() - 1).chunk) == ChunkRun.position(piece.chunk)
                && ChunkRun.end(piece.chunk) - ChunkRun.position(run.get(0).chunk) <= RUN_BYTES;
        if (!joins) {
            endRun();
        }
        run.add(piece);
    }

    private void endRun() throws IOException {
        if (run.isEmpty()) {
            return;
        }
        List<Piece> pieces = List.copyOf(run);
        run.clear();
        ChunkRun all = new ChunkRun(pieces.stream().map(Piece::chunk).toList());
        pace.await(all.length(), container.volume().servesClients());
        bytes += all.length();
        try {
            all.read(disk::read, container.id());
        } catch (OzoneException | IOException e) {
            if (!DataFile.showsDamage(e)) {
                throw e;
            }
            lookAgain(pieces);
        }
    }

    private void lookAgain(List<Piece> pieces) throws IOException {
        for (Piece piece : pieces) {
            try {
                new ChunkRun(List.of(piece.chunk)).read(disk::read, container.id());
            } catch (OzoneException | IOException e) {
                if (!DataFile.showsDamage(e)) {
                    throw e;
                }
                // The space of a block that was deleted meanwhile may be free by now.
                if (isStored(piece)) {
                    found.add(new Damage(piece.localId, piece.chunk, e.getMessage()));
                }
            }
        }
    }

    private boolean isStored(Piece piece) {
        return container
                .volume()
                .store()
                .get(VolumeTables.BLOCKS, RowKey.of(container.id(), piece.localId))
                .filter(row -> row.getChunksList().contains(piece.chunk))
                .isPresent();
    }
}
