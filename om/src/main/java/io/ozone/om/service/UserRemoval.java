package io.ozone.om.service;

import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.OmTables;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.DeleteDelegationTokensCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Cancels the delegation tokens of a user who is being deleted: its own, and those that it has got for others. The
 * cancellation precedes the deletion in the log, so no crash leaves a token without its user.
 */
@NullMarked
final class UserRemoval {
    private static final int BATCH = 10_000;

    private UserRemoval() {}

    /** Completes with the same command, when it may enter the log. */
    static CompletableFuture<OmCommand> prepare(
            CommandLog<OmCommand, OmReply> node, OmCommand command, Executor threads) {
        if (!command.hasChangeIdentities()) {
            return CompletableFuture.completedFuture(command);
        }
        String prefix = IdentityNames.user("");
        Set<String> users = command.getChangeIdentities().getRemovedIdentitiesList().stream()
                .filter(row -> row.startsWith(prefix))
                .map(row -> row.substring(prefix.length()))
                .collect(Collectors.toSet());
        return users.isEmpty()
                ? CompletableFuture.completedFuture(command)
                : cancelTokens(node, users, threads).thenApply(done -> command);
    }

    private static CompletableFuture<Void> cancelTokens(
            CommandLog<OmCommand, OmReply> node, Set<String> users, Executor threads) {
        return node.readBarrier()
                .thenApplyAsync(current -> findTokens(node, users), threads)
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
                        return ids.size() < BATCH ? CompletableFuture.allOf() : cancelTokens(node, users, threads);
                    });
                });
    }

    private static List<String> findTokens(CommandLog<?, ?> node, Set<String> users) {
        List<String> ids = new ArrayList<>();
        try (Snapshot rows = node.store().snapshot();
                Cursor<String, DelegationTokenRow> tokens = rows.scan(OmTables.DELEGATION_TOKENS, null, null)) {
            while (ids.size() < BATCH && tokens.next()) {
                if (users.contains(tokens.value().getOwner())
                        || users.contains(tokens.value().getRealUser())) {
                    ids.add(tokens.key());
                }
            }
        }
        return ids;
    }
}
