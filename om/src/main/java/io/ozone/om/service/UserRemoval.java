package io.ozone.om.service;

import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.OmTables;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.DeleteDelegationTokensCommand;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Cancels the delegation tokens of a user who is being deleted: its own, and those that it has got for others. The
 * cancellation precedes the deletion in the log, so that no crash skips it. A second one follows the deletion, for the
 * tokens that were issued in between.
 */
@NullMarked
final class UserRemoval {
    private static final int BATCH = 10_000;

    private UserRemoval() {}

    /**
     * @param isAdministrator whoever manages IAM at a gateway must not end the sign-ins of OM's administrators, or
     *     those that they and proxy users have got for others
     * @param submit appends the command to the log
     */
    static CompletableFuture<OmReply> around(
            CommandLog<OmCommand, OmReply> node,
            OmCommand command,
            Predicate<String> isAdministrator,
            Executor threads,
            Supplier<CompletableFuture<OmReply>> submit) {
        if (!command.hasChangeIdentities()) {
            return submit.get();
        }
        String prefix = IdentityNames.user("");
        Set<String> users = command.getChangeIdentities().getRemovedIdentitiesList().stream()
                .filter(row -> row.startsWith(prefix))
                .map(row -> row.substring(prefix.length()))
                .collect(Collectors.toSet());
        if (users.isEmpty()) {
            return submit.get();
        }
        Predicate<DelegationTokenRow> ends = command.getCaller().getGateway()
                ? token -> users.contains(token.getOwner()) && !isAdministrator.test(token.getOwner())
                : token -> users.contains(token.getOwner()) || users.contains(token.getRealUser());
        Supplier<CompletableFuture<Void>> cancel = () -> cancelTokens(node, ends, threads);
        return node.readBarrier()
                .thenComposeAsync(
                        current -> {
                            // After the first attempt, the name may belong to a new user.
                            if (node.findReply(
                                            command.getCaller().getClientId(),
                                            command.getCaller().getCallId())
                                    .isPresent()) {
                                return submit.get();
                            }
                            CompletableFuture<Void> before = conflicts(node, command.getChangeIdentities())
                                    ? CompletableFuture.allOf()
                                    : cancel.get();
                            return before.thenCompose(done -> submit.get())
                                    .thenCompose(reply -> reply.getError().isEmpty()
                                            ? cancel.get().thenApply(done -> reply)
                                            : CompletableFuture.completedFuture(reply));
                        },
                        threads);
    }

    /** Whether {@code apply} would refuse the change now, because it is based on outdated rows. */
    private static boolean conflicts(CommandLog<?, ?> node, ChangeIdentitiesCommand change) {
        try (Snapshot rows = node.store().snapshot()) {
            return change.getReadList().stream()
                            .anyMatch(read -> read.getRevision()
                                    != rows.get(OmTables.IDENTITIES, read.getName())
                                            .map(IdentityRow::getRevision)
                                            .orElse(0L))
                    || change.getEmptyPrefixesList().stream().anyMatch(prefix -> leavesRow(rows, change, prefix));
        }
    }

    private static boolean leavesRow(Snapshot rows, ChangeIdentitiesCommand change, String prefix) {
        try (Cursor<String, IdentityRow> found = rows.scan(OmTables.IDENTITIES, prefix, null)) {
            while (found.next()) {
                if (!change.getRemovedIdentitiesList().contains(found.key())) {
                    return true;
                }
            }
            return false;
        }
    }

    private static CompletableFuture<Void> cancelTokens(
            CommandLog<OmCommand, OmReply> node, Predicate<DelegationTokenRow> ends, Executor threads) {
        return node.readBarrier()
                .thenApplyAsync(current -> findTokens(node, ends), threads)
                .thenCompose(ids -> {
                    if (ids.isEmpty()) {
                        return CompletableFuture.allOf();
                    }
                    OmCommand cancel = OmCommand.newBuilder()
                            .setDeleteDelegationTokens(
                                    DeleteDelegationTokensCommand.newBuilder().addAllIds(ids))
                            .build();
                    return node.submit(cancel).thenCompose(reply -> {
                        if (!reply.getError().isEmpty()) {
                            throw OmService.failureOf(reply);
                        }
                        // A user who keeps getting tokens must not delay its deletion.
                        return ids.size() < BATCH ? CompletableFuture.allOf() : cancelTokens(node, ends, threads);
                    });
                });
    }

    private static List<String> findTokens(CommandLog<?, ?> node, Predicate<DelegationTokenRow> ends) {
        List<String> ids = new ArrayList<>();
        try (Snapshot rows = node.store().snapshot();
                Cursor<String, DelegationTokenRow> tokens = rows.scan(OmTables.DELEGATION_TOKENS, null, null)) {
            while (ids.size() < BATCH && tokens.next()) {
                if (ends.test(tokens.value())) {
                    ids.add(tokens.key());
                }
            }
        }
        return ids;
    }
}
