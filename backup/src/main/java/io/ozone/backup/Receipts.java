package io.ozone.backup;

import com.google.common.collect.Maps;
import io.ozone.wire.backup.StoredFile;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/**
 * The table files that are completely stored, but in no manifest yet. A receipt names the pieces of one such file.
 *
 * <p>{@link Expiry} deletes a piece when no manifest and no receipt names it, and may still do so after another process
 * has taken over. So an attempt never uses a piece only because it exists.
 *
 * @param files by the names of their receipts, without the receipts that are damaged or missing
 * @param damagedPieces as far as they were read
 */
record Receipts(Map<String, StoredFile> files, Set<String> damagedPieces) {
    static final Receipts NONE = new Receipts(Map.of(), Set.of());

    static Receipts read(Archive archive, Archive.Listing listing) {
        Map<String, StoredFile> files = new ConcurrentSkipListMap<>();
        Parallel.forEach(
                listing.receipts(),
                name -> Archive.unlessDamaged(() -> archive.readReceipt(name))
                        .ifPresent(file -> files.put(name, file)));
        return new Receipts(files, Set.of());
    }

    Receipts only(Predicate<StoredFile> wanted) {
        return new Receipts(Map.copyOf(Maps.filterValues(files, wanted::test)), damagedPieces);
    }

    /** Reads the pieces. */
    Receipts verified(Archive archive) {
        Set<String> damaged = ConcurrentHashMap.newKeySet();
        Parallel.forEach(
                List.copyOf(files.values()),
                file -> file.getPiecesList().stream()
                        .filter(piece -> !isIntact(archive, piece))
                        .forEach(damaged::add));
        return new Receipts(files, damaged);
    }

    private static boolean isIntact(Archive archive, String piece) {
        return Archive.unlessDamaged(() -> archive.readFile(piece)).isPresent();
    }
}
