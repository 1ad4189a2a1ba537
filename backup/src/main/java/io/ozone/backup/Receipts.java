package io.ozone.backup;

import io.ozone.wire.backup.StoredFile;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/**
 * The table files that are completely stored, but in no manifest yet. A receipt names the pieces of one such file.
 *
 * <p>{@link Expiry} deletes a piece when no manifest and no receipt names it, and may still do so after another process
 * has taken over. So an attempt never uses a piece only because it exists.
 *
 * @param files by the names of their receipts, without the receipts that are damaged or missing
 */
record Receipts(Map<String, StoredFile> files) {
    static final Receipts NONE = new Receipts(Map.of());

    static Receipts read(Archive archive, Archive.Listing listing) {
        Map<String, StoredFile> files = new ConcurrentSkipListMap<>();
        Parallel.forEach(
                listing.receipts(),
                name -> Archive.unlessDamaged(() -> archive.readReceipt(name))
                        .ifPresent(file -> files.put(name, file)));
        return new Receipts(files);
    }

    /** Reads the pieces, and returns the wanted files that have no damaged one. */
    Map<String, StoredFile> verified(Archive archive, Predicate<StoredFile> wanted) {
        Map<String, StoredFile> intact = new ConcurrentSkipListMap<>();
        Parallel.forEach(List.copyOf(files.entrySet()), receipt -> {
            if (wanted.test(receipt.getValue())
                    && receipt.getValue().getPiecesList().stream().allMatch(piece -> isIntact(archive, piece))) {
                intact.put(receipt.getKey(), receipt.getValue());
            }
        });
        return intact;
    }

    private static boolean isIntact(Archive archive, String piece) {
        return Archive.unlessDamaged(() -> archive.readFile(piece)).isPresent();
    }
}
