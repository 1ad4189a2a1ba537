package io.ozone.om.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.version.Since;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.admission.Admission;
import io.ozone.om.admission.Prepared;
import io.ozone.om.admission.TimeAdmission;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.om.owner.OwnerView;
import io.ozone.om.query.OmQueries;
import io.ozone.om.secret.StoredSecrets;
import io.ozone.om.security.Authorizer;
import io.ozone.om.security.CallCheck;
import io.ozone.om.security.GroupsPending;
import io.ozone.om.security.Origin;
import io.ozone.om.security.RecentRules;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.RememberedRows;
import io.ozone.om.write.StaleWrites;
import io.ozone.om.write.StaleWrites.Basis;
import io.ozone.raft.CommandLog;
import io.ozone.server.Metrics;
import io.ozone.server.security.Identity;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Caller;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmQuery.QueryCase;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OzoneManagerGrpc.OzoneManagerImplBase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The gRPC service that clients call (port 9862).
 *
 * <p>A command passes admission, the Raft log and {@code apply}; then its reply is sent. A query waits for the read
 * barrier, reads rows and answers. Neither blocks a thread: each step runs on the thread that completed the previous
 * one. Queries that need a snapshot, such as lists, and calls that waited for a leader run on a thread pool. In a
 * large store, all calls begin on one ({@link CallThreads}).
 */
public final class OmService extends OzoneManagerImplBase {
    private final CommandLog<OmCommand, OmReply> node;

    private final Admission admission;
    private final StaleWrites staleWrites;
    private final Authorizer authorizer;
    private final RecentRules recent;
    private final OmQueries queries;
    private final BlockLocator blockLocator;
    private final FileRecovery recovery;
    private final BlockTokens blockTokens;
    private final StoredSecrets secrets;
    private final Map<String, String> addressOfPeer;
    private final Executor listThreads;
    private Executor callThreads = Runnable::run;
    private volatile Runnable snapshotWork = () -> {};
    private final CallMeters<CommandCase> commandMeters;
    private final CallMeters<QueryCase> queryMeters;

    /**
     * @param addressOfPeer host:port of this service at each member, by Raft peer id; clients are redirected to the
     *     leader's
     */
    public OmService(
            CommandLog<OmCommand, OmReply> node,
            Admission admission,
            Authorizer authorizer,
            OmQueries queries,
            BlockLocator blockLocator,
            FileRecovery recovery,
            BlockTokens blockTokens,
            StoredSecrets secrets,
            Map<String, String> addressOfPeer,
            Executor listThreads,
            Metrics metrics) {
        this.node = node;

        this.admission = admission;
        this.staleWrites = new StaleWrites(node, recovery, listThreads);
        this.authorizer = authorizer;
        this.recent = authorizer.newCache(() -> node.store().snapshot());
        this.queries = queries;
        this.blockLocator = blockLocator;
        this.recovery = recovery;
        this.blockTokens = blockTokens;
        this.secrets = secrets;
        this.addressOfPeer = addressOfPeer;
        this.listThreads = listThreads;
        this.commandMeters = new CallMeters<>(metrics, "command", CommandCase.class);
        this.queryMeters = new CallMeters<>(metrics, "query", QueryCase.class);
    }

    /** Before the service is served. By default a call begins on its network thread. */
    public void beginCallsOn(Executor threads) {
        callThreads = threads;
    }

    /** The trigger runs after a command that leaves a restore or a scheduled snapshot to a background task. */
    public void onSnapshotWork(Runnable trigger) {
        snapshotWork = trigger;
    }

    /** The number of reads and writes of keys so far. */
    public long countKeyCalls() {
        return queryMeters.succeeded(QueryCase.LOOKUP_KEY)
                + commandMeters.succeeded(CommandCase.CREATE_KEY)
                + commandMeters.succeeded(CommandCase.ALLOCATE_BLOCK)
                + commandMeters.succeeded(CommandCase.SYNC_FILE);
    }

    @Override
    public void submit(OmCommand claimed, StreamObserver<OmReply> observer) {
        submit(claimed, Origin.ofCall(), observer);
    }

    public void submit(OmCommand claimed, Origin origin, StreamObserver<OmReply> observer) {
        long start = System.nanoTime();
        OmCommand command;
        try {
            Caller caller = proven(claimed.getCaller());
            Identity.ofCall()
                    .filter(identity -> claimed.hasSetS3Secret() || claimed.hasChangeIdentities())
                    .ifPresent(DelegationTokens::requireMaySetSecrets);
            DelegationTokens.refuseAfterRestore(node.store().reader());
            command = caller == claimed.getCaller()
                    ? claimed
                    : claimed.toBuilder().setCaller(caller).build();
        } catch (OzoneException e) {
            end(observer, null, e);
            return;
        }
        OwnerView owners = new OwnerView(command.getCaller().getGateway(), authorizer.hasAcls());
        CallCheck check = authorizer.begin(recent, command.getCaller(), origin);
        underLeader(() -> withGroups(() -> run(command, check)))
                .thenApply(reply -> blockTokens.sign(check.show(owners.show(reply))))
                .whenComplete((reply, failure) -> {
                    recent.after(command);
                    commandMeters.record(command.getCommandCase(), failure != null, start);
                    if (failure == null
                            && (command.hasRestoreSnapshot()
                                    || command.hasSetSnapshotSchedule()
                                    || command.getChangeMirror().getForce())) {
                        snapshotWork.run();
                    }
                    end(observer, reply, failure);
                });
    }

    @Override
    public void query(OmQuery claimed, StreamObserver<OmAnswer> observer) {
        query(claimed, Origin.ofCall(), observer);
    }

    public void query(OmQuery claimed, Origin origin, StreamObserver<OmAnswer> observer) {
        long start = System.nanoTime();
        OmQuery query;
        try {
            Caller caller = proven(claimed.getCaller());
            query = caller == claimed.getCaller()
                    ? claimed
                    : claimed.toBuilder().setCaller(caller).build();
        } catch (OzoneException e) {
            end(observer, null, e);
            return;
        }
        // S3's view only restricts, so tools that explain a gateway's decisions may ask for it without being a gateway.
        boolean forS3 = claimed.getCaller().getGateway();
        CallCheck check = authorizer.begin(recent, query.getCaller(), origin);
        OwnerView owners = new OwnerView(forS3, authorizer.hasAcls());
        underLeader(() -> withGroups(() -> forS3 && authorizer.resolvesS3Name(query)
                        ? answerForS3Name(query, check)
                        : answer(query, check)))
                .thenApply(answer -> check.show(
                        authorizer.complete(query, owners.show(node.store().reader(), query, answer))))
                .thenApply(answer -> query.getGetS3Secret().getCandidate().isEmpty()
                        ? secrets.open(
                                (origin.iam() == null ? blockTokens : blockTokens.forAccessKeys()).sign(answer),
                                query.getCaller())
                        : secrets.compare(answer, query.getGetS3Secret().getCandidate()))
                .whenComplete((answer, failure) -> {
                    queryMeters.record(query.getQueryCase(), failure != null, start);
                    end(observer, answer, failure);
                });
    }

    /** The caller as its certificate or token proves it, in a cluster with security. */
    private static Caller proven(Caller claimed) {
        Identity identity = Identity.ofCall().orElse(null);
        if (identity == null) {
            return claimed;
        }
        String user = identity.userOf(claimed.getUser());
        boolean gateway = claimed.getGateway() && identity.isGateway();
        if (!gateway
                && !(claimed.getSourceAddress().isEmpty()
                        && claimed.getOperation().isEmpty())) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s is no S3 gateway, so its calls can't name a source address or an operation of S3", identity);
        }
        return user.equals(claimed.getUser()) && gateway == claimed.getGateway()
                ? claimed
                : claimed.toBuilder().setUser(user).setGateway(gateway).build();
    }

    /**
     * While the group has no leader, callers wait here for the next one. Otherwise they would ask every OM again and
     * again.
     */
    private <T> CompletableFuture<T> underLeader(Supplier<CompletableFuture<T>> call) {
        return CompletableFuture.supplyAsync(call, callThreads)
                .thenCompose(result -> result)
                .exceptionallyCompose(failure -> {
                    if (Rpc.unwrap(failure) instanceof OzoneException error
                            && (error.code() == ErrorCode.NOT_LEADER || error.code() == ErrorCode.NOT_READY)) {
                        CompletableFuture<Void> leaderChange = node.awaitLeaderChange();
                        if (!leaderChange.isDone()) {
                            return leaderChange.thenComposeAsync(known -> call.get(), listThreads);
                        }
                    }
                    return CompletableFuture.failedFuture(failure);
                });
    }

    /** Few checks need the caller's groups, and finding them can start a process. So a call is tried without them. */
    private <T> CompletableFuture<T> withGroups(Supplier<CompletableFuture<T>> call) {
        return call.get()
                .exceptionallyCompose(failure -> Rpc.unwrap(failure) instanceof GroupsPending pending
                        ? pending.lookup().thenComposeAsync(known -> call.get(), listThreads)
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<OmReply> run(OmCommand sent, CallCheck check) {
        try {
            if (!node.isLeader()) {
                throw OzoneException.notLeader(
                        "This OM is not the leader", node.leaderId().orElse(null));
            }
            Reader rows = new RememberedRows(node.store().reader());
            OmCommand command = BucketLinks.follow(rows, sent);
            authorizer.check(command);
            OmCommand permitted;
            try {
                permitted = check.permit(rows, command, false);
            } catch (Refusal refusal) {
                // A deposed leader lacks the latest sessions and rights, so it must not refuse for good.
                return node.readBarrier()
                        .thenCompose(leads ->
                                check.hasEnded() ? CompletableFuture.failedFuture(refusal) : refuse(command, refusal));
            }
            return admission
                    .prepare(permitted)
                    .thenComposeAsync(
                            prepared -> replicate(prepared, command, check),
                            check.isLong() ? listThreads : Runnable::run);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<OmReply> refuse(OmCommand command, Refusal refusal) {
        if (command.hasAbortKey() && refusal.code() == ErrorCode.SESSION_NOT_FOUND) {
            return CompletableFuture.completedFuture(OmReply.getDefaultInstance());
        }
        // A repeated call gets its first reply, though it may have ended the right to it.
        return node.findReply(
                        command.getCaller().getClientId(), command.getCaller().getCallId())
                .map(reply -> replyOrFailure(reply, List.of()))
                .orElseThrow(() -> refusal);
    }

    private CompletableFuture<OmReply> replicate(Prepared prepared, OmCommand checked, CallCheck check) {
        Runnable checkRights =
                () -> check.permit(new RememberedRows(node.store().reader()), checked, true);
        Basis basis =
                check.restsOnObject() ? Basis.OBJECTS : check.restsOnPolicies() ? Basis.NAMES : Basis.NOTHING_ELSE;
        OmCommand command = secrets.seal(prepared.command(), node.store().reader());
        CompletableFuture<OmCommand> completed =
                command.hasCreateSnapshot() ? recovery.withSyncedEnds(command, listThreads) : recovery.prepare(command);
        return completed
                .thenCompose(this::admitByClock)
                .thenCompose(ready -> UserRemoval.around(
                        node,
                        ready,
                        authorizer::namesAsAdministrator,
                        listThreads,
                        () -> staleWrites.submit(ready, checkRights, basis)))
                .thenCompose(reply -> replyOrFailure(reply, prepared.blocks()));
    }

    private CompletableFuture<OmCommand> admitByClock(OmCommand command) {
        try {
            return CompletableFuture.completedFuture(TimeAdmission.prepare(node, command));
        } catch (Refusal refusal) {
            // A deposed leader lacks the latest keys, so it must not refuse for good.
            return node.readBarrier().thenCompose(leads -> CompletableFuture.failedFuture(refusal));
        }
    }

    private CompletableFuture<OmReply> replyOrFailure(OmReply reply, List<BlockLocation> blocks) {
        if (reply.getKey().getExtendedAttributesCount() > 0) {
            // The right to change a file is not the right to read it.
            reply = reply.toBuilder()
                    .setKey(reply.getKey().toBuilder().clearExtendedAttributes())
                    .build();
        }
        return reply.getError().isEmpty()
                ? blockLocator.withLocations(reply, blocks)
                : CompletableFuture.failedFuture(failureOf(reply));
    }

    static OzoneException failureOf(OmReply reply) {
        ErrorCode code = ErrorCode.find(reply.getError()).orElse(ErrorCode.INTERNAL_ERROR);
        return new OzoneException(code, reply.getMessage());
    }

    private CompletableFuture<OmAnswer> answerForS3Name(OmQuery query, CallCheck check) {
        return barrier(query)
                .thenApplyAsync(nothing -> authorizer.checkLinks(node.store().reader(), query), listThreads)
                .thenCompose(bound -> answer(bound, check));
    }

    private CompletableFuture<Void> barrier(OmQuery query) {
        return query.getAllowFollower() ? node.followerReadBarrier() : node.readBarrier();
    }

    private CompletableFuture<OmAnswer> answer(OmQuery query, CallCheck check) {
        try {
            authorizer.check(query);
            Since.require(query, node.version());
            CompletableFuture<Void> barrier = barrier(query);
            if (query.hasRenewLeases()) {
                return barrier.thenApplyAsync(
                        nothing -> {
                            check.permit(node.store().reader(), query, query);
                            return recovery.renew(query.getRenewLeases());
                        },
                        listThreads);
            }
            CompletableFuture<OmAnswer> read = queries.needsSnapshot(query)
                    ? barrier.thenApplyAsync(nothing -> answerAtOneMoment(query, check), listThreads)
                    : barrier.thenApply(nothing -> answer(node.store().reader(), query, check));
            if (query.hasServiceList()) {
                return read.thenApply(answer -> answer.toBuilder()
                        .setServices(answer.getServices().toBuilder().setClusterVersion(node.version()))
                        .build());
            }
            if (query.hasCheckFile()) {
                return read.thenApply(answer -> staleWrites.orders().beginFile(query, answer));
            }
            return read.thenCompose(answer -> blockLocator.complete(query, answer));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private OmAnswer answerAtOneMoment(OmQuery query, CallCheck check) {
        try (Snapshot snapshot = node.store().snapshot()) {
            return authorizer.answer(check, queries, snapshot, query).orElseGet(() -> answer(snapshot, query, check));
        }
    }

    private OmAnswer answer(Reader reader, OmQuery query, CallCheck check) {
        // The answer must have the rows that were judged. A gateway's id of the bucket is checked again instead.
        Reader rows = query.getCaller().getGateway() ? reader : new RememberedRows(reader);
        return queries.answer(rows, query, (stored, named) -> check.permit(stored, query, named));
    }

    private <T> void end(StreamObserver<T> observer, T reply, Throwable failure) {
        if (failure == null) {
            Rpc.reply(observer, reply);
        } else {
            Rpc.fail(observer, named(Rpc.unwrap(failure)));
        }
    }

    private Throwable named(Throwable failure) {
        return named(failure, node, addressOfPeer);
    }

    /** Translates an error for clients: a leader is named by its address instead of its Raft peer id. */
    static Throwable named(Throwable failure, CommandLog<?, ?> node, Map<String, String> addressOfPeer) {
        if (failure instanceof Refusal refusal) {
            return refusal.toException();
        }
        if (failure instanceof OzoneException error && error.code() == ErrorCode.NOT_LEADER) {
            return OzoneException.notLeader(
                    error.getMessage(),
                    error.leader().or(node::leaderId).map(addressOfPeer::get).orElse(null));
        }
        return failure;
    }
}
