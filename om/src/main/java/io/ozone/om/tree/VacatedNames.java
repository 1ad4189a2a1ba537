package io.ozone.om.tree;

import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.WriterOrder;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmCommand;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Remembers when clients deleted a file or directory or renamed it away, so that a writer that began earlier does not
 * bring it back. Writers with leases have {@link FileClaims} instead.
 *
 * <p>The records lie in a fixed number of slots, chosen by the name's hash, so they need no cleanup. A record lasts
 * until another name takes its slot: with a probability of 96% for 10,000 further deletions and renames. A stale writer
 * whose record is gone stores its file, but still replaces no later one. The slots are rows of {@link OmTables#META}.
 */
public final class VacatedNames {
    private static final int SLOTS = 1 << 18;

    private VacatedNames() {}

    /** Records that the command has taken the file away from this name. A directory's name ends with a slash. */
    public static void add(Tx tx, Stamp stamp, OmCommand command, Bucket bucket, String name) {
        if (command.getFenceWriters() && Directories.areIn(bucket)) {
            FileClaims.cancel(TreeTx.of(tx).stored(), bucket, name);
            Slot slot = Slot.of(bucket, name);
            tx.put(OmTables.META, slot.hashRow(), slot.hash());
            tx.put(OmTables.META, slot.indexRow(), stamp.index());
        }
    }

    /** The {@link WriterOrder} of the last command that vacated the name; 0 = none is known. */
    public static long orderOf(Reader rows, Bucket bucket, String name) {
        Slot slot = Slot.of(bucket, name);
        // The hash is read last, because another name may take the slot between the two reads.
        long index = rows.get(OmTables.META, slot.indexRow()).orElse(0L);
        boolean own = rows.get(OmTables.META, slot.hashRow())
                .filter(hash -> hash == slot.hash())
                .isPresent();
        return own ? WriterOrder.ofEntry(index) : 0;
    }

    private record Slot(int number, long hash) {
        static Slot of(Bucket bucket, String name) {
            UUID digest = UUID.nameUUIDFromBytes(
                    Rows.key(bucket.getVolume(), bucket.getName(), name).getBytes(StandardCharsets.UTF_8));
            return new Slot(
                    Math.floorMod(digest.getMostSignificantBits() >>> Integer.SIZE, SLOTS),
                    digest.getLeastSignificantBits());
        }

        String hashRow() {
            return OmTables.VACATED + number + "/hash";
        }

        String indexRow() {
            return OmTables.VACATED + number + "/index";
        }
    }
}
