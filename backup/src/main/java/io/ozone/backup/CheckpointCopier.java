package io.ozone.backup;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.ozone.backup.History.CheckpointName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.tls.Pem;
import io.ozone.scm.certificate.AuthorityFiles;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.backup.StoredFile;
import io.ozone.wire.raft.CheckpointFile;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.raft.NewCheckpoint;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds checkpoints of one group to the backup. Pieces that the previous checkpoint has are not stored again. */
final class CheckpointCopier {
    /** A restore replays at most about this many entries, or as many as take as long as reading the checkpoint. */
    private static final long LONGEST_LOG = 1_000_000;

    private static final long BYTES_PER_ENTRY = 1_000;

    private final Group group;
    private final ClusterCalls cluster;
    private final Archive archive;
    private final Hold hold;
    private final LogCopier log;
    private final Steps steps;
    private volatile CheckpointName lastName;
    private Manifest last = Manifest.getDefaultInstance();

    CheckpointCopier(Group group, ClusterCalls cluster, Archive archive, Hold hold, LogCopier log, Steps steps) {
        this.group = group;
        this.cluster = cluster;
        this.archive = archive;
        this.hold = hold;
        this.log = log;
        this.steps = steps;
        lastName = new CheckpointName(group, -1, -1, 0);
    }

    /** Finds the newest checkpoint. Called when no other process can add or delete one any more. */
    void load() {
        Lists.reverse(archive.histories(group)).stream()
                .flatMap(history -> archive.findLastManifest(history).stream())
                .findFirst()
                .ifPresent(found -> {
                    lastName = found.getKey();
                    last = found.getValue();
                });
    }

    /** The time of the newest state that can be restored; 0 when the log's history has no checkpoint yet. */
    long restorableMillis() {
        LogCopier.Position position = log.position();
        return position.history() == lastName.history() ? position.millis() : 0;
    }

    boolean isDue(Duration interval) {
        if (lastName.history() >= 0
                && Archive.unlessDamaged(() -> archive.read(lastName)).isEmpty()) {
            // The destination was emptied or unmounted, and the log alone restores nothing.
            lastName = new CheckpointName(group, -1, -1, 0);
        }

        LogCopier.Position position = log.position();
        long bytes =
                last.getFilesList().stream().mapToLong(StoredFile::getLength).sum();
        return position.history() != lastName.history()
                || position.millis() - lastName.millis() >= interval.toMillis()
                || position.next().getAfterIndex() - lastName.index() > Math.max(LONGEST_LOG, bytes / BYTES_PER_ENTRY);
    }

    /** @param full store all pieces again, as after damage */
    void copy(boolean full) {
        long history = log.copy().history();
        hold.requireCurrent();
        Set<String> present = full ? Set.of() : archive.list(group).pieces();
        NewCheckpoint checkpoint = cluster.takeCheckpoint(group);
        Manifest.Builder manifest = Manifest.newBuilder()
                .setTerm(checkpoint.getFiles().getTerm())
                .setIndex(checkpoint.getFiles().getIndex())
                .setNeedsHoldMillis(checkpoint.getBeforeMillis())
                .addAllKeyFiles(keyFiles());
        copyFiles(checkpoint, present, manifest);

        LogCopier.Position position = log.copy();
        if (position.history() != history
                || !position.next().getGroupId().equals(checkpoint.getGroupId())
                || position.next().getAfterIndex() < manifest.getIndex()) {
            throw ErrorCode.NOT_READY.failure(
                    "The log of %s had a gap while its checkpoint was copied; the next attempt begins anew", group);
        }
        // If another process has taken over meanwhile, it may have deleted the new pieces.
        hold.requireCurrent();
        CheckpointName name = new CheckpointName(group, history, manifest.getIndex(), checkpoint.getAfterMillis());
        Manifest complete = manifest.setInfo(hold.info()).build();
        archive.write(name, complete.toByteString());
        last = complete;
        lastName = name;
    }

    private void copyFiles(NewCheckpoint checkpoint, Set<String> present, Manifest.Builder manifest) {
        Map<Long, StoredFile> unchanged = new HashMap<>();
        Map<String, String> byHash = new HashMap<>();
        for (StoredFile file : last.getFilesList()) {
            file.getPiecesList().stream()
                    .filter(present::contains)
                    .forEach(piece -> byHash.put(Archive.hashOfPiece(piece), piece));
            if (file.getIdentity() != 0 && present.containsAll(file.getPiecesList())) {
                unchanged.put(file.getIdentity(), file);
            }
        }
        long total = checkpoint.getFiles().getFilesList().stream()
                .mapToLong(CheckpointFile::getLength)
                .sum();
        long done = 0;
        for (CheckpointFile file : checkpoint.getFiles().getFilesList()) {
            StoredFile known = unchanged.get(file.getIdentity());
            manifest.addFiles(known != null ? known : copyFile(checkpoint, file, byHash));
            done += file.getLength();
            steps.progress("Copying " + group, done, total);
        }
    }

    private StoredFile copyFile(NewCheckpoint checkpoint, CheckpointFile file, Map<String, String> byHash) {
        StoredFile.Builder stored = StoredFile.newBuilder()
                .setName(file.getName())
                .setLength(file.getLength())
                .setIdentity(file.getIdentity());
        for (long offset = 0; offset < file.getLength(); ) {
            ByteString piece = ByteString.EMPTY;
            while (piece.size() < Archive.PIECE_BYTES && offset + piece.size() < file.getLength()) {
                piece = piece.concat(cluster.read(group, checkpoint.getFiles(), file, offset + piece.size()));
            }
            String hash = archive.hash(piece);
            if (!byHash.containsKey(hash)) {
                String name = Archive.pieceName(group, hash, checkpoint.getAfterMillis());
                archive.write(name, piece);
                byHash.put(hash, name);
            }
            stored.addPieces(byHash.get(hash));
            offset += piece.size();
        }
        return stored.build();
    }

    /** A key stays in the backup when the only member that has it is down. Sealing keys are only ever added. */
    private Collection<KeyFile> keyFiles() {
        Map<String, KeyFile> byPath = new TreeMap<>();
        for (KeyFile file : Iterables.concat(cluster.keyFiles(group, steps), last.getKeyFilesList())) {
            byPath.merge(
                    file.getPath(),
                    file,
                    (first, other) -> file.getPath().equals(ServerSecurity.SEALING_KEYS)
                                    && other.getContent().size()
                                            > first.getContent().size()
                            ? other
                            : first);
        }
        KeyFile root = byPath.get(AuthorityFiles.ROOT_FILE);
        KeyFile authority = byPath.get(AuthorityFiles.AUTHORITY_FILE);
        if (root != null && authority != null && isReplaced(root, authority)) {
            byPath.remove(AuthorityFiles.ROOT_FILE);
        }
        return byPath.values();
    }

    private static boolean isReplaced(KeyFile root, KeyFile authority) {
        try {
            certificateOf(authority).verify(certificateOf(root).getPublicKey());
            return false;
        } catch (SignatureException | InvalidKeyException e) {
            return true;
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CORRUPT.failure("A key file of SCM can't be read: %s", e.getMessage());
        }
    }

    private static X509Certificate certificateOf(KeyFile file) throws GeneralSecurityException {
        return Pem.parse(file.getContent().toStringUtf8()).certificates().get(0);
    }
}
