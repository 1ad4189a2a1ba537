package io.ozone.om.openfile;

import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.PathEntry;
import io.ozone.raft.CommandLog;
import io.ozone.wire.Block;
import io.ozone.wire.om.AppendFileCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.DeleteOpenKeysCommand;
import io.ozone.wire.om.GrowingWriter;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RecoverLeaseCommand;
import io.ozone.wire.om.RenewLeasesQuery;
import io.ozone.wire.om.RenewedLeases;
import io.ozone.wire.om.SyncedEnd;
import io.ozone.wire.om.TruncateFileCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Takes files from their writers: first at the datanodes, which then know the file's end, and then in the log. */
@NullMarked
public final class FileRecovery {
    private static final int MAX_CHECKED_WRITERS = 1_000;

    private final CommandLog<OmCommand, OmReply> node;
    private final BlockEnds ends;
    private final FileLeases leases;

    public FileRecovery(CommandLog<OmCommand, OmReply> node, BlockEnds ends, FileLeases leases) {
        this.node = node;
        this.ends = ends;
        this.leases = leases;
    }

    public OmAnswer renew(RenewLeasesQuery query) {
        RenewedLeases.Builder renewed = RenewedLeases.newBuilder()
                .setPeriodMillis(leases.renew(query.getLeasesList()).toMillis());
        query.getGrowingList().stream()
                .limit(MAX_CHECKED_WRITERS)
                .filter(writer -> !hasFile(writer))
                .forEach(writer -> renewed.addDoubtful(writer.getLease()));
        return OmAnswer.newBuilder().setLeases(renewed).build();
    }

    /** Only the writer knows its lease, so other callers learn nothing. */
    private boolean hasFile(GrowingWriter given) {
        try {
            GrowingWriter writer = (GrowingWriter) BucketLinks.follow(rows(), given);
            String row = Rows.openKey(writer.getVolume(), writer.getBucket(), writer.getKey(), writer.getSession());
            return rows().get(OmTables.OPEN_KEYS, row)
                            .filter(open -> open.getLease() == writer.getLease() && !open.getRevoked())
                            .isPresent()
                    && SyncedFiles.growingIn(rows(), row).isPresent();
        } catch (Refusal loop) {
            return false;
        }
    }

    /** Whether the session's writer renews a lease. */
    public boolean isAlive(Key session) {
        return SessionKind.of(session).hasLease() && !session.getRevoked() && !leases.isExpired(session.getLease());
    }

    /** Fences the writer that an admitted command recovers, or a dead writer that is in its way. */
    public CompletableFuture<OmCommand> prepare(OmCommand command) {
        CreateKeyCommand create = command.getCreateKey();
        AppendFileCommand append = command.getAppendFile();
        TruncateFileCommand truncate = command.getTruncateFile();
        Stream<String> sessions = Stream.empty();
        if (command.hasRecoverLease()) {
            return withEnd(command);
        } else if (create.getFile().getLease() != 0) {
            leases.renew(List.of(create.getFile().getLease()));
            sessions =
                    tree(create.getVolume(), create.getBucket())
                            .filter(bucket -> !create.getFile().getReplace())
                            .stream()
                            .flatMap(bucket -> FileClaims.find(rows(), bucket, create.getKey()).stream())
                            .map(FileClaims.Claim::row);
        } else if (command.hasAppendFile()) {
            leases.renew(List.of(append.getLease()));
            sessions = writerOf(append.getVolume(), append.getBucket(), append.getPath()).stream();
        } else if (command.hasTruncateFile()) {
            sessions = writerOf(truncate.getVolume(), truncate.getBucket(), truncate.getPath()).stream();
        }
        return CompletableFuture.allOf(sessions.filter(this::isDead)
                        .map(row -> fence(row)
                                .thenCompose(end -> node.submit(OmCommand.newBuilder()
                                        .setDeleteOpenKeys(end)
                                        .build())))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(ended -> command);
    }

    /** Adds the ends of its bucket's growing files to a CreateSnapshot. It reads all sessions of the bucket. */
    public CompletableFuture<OmCommand> withSyncedEnds(OmCommand command, Executor threads) {
        return node.readBarrier().thenComposeAsync(leads -> withSyncedEnds(command), threads);
    }

    private CompletableFuture<OmCommand> withSyncedEnds(OmCommand command) {
        CreateSnapshotCommand.Builder create = command.getCreateSnapshot().toBuilder();
        String bucketRow = Rows.bucket(create.getVolume(), create.getBucket());
        // Also while writes are switched off, since they may be on again when the command is applied.
        if (rows().get(OmTables.BUCKETS, bucketRow).filter(Directories::areIn).isEmpty() || isRepeated(command)) {
            return CompletableFuture.completedFuture(command);
        }
        Map<String, CompletableFuture<Block>> found = new LinkedHashMap<>();
        try (Snapshot rows = node.store().snapshot();
                Cursor<String, Key> sessions =
                        rows.scan(OmTables.OPEN_KEYS, Rows.keysOf(create.getVolume(), create.getBucket()), null)) {
            while (sessions.next()) {
                SyncedFiles.fileOf(rows, sessions.key())
                        .filter(file -> file.key().hasGrowing())
                        .ifPresent(file -> found.put(sessions.key(), findEnd(bucketRow, file)));
            }
        }
        return CompletableFuture.allOf(found.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> {
                    found.forEach((row, end) -> create.addEnds(
                            SyncedEnd.newBuilder().setSessionRow(row).setEnd(end.join())));
                    return command.toBuilder().setCreateSnapshot(create).build();
                });
    }

    private CompletableFuture<Block> findEnd(String bucketRow, PathEntry file) {
        return ends.findDurable(file.key().getGrowing())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Rpc.unwrap(failure) instanceof OzoneException error
                                ? new OzoneException(
                                        error.code(),
                                        "Open file " + bucketRow + "/" + file.path() + ": " + error.getMessage(),
                                        error)
                                : failure));
    }

    private boolean isRepeated(OmCommand command) {
        return node.findReply(
                        command.getCaller().getClientId(), command.getCaller().getCallId())
                .isPresent();
    }

    /** Fences a session's writer, and returns the command that ends the session. */
    public CompletableFuture<DeleteOpenKeysCommand> fence(String sessionRow) {
        DeleteOpenKeysCommand.Builder command =
                DeleteOpenKeysCommand.newBuilder().addRows(sessionRow);
        return SyncedFiles.growingIn(rows(), sessionRow)
                .map(block -> fence(block, false)
                        .thenApply(end -> command.addEnds(end).build()))
                .orElseGet(() -> CompletableFuture.completedFuture(command.build()));
    }

    /** Runs a command, and then stops the writers whose growing files it has deleted or replaced, if it can. */
    public CompletableFuture<OmReply> watching(
            Bucket bucket, Stream<String> paths, Supplier<CompletableFuture<OmReply>> command) {
        List<PathEntry> files = paths.distinct()
                .map(path -> PathEntry.find(rows(), bucket, path))
                .filter(file -> file != null && file.key().hasGrowing())
                .toList();
        return command.get()
                .thenCompose(reply -> CompletableFuture.allOf(files.stream()
                                .filter(file -> hasLostItsFile(SyncedFiles.sessionOf(bucket, file)))
                                .map(file -> ends.fence(file.key().getGrowing(), true))
                                .toArray(CompletableFuture<?>[]::new))
                        .thenApply(fenced -> reply));
    }

    private boolean hasLostItsFile(String sessionRow) {
        if (SyncedFiles.fileOf(rows(), sessionRow).isPresent() || !rows().contains(OmTables.OPEN_KEYS, sessionRow)) {
            return false;
        }
        // Without a snapshot, a rename could hide the file for a moment.
        try (Snapshot rows = node.store().snapshot()) {
            return SyncedFiles.fileOf(rows, sessionRow).isEmpty();
        }
    }

    /** A deposed leader gets no renewals, and must stop no writer. */
    private CompletableFuture<Block> fence(Block growing, boolean force) {
        return node.readBarrier().thenCompose(leads -> ends.fence(growing, force));
    }

    private CompletableFuture<OmCommand> withEnd(OmCommand command) {
        RecoverLeaseCommand.Builder recover =
                command.getRecoverLease().toBuilder().clearEnd();
        // A repeated call gets its first reply, and must not stop the file's next writer.
        boolean repeated = isRepeated(command);
        return tree(recover.getVolume(), recover.getBucket())
                .map(bucket -> PathEntry.find(rows(), bucket, recover.getPath()))
                .filter(file -> !repeated && file.key().hasGrowing())
                .map(file -> fence(file.key().getGrowing(), recover.getForce()).thenApply(recover::setEnd))
                .orElseGet(() -> CompletableFuture.completedFuture(recover))
                .thenApply(ready -> command.toBuilder().setRecoverLease(ready).build());
    }

    private boolean isDead(String sessionRow) {
        return rows().get(OmTables.OPEN_KEYS, sessionRow)
                .filter(session -> SessionKind.of(session).hasLease() && !isAlive(session))
                .isPresent();
    }

    private Optional<String> writerOf(String volume, String name, String path) {
        return tree(volume, name)
                .flatMap(bucket -> Optional.ofNullable(PathEntry.find(rows(), bucket, path))
                        .map(file -> SyncedFiles.sessionOf(bucket, file)));
    }

    /** Empty also while writes are switched off, since the command will then be refused. */
    private Optional<Bucket> tree(String volume, String bucket) {
        return rows().get(OmTables.BUCKETS, Rows.bucket(volume, bucket))
                .filter(found -> Directories.areIn(found)
                        && !rows().contains(OmTables.META, OmTables.READ_ONLY)
                        && !rows().contains(OmTables.META, OmTables.RESTORED));
    }

    private Reader rows() {
        return node.store().reader();
    }
}
