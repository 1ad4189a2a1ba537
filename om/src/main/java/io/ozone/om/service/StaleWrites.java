package io.ozone.om.service;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.version.Since;
import io.ozone.kv.Reader;
import io.ozone.om.owner.KeptAcls;
import io.ozone.om.owner.Revocations;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.VacatedNames;
import io.ozone.om.state.Versions;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeReader;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.CheckFileQuery;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Submits a client's command to the log only while what the command was based on still holds:
 *
 * <ul>
 *   <li>A file is stored only in the directory in which its writer created it.
 *   <li>A file's writer never replaces what a later writer has synced or committed. No writer replaces a later writer's
 *       file. Among writers of keys the last commit takes effect, as in S3.
 *   <li>A file's writer does not bring back a file that was deleted or renamed after it began ({@link VacatedNames}).
 *   <li>A command with a base generation changes only that generation of its key. So does the completion of an upload
 *       with a part that was copied from its own key.
 * </ul>
 *
 * <p>These checks are not in {@code apply}, because members of a release before 0.3 would apply the commands that this
 * release refuses, and the replicas would diverge. The checks are atomic all the same: the leader locks the key's name
 * from the check until the command is applied. Commands that can't invalidate each other's checks share the lock. A
 * command also shares the locks of the directories above its key, so no rename or deletion of one is in flight
 * meanwhile.
 */
final class StaleWrites {
    private final CommandLog<OmCommand, OmReply> node;
    private final FileRecovery recovery;
    private final Executor threads;
    private final NameLocks locks;
    private final FileStarts starts = new FileStarts();
    private final AtomicLong lastOrder = new AtomicLong();

    StaleWrites(CommandLog<OmCommand, OmReply> node, FileRecovery recovery, Executor threads) {
        this.recovery = recovery;
        this.node = node;
        this.threads = threads;
        this.locks = new NameLocks(threads);
    }

    /** The {@link WriterOrder} of a file that is created now. */
    long nextWriterOrder() {
        long applied = node.lastNumber();
        long next = lastOrder.updateAndGet(last -> Math.max(last, WriterOrder.ofEntry(applied)) + 1);
        return Math.min(next, WriterOrder.ofEntry(node.lastNumber() + 1) - 1);
    }

    /** Adds the order of the writer that begins with this check of a file to the check's answer. */
    OmAnswer beginFile(OmQuery query, OmAnswer checked) {
        long order = nextWriterOrder();
        // Of a client that may ask followers, the leader does not see every check, and could use an outdated one.
        if (!query.getAllowFollower()) {
            CheckFileQuery file =
                    BucketLinks.follow(node.store().reader(), query).getCheckFile();
            FileCreation.Builder start = FileCreation.newBuilder().setWriterOrder(order);
            if (checked.getKey().getName().equals(PathEntry.parentOf(file.getPath()) + "/")) {
                start.setDirectoryId(checked.getKey().getKey().getDirectoryId());
            }
            starts.put(
                    new FileStarts.Writer(
                            node.term(),
                            query.getCaller().getClientId(),
                            Rows.key(file.getVolume(), file.getBucket(), file.getPath())),
                    start.build());
        }
        return checked.toBuilder().setWriterOrder(order).build();
    }

    /**
     * Fails with a {@link Refusal} when the command is stale.
     *
     * @param checkRights is repeated under the locks where modes count, since those change with the file of a name
     */
    CompletableFuture<OmReply> submit(OmCommand admitted, Runnable checkRights) {
        OmCommand command = withFence(withWriterOrder(withStart(admitted)));
        Write write = Write.of(node.store().reader(), command);
        if (write == null) {
            return findBucketOfAclChange(command)
                    .map(row -> locks.run(Map.of(node.term() + row, true), () -> append(command)))
                    .orElseGet(() -> append(command));
        }
        Optional<Bucket> bucket = write.findBucket(node.store().reader());
        bucket.ifPresent(found -> deferDuringRestore(command, found));
        Optional<Bucket> tree = bucket.filter(Directories::areIn);
        if (tree.isPresent() && tree.get().getAttributes().getEnforced()) {
            String created = findCreatedName(tree.get(), write.key);
            write.createdName = created;
            write.checkRights = () -> {
                if (findCreatedName(tree.get(), write.key).length() < created.length()) {
                    throw ErrorCode.BUSY.failure("A directory above '%s' was just removed", write.key);
                }
                checkRights.run();
            };
        } else if (!command.getCaller().getGateway()
                && KeptAcls.areIn(node.store().reader(), command)) {
            // A revocation of that ACL may be in flight.
            write.checkRights = checkRights;
        }
        return tree.isEmpty() || write.opensOnly
                ? submit(command, write, tree.isPresent())
                : recovery.watching(
                        tree.get(),
                        Stream.concat(Stream.of(write.key), write.vacates.stream()),
                        () -> submit(command, write, true));
    }

    /** A change of the owner rewrites the bucket's S3 ACL, and must not undo a concurrent change of that ACL. */
    private static Optional<String> findBucketOfAclChange(OmCommand command) {
        var set = command.getSetBucketProperty();
        if (set.hasOwner()) {
            return Optional.of(Rows.bucket(set.getVolume(), set.getBucket()));
        }
        var put = command.getPutBucketConfiguration();
        if (put.getConfiguration().getKind() == BucketConfigurationKind.ACL) {
            return Optional.of(Rows.bucket(put.getVolume(), put.getBucket()));
        }
        var delete = command.getDeleteBucketConfiguration();
        return delete.getKind() == BucketConfigurationKind.ACL
                ? Optional.of(Rows.bucket(delete.getVolume(), delete.getBucket()))
                : Optional.empty();
    }

    /** The client repeats the call and so waits, while a refusal in the log would be final. */
    private static void deferDuringRestore(OmCommand command, Bucket bucket) {
        if (bucket.getSnapshots().getBeforeRestore() == 0) {
            return;
        }
        // The rights on a bucket and its prefixes can be revoked at any time.
        ChangeAclCommand acl = command.getChangeAcl();
        if (!command.hasChangeAcl()
                || acl.getObject() == AclObject.KEY_ACL
                || (acl.getObject() == AclObject.PREFIX_ACL && Directories.areIn(bucket))) {
            throw ErrorCode.BUSY.failure("%s", Snapshots.restoreIsRunning(bucket));
        }
    }

    private CompletableFuture<OmReply> submit(OmCommand command, Write write, boolean inTree) {
        // A leader has applied all commands of earlier terms, so their locks protect nothing.
        long term = node.term();
        // Tags and ACLs follow their records in the log, and no other record may come between.
        boolean exclusive = write.isExclusive() || command.hasSetKeyTags() || command.hasSetKeyMetadata();
        return locks.run(namesToLock(term, write, exclusive, inTree), () -> {
            if (!node.isLeader() || node.term() != term) {
                throw OzoneException.notLeader(
                        "The leader has changed", node.leaderId().orElse(null));
            }
            try {
                if (write.hasLease && !write.key.equals(Write.of(node.store().reader(), command).key)) {
                    throw ErrorCode.BUSY.failure("A directory above '%s' was just renamed", write.key);
                }
                write.checkRights.run();
                check(write);
            } catch (Refusal refusal) {
                // The first attempt of a repeated call may itself have changed the key.
                return CompletableFuture.completedFuture(node.findReply(
                                command.getCaller().getClientId(),
                                command.getCaller().getCallId())
                        .orElseThrow(() -> refusal));
            }
            return append(command);
        });
    }

    private CompletableFuture<OmReply> append(OmCommand command) {
        List<OmCommand> revocations = Revocations.before(node.store().reader(), command);
        // A repeated call must not revoke what was granted after its first attempt.
        boolean revokes = !revocations.isEmpty()
                && node.findReply(
                                command.getCaller().getClientId(),
                                command.getCaller().getCallId())
                        .isEmpty();
        return appendAfter(revokes ? revocations : List.of(), command);
    }

    private CompletableFuture<OmReply> appendAfter(List<OmCommand> earlier, OmCommand command) {
        if (!earlier.isEmpty()) {
            return node.submit(Since.strip(earlier.get(0), node.version()))
                    .thenComposeAsync(
                            reply -> reply.getError().isEmpty()
                                    ? appendAfter(earlier.subList(1, earlier.size()), command)
                                    : CompletableFuture.completedFuture(reply),
                            threads);
        }
        // The newer fields of clients' commands only refine them, so a command also works without them.
        return node.submit(
                command.getCaller().getClientId(),
                command.getCaller().getCallId(),
                Since.strip(command, node.version()));
    }

    private static Map<String, Boolean> namesToLock(long term, Write write, boolean exclusive, boolean inTree) {
        String prefix = term + Rows.key(write.volume, write.bucket, "");
        Map<String, Boolean> names = new HashMap<>();
        names.put(prefix + write.key, exclusive);
        if (inTree) {
            if (!write.createdName.isEmpty()) {
                names.put(prefix + write.createdName, true);
            }
            shareDirectories(names, prefix, write.key);
            for (String name : write.vacates) {
                names.put(prefix + name, true);
                shareDirectories(names, prefix, name);
            }
        } else {
            // Only a change of one generation depends on these keys, and it takes its lock exclusively.
            write.vacates.forEach(name -> names.putIfAbsent(prefix + name, false));
        }
        return names;
    }

    /** The highest missing directory above the key; else the key's own path. */
    private String findCreatedName(Bucket tree, String key) {
        String bucketRow = Rows.bucket(tree.getVolume(), tree.getName());
        long directory = Directories.root(tree);
        for (int start = 0, slash; (slash = key.indexOf('/', start)) >= 0; start = slash + 1) {
            Optional<Key> found = node.store()
                    .reader()
                    .get(OmTables.KEYS, Directories.row(bucketRow, directory, key.substring(start, slash + 1)));
            if (found.isEmpty() || slash == key.length() - 1) {
                return key.substring(0, slash);
            }
            directory = found.get().getDirectoryId();
        }
        return key;
    }

    private static void shareDirectories(Map<String, Boolean> names, String prefix, String key) {
        for (int slash = key.indexOf('/'); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            names.putIfAbsent(prefix + key.substring(0, slash), false);
        }
    }

    private static OmCommand withFence(OmCommand command) {
        return switch (command.getCommandCase()) {
            case DELETE_KEY, DELETE_KEYS, DELETE_PATH, RENAME_KEY, RENAME_PATH, CONCAT_FILES ->
                command.toBuilder().setFenceWriters(true).build();
            default -> command;
        };
    }

    private OmCommand withStart(OmCommand command) {
        CreateKeyCommand create = command.getCreateKey();
        if (!create.hasFile()) {
            return command;
        }
        FileStarts.Writer writer = new FileStarts.Writer(
                node.term(),
                command.getCaller().getClientId(),
                Rows.key(create.getVolume(), create.getBucket(), create.getKey()));
        if (create.getFile().getWriterOrder() != 0 || create.getFile().getLease() != 0) {
            starts.forget(writer);
            return command;
        }
        FileCreation start = starts.take(writer, command.getCaller().getCallId());
        return start == null
                ? command
                : command.toBuilder()
                        .setCreateKey(create.toBuilder()
                                .setFile(create.getFile().toBuilder().mergeFrom(start)))
                        .build();
    }

    /** A writer whose start is unknown begins with its session. No writer can claim a future position. */
    private OmCommand withWriterOrder(OmCommand command) {
        CreateKeyCommand create = command.getCreateKey();
        if (!create.hasFile() && create.getWriterOrder() == 0) {
            return command;
        }
        long now = create.hasFile() ? nextWriterOrder() : 0;
        long claimed = create.getFile().getWriterOrder();
        return command.toBuilder()
                .setCreateKey(create.toBuilder().setWriterOrder(claimed > 0 ? Math.min(claimed, now) : now))
                .build();
    }

    private void check(Write write) {
        if (write.directoryId == 0 && write.order == 0 && write.baseGeneration == 0) {
            return;
        }
        TreeReader rows = new TreeReader(node.store().reader());
        Bucket bucket = Namespace.bucket(rows, write.volume, write.bucket);
        if (write.directoryId != 0) {
            checkDirectory(rows.stored(), bucket, write);
        }
        Key current = write.versionId.isEmpty()
                ? rows.get(OmTables.KEYS, write.row()).orElse(null)
                : Versions.find(rows, bucket, write.key, Versions.number(write.versionId));
        if (write.baseGeneration != 0) {
            checkGeneration(write, current);
        }
        if (write.order == 0 || write.opensOnly || (write.createOnly && current != null)) {
            return;
        }
        if (current != null) {
            checkOrder(write, current);
        }
        if (write.storesFile && !write.hasLease && VacatedNames.orderOf(rows, bucket, write.key) >= write.order) {
            throw new Refusal(
                    ErrorCode.SESSION_NOT_FOUND,
                    "File '" + write.key + "' can't be stored: it was renamed or deleted while it was written. Create"
                            + " the file again");
        }
    }

    private static void checkDirectory(Reader stored, Bucket bucket, Write write) {
        PathEntry parent = PathEntry.find(stored, bucket, PathEntry.parentOf(write.key));
        if ((parent != null && parent.key().getDirectoryId() == write.directoryId)
                || wasOnlyPruned(stored, bucket, write, parent)) {
            return;
        }
        PathEntry.requireParent(stored, bucket, write.key);
        throw new Refusal(
                ErrorCode.SESSION_NOT_FOUND,
                "File '" + write.key + "' can't be stored: its directory was renamed or deleted while it was"
                        + " written. Create the file again");
    }

    /**
     * An implicit directory vanishes with its last key, and returns with a new id. Its writers may continue. Even when
     * {@link VacatedNames} has forgotten a deletion, a directory that is newer than the writer has no older file to
     * replace.
     *
     * @param parent what has the directory's path now; null = nothing
     */
    private static boolean wasOnlyPruned(Reader stored, Bucket bucket, Write write, PathEntry parent) {
        if (parent != null
                && !(parent.key().getImplicit()
                        && WriterOrder.ofEntry(TreeTx.creationIndex(parent.key())) > write.order)) {
            return false;
        }
        for (String above = PathEntry.parentOf(write.key); !above.isEmpty(); above = PathEntry.parentOf(above)) {
            if (VacatedNames.orderOf(stored, bucket, above + "/") >= write.order) {
                return false;
            }
        }
        return true;
    }

    private static void checkGeneration(Write write, Key current) {
        boolean absent = current == null || current.getDeleteMarker();
        if (absent ? write.baseGeneration > 0 : write.baseGeneration != current.getUpdateId() || current.hasGrowing()) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "Key " + write.key + " was written or deleted after this request had read it, so nothing was"
                            + " changed. Read the key again; a multipart upload must be started again");
        }
    }

    private static void checkOrder(Write write, Key current) {
        if ((write.storesFile || WriterOrder.isFile(current)) && WriterOrder.of(current) >= write.order) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "'" + write.key + "' can't be stored: a writer that began later has stored its data there, and"
                            + " that data is kept. To replace it, write '" + write.key + "' again");
        }
    }
}
