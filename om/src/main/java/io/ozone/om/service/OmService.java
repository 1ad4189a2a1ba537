package io.ozone.om.service;

import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.BucketCalls;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.version.Since;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.admission.Admission;
import io.ozone.om.admission.Prepared;
import io.ozone.om.admission.TimeAdmission;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.home.Homes;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.om.owner.OwnerView;
import io.ozone.om.query.OmQueries;
import io.ozone.om.secret.StoredSecrets;
import io.ozone.om.security.Authorizer;
import io.ozone.om.security.CallCheck;
import io.ozone.om.security.Origin;
import io.ozone.om.security.RecentRules;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.LookupPending;
import io.ozone.om.state.OmTables;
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
import java.util.Optional;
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
    /** A call needs a few of the root's rows, and looks each up again when the root has changed them. */
    private static final int MOST_LOOKUPS = 200;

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
    private volatile Optional<Family> family = Optional.empty();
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
        this.recent = authorizer.newCache(this::snapshot);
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

    public void belongTo(Family others) {
        family = Optional.of(others);
    }

    private Reader rows() {
        Reader own = node.store().reader();
        return family.map(others -> others.rootRows().addTo(own)).orElse(own);
    }

    private Snapshot snapshot() {
        Snapshot own = node.store().snapshot();
        return family.map(others -> others.rootRows().addTo(own)).orElse(own);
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
        asCaller(() -> runAtHome(command, check)
                        .thenCompose(reply -> tellRoot(command).thenApply(_ -> check.show(owners.show(reply)))))
                .thenApply(blockTokens::sign)
                .whenComplete((reply, failure) -> {
                    recent.after(command);
                    commandMeters.record(command.getCommandCase(), failure != null, start);
                    if (failure == null
                            && (command.hasRestoreSnapshot()
                                    || command.hasSetSnapshotSchedule()
                                    || command.getChangeMirror().getForce())) {
                        snapshotWork.run();
                    }
                    end(observer, reply, command.hasRoute() ? failure : withoutRoute(command, failure));
                    if (failure == null) {
                        family.ifPresent(others -> others.after(node.store().reader(), command));
                    }
                });
    }

    /** The root lists the bucket, keeps its name taken, and judges new links by its rights. */
    private CompletableFuture<Void> tellRoot(OmCommand command) {
        if (!HomeCheck.changesBucketRow(command)
                || Homes.stateOf(node.store().reader()).getName().equals(Homes.ROOT)) {
            return CompletableFuture.completedFuture(null);
        }
        String bucket =
                BucketCalls.bucketOf(BucketLinks.follow(rows(), command)).orElseThrow();
        return CompletableFuture.runAsync(() -> family.orElseThrow().reporter().reportNow(bucket), listThreads);
    }

    private Throwable withoutRoute(Message call, Throwable failure) {
        return failure == null
                ? null
                : HomeCheck.withoutRoute(() -> node.store().reader(), call, Rpc.unwrap(failure));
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
        Supplier<CompletableFuture<OmAnswer>> read =
                () -> forS3 && authorizer.resolvesS3Name(query) ? answerForS3Name(query, check) : answer(query, check);
        asCaller(() -> read.get()
                        .thenApply(answer -> check.show(authorizer.complete(query, owners.show(rows(), query, answer))))
                        .handle((answer, failure) -> ifStillAtHome(query, answer, failure))
                        .thenCompose(result -> result))
                .thenApply(answer -> query.getGetS3Secret().getCandidate().isEmpty()
                        ? secrets.open(
                                (origin.iam() == null ? blockTokens : blockTokens.forAccessKeys()).sign(answer),
                                query.getCaller())
                        : secrets.compare(answer, query.getGetS3Secret().getCandidate()))
                .whenComplete((answer, failure) -> {
                    queryMeters.record(query.getQueryCase(), failure != null, start);
                    end(observer, answer, query.hasRoute() ? failure : withoutRoute(query, failure));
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

    /** Call it on the network thread, which knows the caller's token. At the root, {@link DelegatedCalls} checks it. */
    private <T> CompletableFuture<T> asCaller(Supplier<CompletableFuture<T>> call) {
        String token = Identity.ofCall().map(Identity::delegationId).orElse("");
        Supplier<CompletableFuture<T>> checked = token.isEmpty()
                ? call
                : () -> CompletableFuture.runAsync(() -> requireToken(token), Runnable::run)
                        .thenCompose(_ -> call.get());
        return underLeader(() -> withLookups(checked, MOST_LOOKUPS));
    }

    private void requireToken(String id) {
        Reader rows = rows();
        if (!Homes.stateOf(rows).getName().equals(Homes.ROOT)
                && rows.get(OmTables.DELEGATION_TOKENS, id)
                        .filter(row -> family.orElseThrow().clock().millis() < row.getExpiresMillis())
                        .isEmpty()) {
            throw DelegationTokens.ended(id);
        }
    }

    /**
     * Few checks need the caller's groups, and finding them can start a process. So a call is tried without them, and
     * without the root's rows.
     */
    private <T> CompletableFuture<T> withLookups(Supplier<CompletableFuture<T>> call, int left) {
        return call.get().exceptionallyCompose(failure -> {
            if (!(Rpc.unwrap(failure) instanceof LookupPending pending)) {
                return CompletableFuture.failedFuture(failure);
            }
            return left == 0
                    ? CompletableFuture.failedFuture(ErrorCode.BUSY.failure("%s", pending.getMessage()))
                    : pending.lookup().thenComposeAsync(known -> withLookups(call, left - 1), listThreads);
        });
    }

    /** The bucket's rows may have been dropped while they were read, and an absent row proves nothing then. */
    private CompletableFuture<OmAnswer> ifStillAtHome(OmQuery query, OmAnswer answer, Throwable failure) {
        if (failure == null || Rpc.unwrap(failure) instanceof Refusal) {
            HomeCheck.require(rows(), query);
        }
        if (failure == null && !query.hasRoute()) {
            family.ifPresent(others -> others.seeOldClient(node.store().reader(), query));
        }
        return failure == null
                ? CompletableFuture.completedFuture(
                        HomeCheck.withGroups(node.store().reader(), query, answer))
                : CompletableFuture.failedFuture(failure);
    }

    /**
     * The client repeats a call at another group after WRONG_GROUP, so that answer needs proof that no attempt was
     * applied here, or will be. Any refusal outside the log may rest on rows that a move has dropped.
     */
    private CompletableFuture<OmReply> runAtHome(OmCommand sent, CallCheck check) {
        return run(sent, check).exceptionallyCompose(failure -> {
            Throwable cause = Rpc.unwrap(failure);
            boolean isWrongGroup = HomeCheck.isWrongGroup(cause);
            if (!isWrongGroup
                    && !(cause instanceof Refusal
                            && Homes.find(node.store().reader()).isPresent())) {
                return CompletableFuture.failedFuture(failure);
            }
            return node.readBarrier().thenCompose(_ -> {
                try {
                    HomeCheck.require(rows(), sent);
                } catch (Refusal elsewhere) {
                    return refuse(sent, elsewhere);
                }
                return isWrongGroup
                        ? refuse(sent, new Refusal(ErrorCode.BUSY, cause.getMessage()))
                        : CompletableFuture.failedFuture(failure);
            });
        });
    }

    private CompletableFuture<OmReply> run(OmCommand sent, CallCheck check) {
        try {
            if (!node.isLeader()) {
                throw OzoneException.notLeader(
                        "This OM is not the leader", node.leaderId().orElse(null));
            }
            Reader rows = new RememberedRows(rows());
            HomeCheck.require(rows, sent);
            OmCommand command = HomeCheck.admit(rows, BucketLinks.follow(rows, sent));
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
            return family.map(others -> others.admit(rows, permitted, listThreads))
                    .orElseGet(() -> CompletableFuture.completedFuture(permitted))
                    .thenCompose(admission::prepare)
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
        Runnable checkRights = () -> check.permit(new RememberedRows(rows()), checked, true);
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
                .thenApplyAsync(nothing -> authorizer.checkLinks(rows(), query), listThreads)
                .thenCompose(bound -> answer(bound, check));
    }

    private CompletableFuture<Void> barrier(OmQuery query) {
        return (query.getAllowFollower() ? node.followerReadBarrier() : node.readBarrier()).thenRun(() -> {
            family.ifPresent(others -> others.beforeRead(node.store().reader()));
            HomeCheck.require(rows(), query);
        });
    }

    private CompletableFuture<OmAnswer> answer(OmQuery query, CallCheck check) {
        try {
            authorizer.check(query);
            Since.require(query, node.version());
            CompletableFuture<Void> barrier = barrier(query);
            if (query.hasRenewLeases()) {
                return barrier.thenApplyAsync(
                        nothing -> {
                            check.permit(rows(), query, query);
                            return recovery.renew(HomeCheck.withOwnWriters(rows(), query.getRenewLeases()));
                        },
                        listThreads);
            }
            CompletableFuture<OmAnswer> read = queries.needsSnapshot(query)
                    ? barrier.thenApplyAsync(nothing -> answerAtOneMoment(query, check), listThreads)
                    : barrier.thenApply(nothing -> answer(rows(), query, check));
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
        try (Snapshot snapshot = snapshot()) {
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
