package io.ozone.backup;

import com.google.protobuf.ByteString;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.backup.StoredFile;
import io.ozone.wire.raft.CheckpointFile;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** One attempt to store the files of a checkpoint. Its {@link Receipts} let a later attempt skip the complete files. */
final class FileCopier {
    private final Group group;
    private final Archive archive;
    private final LiveCheckpoint checkpoint;
    private final Map<Long, StoredFile> byIdentity = new HashMap<>();
    private final Map<String, String> piecesByHash = new ConcurrentHashMap<>();

    FileCopier(Archive archive, LiveCheckpoint checkpoint) {
        this.group = checkpoint.group();
        this.archive = archive;
        this.checkpoint = checkpoint;
    }

    /**
     * Notes what need not be stored again. Receipts take precedence, because their pieces have just been read.
     *
     * @param full use no piece of the last checkpoint
     * @return the listed receipts that are of no use
     */
    List<String> reuse(Archive.Listing listing, Manifest last, Receipts receipts, boolean full) {
        Set<String> usable = new HashSet<>(listing.pieces());
        usable.removeAll(receipts.damagedPieces());
        if (full) {
            last.getFilesList().forEach(file -> file.getPiecesList().forEach(usable::remove));
        }
        Map<String, StoredFile> intact =
                receipts.only(file -> usable.containsAll(file.getPiecesList())).files();
        intact.values().forEach(file -> reuse(file, usable));
        last.getFilesList().forEach(file -> reuse(file, usable));
        // A receipt with a damaged piece stays until the manifest, so that a further attempt finds the damage too.
        Set<String> damaged = receipts.only(
                        file -> !Collections.disjoint(file.getPiecesList(), receipts.damagedPieces()))
                .files()
                .keySet();
        return listing.receipts().stream()
                .filter(name -> !intact.containsKey(name) && !damaged.contains(name))
                .toList();
    }

    private void reuse(StoredFile file, Set<String> usable) {
        file.getPiecesList().stream()
                .filter(usable::contains)
                .forEach(piece -> piecesByHash.putIfAbsent(Archive.hashOfPiece(piece), piece));
        if (file.getIdentity() != 0 && usable.containsAll(file.getPiecesList())) {
            byIdentity.putIfAbsent(file.getIdentity(), file);
        }
    }

    /** @param onStored hears of each table file whose pieces this attempt has stored */
    List<StoredFile> copy(Consumer<StoredFile> onStored, Steps steps) {
        List<CheckpointFile> files = checkpoint.files();
        StepProgress progress = new StepProgress(steps, "Copying " + group, checkpoint.bytes());
        Map<String, StoredFile> byName = new ConcurrentHashMap<>();
        Parallel.forEach(files, file -> {
            StoredFile stored = byIdentity.get(file.getIdentity());
            if (stored == null) {
                stored = copy(file);
                if (file.getIdentity() != 0) {
                    onStored.accept(stored);
                }
            }
            byName.put(file.getName(), stored);
            progress.add(file.getLength());
        });
        return files.stream()
                .map(file -> Objects.requireNonNull(byName.get(file.getName())))
                .toList();
    }

    private StoredFile copy(CheckpointFile file) {
        StoredFile.Builder stored = StoredFile.newBuilder()
                .setName(file.getName())
                .setLength(file.getLength())
                .setIdentity(file.getIdentity());
        for (long offset = 0; offset < file.getLength(); ) {
            ByteString piece = ByteString.EMPTY;
            while (piece.size() < Archive.PIECE_BYTES && offset + piece.size() < file.getLength()) {
                piece = piece.concat(checkpoint.read(file, offset + piece.size()));
            }
            stored.addPieces(store(piece));
            offset += piece.size();
        }
        return stored.build();
    }

    private String store(ByteString piece) {
        String hash = archive.hash(piece);
        String name = piecesByHash.get(hash);
        if (name == null) {
            name = Archive.pieceName(group, hash);
            archive.write(name, piece);
            piecesByHash.put(hash, name);
        }
        return name;
    }
}
