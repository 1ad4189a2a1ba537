package io.ozone.om.service;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.security.IamGrants;
import io.ozone.om.state.OmTables;
import io.ozone.raft.CommandLog;
import io.ozone.server.security.Identity;
import io.ozone.wire.om.CreateDelegationTokenCommand;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.DeleteDelegationTokensCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenewDelegationTokenCommand;
import io.ozone.wire.security.CancelTokenRequest;
import io.ozone.wire.security.CreateTokenRequest;
import io.ozone.wire.security.DelegationGrant;
import io.ozone.wire.security.DelegationGrantOrBuilder;
import io.ozone.wire.security.IamGrant;
import io.ozone.wire.security.ListTokensReply;
import io.ozone.wire.security.ListTokensRequest;
import io.ozone.wire.security.ValidToken;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The delegation tokens of the cluster. A token is signed, and valid while its row exists; so it ends at once when it
 * is cancelled, and nothing in the log or in a table lets anybody sign in.
 */
public final class DelegationTokens {
    private static final int ID_BYTES = 12;
    private static final int PAGE = 1000;

    private final CommandLog<OmCommand, OmReply> node;
    private final SecretKeys keys;
    private final TokenRules rules;
    private final Clock clock;
    private final Executor threads;
    private final SecureRandom random = new SecureRandom();

    /** @param clock that of the log's entries */
    public DelegationTokens(
            CommandLog<OmCommand, OmReply> node, SecretKeys keys, TokenRules rules, Clock clock, Executor threads) {
        this.node = node;
        this.keys = keys;
        this.rules = rules;
        this.clock = clock;
        this.threads = threads;
    }

    /** @return the signed token */
    CompletableFuture<ByteString> create(Identity caller, CreateTokenRequest request) {
        String owner = ownerFor(caller, request.getUser());
        String renewer = request.getRenewer().isEmpty() ? owner : rules.shortName(request.getRenewer());
        IamGrant iam = caller.hasAccessKey() ? caller.grant().getIam() : IamGrant.getDefaultInstance();
        // A token that outlived its key could not be verified.
        long lifetimeMillis = Math.min(
                Math.min(rules.lifetime().toMillis(), KeyLogins.millisLeft(iam, clock.millis())),
                keys.expiresMillis() - clock.millis());
        byte[] bytes = new byte[ID_BYTES];
        random.nextBytes(bytes);
        String id = HexFormat.of().formatHex(bytes);
        CreateDelegationTokenCommand.Builder command = CreateDelegationTokenCommand.newBuilder()
                .setId(id)
                .setOwner(owner)
                .setRealUser(caller.user() == null || caller.user().equals(owner) ? "" : caller.user())
                .setRenewer(renewer)
                .setRenewalMillis(fromStamp(rules.renewal().toMillis()))
                .setLifetimeMillis(fromStamp(lifetimeMillis));
        return submit(OmCommand.newBuilder().setCreateDelegationToken(command).build())
                .thenApply(reply -> {
                    DelegationGrant.Builder grant = grant(id, reply.getDelegationToken());
                    return keys.sign(
                            Purpose.DELEGATION,
                            (caller.hasAccessKey()
                                            ? grant.setIam(iam)
                                            : grant.setMaySetS3Secrets(request.getMaySetS3Secrets()))
                                    .build());
                });
    }

    /** {@code apply} adds a period to its stamp, but the clock decides when a token expires. */
    private long fromStamp(long millis) {
        return millis - node.stampLead().map(CommandLog.StampLead::millis).orElse(0L);
    }

    private static DelegationGrant.Builder grant(String id, DelegationTokenRow row) {
        return DelegationGrant.newBuilder()
                .setId(id)
                .setOwner(row.getOwner())
                .setRealUser(row.getRealUser())
                .setRenewer(row.getRenewer())
                .setIssuedMillis(row.getIssuedMillis())
                .setMaxMillis(row.getMaxMillis());
    }

    /** Refuses the change that this thread serves if its caller has a token, which a restore may have revived. */
    static void refuseAfterRestore(Reader rows) {
        boolean hasToken = Identity.ofCall()
                .filter(caller -> !caller.delegationId().isEmpty())
                .isPresent();
        if (hasToken && rows.contains(OmTables.META, OmTables.RESTORED)) {
            throw ErrorCode.READ_ONLY.failure(
                    "OM was restored from a backup, and takes no changes from holders of tokens until 'ozone admin"
                            + " restore confirm'. Administrators can use Kerberos or an OM's host");
        }
    }

    /** An S3 secret does not expire, so it would let a token's holder stay after the token has ended. */
    static void requireMaySetSecrets(Identity caller) {
        if (!caller.delegationId().isEmpty() && !caller.grant().getMaySetS3Secrets()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s has signed in with a token that may not set S3 secrets. Have an administrator set the secret, or"
                            + " use a token of 'ozone sh token get --allow-s3-secrets'",
                    caller);
        }
    }

    private String ownerFor(Identity caller, String requested) {
        if (!caller.delegationId().isEmpty()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s has signed in with a delegation token, which can't be used to get another one", caller);
        }
        if (caller.hasAccessKey()) {
            requireSignedIn(caller);
            return caller.userOf(requested);
        }
        if (caller.isAdministrator(rules.administrators())) {
            String owner = requested.isEmpty() ? caller.user() : requested;
            if (owner == null) {
                throw ErrorCode.INVALID_ARGUMENT.failure("%s must say for which user the token is", caller);
            }
            return owner;
        }
        if (caller.user() == null) {
            throw ErrorCode.PERMISSION_DENIED.failure("%s may not get delegation tokens", caller);
        }
        return caller.userOf(requested);
    }

    /** @return until when it is valid then, in milliseconds since 1970 */
    CompletableFuture<Long> renew(Identity caller, ByteString token) {
        DelegationGrant grant = verify(token);
        if (holdsAsKey(caller, grant)) {
            requireSignedIn(caller);
        } else if (!grant.getRenewer().equals(caller.user()) && !caller.isAdministrator(rules.administrators())) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s may not renew delegation token %s of '%s'; '%s' may",
                    caller, grant.getId(), grant.getOwner(), grant.getRenewer());
        }
        return submit(OmCommand.newBuilder()
                        .setRenewDelegationToken(RenewDelegationTokenCommand.newBuilder()
                                .setId(grant.getId())
                                .setRenewalMillis(fromStamp(rules.renewal().toMillis())))
                        .build())
                .thenApply(reply -> reply.getDelegationToken().getExpiresMillis());
    }

    CompletableFuture<Void> cancel(Identity caller, CancelTokenRequest request) {
        if (caller.hasAccessKey() && request.getIdsCount() > 0) {
            throw ErrorCode.PERMISSION_DENIED.failure("%s can cancel a token only with the token's file", caller);
        }
        if (request.getIdsCount() > PAGE) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "At most %d tokens can be cancelled in one call, not %d", PAGE, request.getIdsCount());
        }
        if (request.getIdsCount() == 0) {
            return cancel(caller, List.of(verify(request.getToken())));
        }
        return node.readBarrier()
                .thenCompose(current -> cancel(
                        caller,
                        request.getIdsList().stream()
                                .flatMap(id -> node
                                        .store()
                                        .reader()
                                        .get(OmTables.DELEGATION_TOKENS, id)
                                        .map(row -> grant(id, row).build())
                                        .stream())
                                .toList()));
    }

    private CompletableFuture<Void> cancel(Identity caller, List<DelegationGrant> grants) {
        DeleteDelegationTokensCommand.Builder command = DeleteDelegationTokensCommand.newBuilder();
        for (DelegationGrant grant : grants) {
            if (!mayCancel(caller, grant)) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "%s may not cancel delegation token %s of '%s'", caller, grant.getId(), grant.getOwner());
            }
            command.addIds(grant.getId());
        }
        return submit(OmCommand.newBuilder().setDeleteDelegationTokens(command).build())
                .thenApply(reply -> null);
    }

    /**
     * An access key manages only tokens of its own user's keys, and only those that it presents. That includes a token
     * with which it has signed in, so that YARN needs no identity of its own to renew it.
     */
    private static boolean holdsAsKey(Identity caller, DelegationGrantOrBuilder grant) {
        return caller.hasAccessKey()
                && grant.hasIam()
                && grant.getOwner().equals(caller.grant().getUser());
    }

    private void requireSignedIn(Identity caller) {
        IamGrants.requireValid(
                node.store().reader(), caller.grant().getUser(), caller.grant().getIam(), clock.millis());
    }

    private boolean mayCancel(Identity caller, DelegationGrantOrBuilder grant) {
        return holdsAsKey(caller, grant)
                || grant.getOwner().equals(caller.user())
                || grant.getRenewer().equals(caller.user())
                || caller.isAdministrator(rules.administrators());
    }

    /** One page of the valid tokens that the caller may cancel. The table has no index by user, so this scans it. */
    CompletableFuture<ListTokensReply> list(Identity caller, ListTokensRequest request) {
        return node.readBarrier()
                .thenApplyAsync(
                        current -> {
                            ListTokensReply.Builder page = ListTokensReply.newBuilder();
                            String after = request.getStartAfter().isEmpty() ? null : request.getStartAfter();
                            try (Snapshot rows = node.store().snapshot();
                                    Cursor<String, DelegationTokenRow> all =
                                            rows.scan(OmTables.DELEGATION_TOKENS, null, after)) {
                                while (page.getTokensCount() < PAGE && all.next()) {
                                    DelegationGrant.Builder grant = grant(all.key(), all.value());
                                    boolean wanted = request.getUser().isEmpty()
                                            || request.getUser().equals(grant.getOwner());
                                    if (wanted && millisLeft(all.value()) > 0 && mayCancel(caller, grant)) {
                                        page.addTokens(ValidToken.newBuilder()
                                                .setGrant(grant)
                                                .setExpiresMillis(all.value().getExpiresMillis()));
                                    }
                                }
                            }
                            return page.setTruncated(page.getTokensCount() == PAGE)
                                    .build();
                        },
                        threads);
    }

    /** @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when the cluster has not signed the token */
    DelegationGrant verify(ByteString token) {
        return keys.verify(Purpose.DELEGATION, token, DelegationGrant.parser());
    }

    /** As by its id, and it also fails when the key or the role that has got the token has ended. */
    CompletableFuture<DelegationTokenRow> require(DelegationGrant grant) {
        return require(grant.getId()).thenApply(row -> {
            if (grant.hasIam()) {
                IamGrants.requireValid(node.store().reader(), row.getOwner(), grant.getIam(), clock.millis());
            }
            return row;
        });
    }

    /** The row of a valid token. Fails with PERMISSION_DENIED when it has ended. */
    CompletableFuture<DelegationTokenRow> require(String id) {
        // Where there is none, the leader has to know: a follower may not have heard of a new token yet.
        return find(id).map(CompletableFuture::completedFuture)
                .orElseGet(() -> node.readBarrier().thenApply(current -> find(id).orElseThrow(() -> ended(id))));
    }

    /** As this OM knows it. */
    Optional<DelegationTokenRow> find(String id) {
        return node.store()
                .reader()
                .get(OmTables.DELEGATION_TOKENS, id)
                .filter(row -> clock.millis() < row.getExpiresMillis());
    }

    static RuntimeException ended(String id) {
        return ErrorCode.PERMISSION_DENIED.failure(
                "Delegation token %s has expired or was cancelled: get a new one", id);
    }

    long millisLeft(DelegationTokenRow row) {
        return row.getExpiresMillis() - clock.millis();
    }

    private CompletableFuture<OmReply> submit(OmCommand command) {
        return node.submit(command).thenApply(reply -> {
            if (!reply.getError().isEmpty()) {
                throw OmService.failureOf(reply);
            }
            return reply;
        });
    }
}
