package io.ozone.om.write;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Reader;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.om.owner.Revocations;
import io.ozone.om.security.KeptAcls;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Submits a client's command to the log only while what the command was based on still holds ({@link WriteBasis}).
 *
 * <p>The leader locks the key's name from the check until the command is applied, so the check is as atomic as one in
 * {@code apply}. Commands that can't invalidate each other's checks share the lock. A command also shares the locks of
 * the directories above its key, so no rename or deletion of one is in flight meanwhile. The same locks cover the
 * checks of modes and ACLs, which depend on the leader's settings and so can't be in {@code apply}.
 */
public final class StaleWrites {
    private final CommandLog<OmCommand, OmReply> node;
    private final FileRecovery recovery;
    private final Executor threads;
    private final NameLocks locks;
    private final WriterOrders orders;

    /** @param createdName where modes count: the first name that the command may create; otherwise empty */
    private record Rights(Runnable check, String createdName, Basis basis) {}

    /** What the permission for a command rests on, besides native entries and modes. */
    public enum Basis {
        NOTHING_ELSE,
        /** Policies, which judge a directory by all names in it, and an open file by its current name. */
        NAMES,
        /** Also the tags or the ACL of the object that has the name. */
        OBJECTS
    }

    public StaleWrites(CommandLog<OmCommand, OmReply> node, FileRecovery recovery, Executor threads) {
        this.recovery = recovery;
        this.node = node;
        this.threads = threads;
        this.locks = new NameLocks(threads);
        this.orders = new WriterOrders(node);
    }

    public WriterOrders orders() {
        return orders;
    }

    /**
     * Fails with a {@link Refusal} when the command is stale.
     *
     * @param checkRights is repeated under the locks where modes count, since those change with the file of a name
     */
    public CompletableFuture<OmReply> submit(OmCommand admitted, Runnable checkRights) {
        return submit(admitted, checkRights, Basis.NOTHING_ELSE);
    }

    /** The same, where {@code checkRights} is also repeated because of its basis. */
    public CompletableFuture<OmReply> submit(OmCommand admitted, Runnable checkRights, Basis basis) {
        OmCommand command = withFence(orders.addTo(admitted));
        Write write = Write.of(node.store().reader(), command).orElse(null);
        if (write == null) {
            return findBucketOfAclChange(command)
                    .map(row -> locks.run(Map.of(node.term() + row, true), () -> append(command)))
                    .orElseGet(() -> append(command));
        }
        Optional<Bucket> bucket = write.names().findBucket(node.store().reader());
        bucket.ifPresent(found -> deferDuringRestore(command, found));
        Optional<Bucket> tree = bucket.filter(Directories::areIn);
        Rights rights = rightsUnderLocks(command, write.names().key(), tree, checkRights, basis);
        return tree.isEmpty() || write.action() instanceof Write.Open
                ? submit(command, write, rights, tree.isPresent())
                : recovery.watching(tree.get(), write.names().all(), () -> submit(command, write, rights, true));
    }

    private Rights rightsUnderLocks(
            OmCommand command, String key, Optional<Bucket> tree, Runnable checkRights, Basis basis) {
        if (tree.isPresent() && tree.get().getAttributes().getEnforced()) {
            String created = findCreatedName(tree.get(), key);
            Runnable check = () -> {
                if (findCreatedName(tree.get(), key).length() < created.length()) {
                    throw ErrorCode.BUSY.failure("A directory above '%s' was just removed", key);
                }
                checkRights.run();
            };
            return new Rights(check, created, basis);
        }
        // A revocation of a kept ACL may be in flight.
        boolean keepsAcl =
                !command.getCaller().getGateway() && KeptAcls.areIn(node.store().reader(), command);
        return new Rights(keepsAcl || basis != Basis.NOTHING_ELSE ? checkRights : () -> {}, "", basis);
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

    private CompletableFuture<OmReply> submit(OmCommand command, Write write, Rights rights, boolean inTree) {
        // A leader has applied all commands of earlier terms, so their locks protect nothing.
        long term = node.term();
        // Tags follow their records in the log, and no other record may come between.
        boolean exclusive = write.isExclusive()
                || rights.basis == Basis.OBJECTS
                || command.hasSetKeyTags()
                || command.hasSetKeyMetadata();
        return locks.run(namesToLock(term, write.names(), rights, exclusive, inTree), () -> {
            if (!node.isLeader() || node.term() != term) {
                throw OzoneException.notLeader(
                        "The leader has changed", node.leaderId().orElse(null));
            }
            try {
                Reader rows = node.store().reader();
                if (write.followsDirectory()
                        && !write.names()
                                .equals(Write.of(rows, command).orElseThrow().names())) {
                    throw ErrorCode.BUSY.failure(
                            "A directory above '%s' was just renamed",
                            write.names().key());
                }
                rights.check.run();
                WriteBasis.check(rows, write);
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
            return node.submit(earlier.get(0))
                    .thenComposeAsync(
                            reply -> reply.getError().isEmpty()
                                    ? appendAfter(earlier.subList(1, earlier.size()), command)
                                    : CompletableFuture.completedFuture(reply),
                            threads);
        }
        return node.submit(
                command.getCaller().getClientId(), command.getCaller().getCallId(), command);
    }

    private static Map<String, Boolean> namesToLock(
            long term, ChangedNames changed, Rights rights, boolean exclusive, boolean inTree) {
        String prefix = term + Rows.key(changed.volume(), changed.bucket(), "");
        Map<String, Boolean> names = new HashMap<>();
        names.put(prefix + changed.key(), exclusive);
        if (inTree) {
            if (!rights.createdName.isEmpty()) {
                names.put(prefix + rights.createdName, true);
            }
            shareDirectories(names, prefix, changed.key());
            for (String name : changed.vacates()) {
                names.put(prefix + name, true);
                shareDirectories(names, prefix, name);
            }
        } else {
            // Only a change of one generation depends on these keys, and it takes its lock exclusively.
            changed.vacates().forEach(name -> names.putIfAbsent(prefix + name, rights.basis == Basis.OBJECTS));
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
}
