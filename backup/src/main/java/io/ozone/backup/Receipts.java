package io.ozone.backup;

import io.ozone.wire.backup.StoredFile;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The table files that are completely stored, but in no manifest yet. A receipt names the pieces of one such file.
 *
 * <p>{@link Expiry} deletes a piece when no manifest and no receipt names it, and may still do so after another process
 * has taken over. So an attempt never uses a piece only because it exists.
 *
 * @param files by the names of their receipts, without the receipts that are damaged or missing
 */
record Receipts(Map<String, StoredFile> files) {
    static Receipts read(Archive archive, Archive.Listing listing) {
        Map<String, StoredFile> files = new ConcurrentSkipListMap<>();
        Parallel.forEach(
                listing.receipts(),
                name -> Archive.unlessDamaged(() -> archive.readReceipt(name))
                        .ifPresent(file -> files.put(name, file)));
        return new Receipts(files);
    }
}
