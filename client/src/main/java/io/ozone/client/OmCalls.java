package io.ozone.client;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.BucketCalls;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.Shortcut;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.Caller;
import io.ozone.wire.om.BucketPlace;
import io.ozone.wire.om.FindBucketQuery;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OzoneManagerGrpc;
import io.ozone.wire.om.Route;
import io.ozone.wire.om.ServiceListQuery;
import io.ozone.wire.security.LoginGrpc;
import io.ozone.wire.security.LoginGrpc.LoginBlockingStub;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes all calls to OM, on behalf of one user. A command gets its call id before the first attempt, so OM applies it
 * once even when the client sends it several times.
 */
final class OmCalls {
    private static final int CLIENT_ID_BYTES = 16;

    private enum Kind {
        CLIENT,
        GATEWAY,
        GATEWAY_FOR_USER
    }

    private final OmRoutes routes;
    private final String user;
    private final RequestOrigin origin;
    private final Kind kind;
    private final long baseGeneration;
    private final long bucketId;
    private final MirrorWrite mirror;
    private final Client client;

    /** What all users of one client share. */
    private record Client(ByteString id, AtomicLong callIds, AtomicInteger version, Supplier<String> ownDatanode) {}

    OmCalls(OmRoutes routes, String user, SecureRandom random, Supplier<String> ownDatanode) {
        this(
                routes,
                user,
                RequestOrigin.NONE,
                Kind.CLIENT,
                0,
                0,
                MirrorWrite.getDefaultInstance(),
                new Client(randomId(random), new AtomicLong(), new AtomicInteger(ClusterVersion.OLDEST), ownDatanode));
    }

    private OmCalls(
            OmRoutes routes,
            String user,
            RequestOrigin origin,
            Kind kind,
            long baseGeneration,
            long bucketId,
            MirrorWrite mirror,
            Client client) {
        this.routes = routes;
        this.user = user;
        this.origin = origin;
        this.kind = kind;
        this.baseGeneration = baseGeneration;
        this.bucketId = bucketId;
        this.mirror = mirror;
        this.client = client;
    }

    OmCalls as(String other) {
        return new OmCalls(
                routes,
                other,
                origin,
                kind == Kind.CLIENT ? kind : Kind.GATEWAY_FOR_USER,
                baseGeneration,
                bucketId,
                mirror,
                client);
    }

    /** The same calls, whose commands also name the request that they are made for. */
    OmCalls madeFor(RequestOrigin request) {
        return new OmCalls(routes, user, request, kind, baseGeneration, bucketId, mirror, client);
    }

    /** The same calls, as those of a gateway. Only gateways use OM's lane, which has a thread for each connection. */
    OmCalls ofGateway(Shortcut lane) {
        return new OmCalls(
                routes.preferring(lane), user, origin, Kind.GATEWAY, baseGeneration, bucketId, mirror, client);
    }

    /** The same calls, whose commands hold only for this generation of their key. */
    OmCalls basedOn(long generation) {
        return new OmCalls(routes, user, origin, kind, generation, bucketId, mirror, client);
    }

    /** The same calls, which hold only for the bucket with this id. */
    OmCalls boundTo(long id) {
        return new OmCalls(routes, user, origin, kind, baseGeneration, id, mirror, client);
    }

    /** The same calls, as those of the gateway that copies into a mirror. */
    OmCalls mirroring(MirrorWrite write) {
        return new OmCalls(routes, user, origin, kind, baseGeneration, bucketId, write, client);
    }

    /** The active cluster version. OM is asked until it is the latest, because a version is never lowered. */
    int clusterVersion() {
        if (client.version.get() < ClusterVersion.LATEST) {
            OmAnswer answer = boundTo(0)
                    .mirroring(MirrorWrite.getDefaultInstance())
                    .queryLeader(OmQuery.newBuilder().setServiceList(ServiceListQuery.getDefaultInstance()));
            client.version.accumulateAndGet(answer.getServices().getClusterVersion(), Math::max);
        }
        return client.version.get();
    }

    /** For what an OM of an earlier release would ignore, and not refuse. */
    void requireVersion(String feature, int needed) {
        ClusterVersion.requireActive(feature, needed, clusterVersion());
    }

    boolean isGateway() {
        return kind != Kind.CLIENT;
    }

    String user() {
        return user;
    }

    /** User and client id, for a datanode's log. */
    Caller caller() {
        return Caller.newBuilder().setUser(user).setClientId(client.id()).build();
    }

    OmReply submit(OmCommand.Builder command) {
        return submit(OmLeader::patient, command);
    }

    /** Retries only for {@code ozone.client.allocate.timeout}. */
    OmReply submitBriefly(OmCommand.Builder command) {
        return submit(OmLeader::brief, command);
    }

    /** @param needless ends the retries early */
    OmReply submitBriefly(OmCommand.Builder command, BooleanSupplier needless) {
        return submit(group -> group.brief().until(needless), command);
    }

    /** Sends the command to the root, and then to the groups that the root's reply names. */
    void submitToEachGroup(OmCommand.Builder command) {
        GroupState groups = submit(command).getGroups();
        routes.learn(groups);
        for (OmGroup group : groups.getOthersList()) {
            Route route = Route.newBuilder().setGroup(group.getName()).build();
            send(
                    routes.leaderOf(route).patient(),
                    command.setRoute(route),
                    client.callIds().incrementAndGet());
        }
    }

    /** For OMs that are no group of the cluster yet. */
    void submitAt(List<String> addresses, OmCommand.Builder command) {
        send(routes.connect(addresses).patient(), command, client.callIds().incrementAndGet());
    }

    /** As {@link #submitAt}. */
    OmAnswer queryAt(List<String> addresses, OmQuery.Builder query) {
        return ask(routes.connect(addresses), query, false);
    }

    OmAnswer query(OmQuery.Builder query) {
        return routed(query, true);
    }

    OmAnswer queryLeader(OmQuery.Builder query) {
        return routed(query, false);
    }

    /** The groups besides the root, as far as this client has heard of them. */
    List<String> otherGroups() {
        return routes.otherGroups();
    }

    /** For a query without a bucket, which each group answers for itself. The root's answer names the others. */
    OmAnswer queryGroup(String group, OmQuery.Builder query, boolean allowsFollower) {
        if (!group.isEmpty() && !otherGroups().contains(group)) {
            queryGroup("", OmQuery.newBuilder().setServiceList(ServiceListQuery.getDefaultInstance()), true);
            if (!otherGroups().contains(group)) {
                throw ErrorCode.INVALID_ARGUMENT.failure("There is no OM group %s", group);
            }
        }
        Route route = Route.newBuilder().setGroup(group).build();
        OmAnswer answer = ask(routes.leaderOf(route), group.isEmpty() ? query : query.setRoute(route), allowsFollower);
        routes.learn(answer.getGroups());
        return answer;
    }

    BucketPlace findBucket(String name) {
        return boundTo(0)
                .mirroring(MirrorWrite.getDefaultInstance())
                .query(OmQuery.newBuilder()
                        .setFindBucket(FindBucketQuery.newBuilder().setName(name)))
                .getPlace();
    }

    private OmAnswer routed(OmQuery.Builder query, boolean allowsFollower) {
        Optional<String> bucket = BucketCalls.bucketOf(query);
        return bucket.isEmpty()
                ? ask(routes.leaderOf(OmRoutes.ROOT), query, allowsFollower)
                : routes.follow(
                        bucket.get(),
                        route -> ask(routes.leaderOf(route), query.setRoute(route), allowsFollower),
                        this::findBucket);
    }

    private OmAnswer ask(OmLeader group, OmQuery.Builder query, boolean allowsFollower) {
        Optional<LeaderCalls> followers = allowsFollower ? group.anyPeer() : Optional.empty();
        if (mirror.getSnapshot() != 0 || mirror.getClaim() != 0) {
            query.setMirror(mirror);
        }
        OmQuery request = query.setCaller(Caller.newBuilder()
                        .setUser(user)
                        .setClientId(client.id())
                        .setGateway(isGateway())
                        .setOwn(kind == Kind.GATEWAY))
                .setAllowFollower(followers.isPresent())
                .setBucketId(bucketId)
                .build();
        return followers
                .orElse(group.patient())
                .call(
                        OzoneManagerGrpc.getQueryMethod(),
                        OzoneManagerGrpc.getQueryBatchMethod(),
                        OmAnswer.parser(),
                        request);
    }

    /** A call to OM's service for logins. */
    <T> T login(Function<LoginBlockingStub, T> call) {
        return routes.leaderOf(OmRoutes.ROOT)
                .patient()
                .call((channel, time) -> call.apply(
                        LoginGrpc.newBlockingStub(channel).withDeadlineAfter(nanos(time), TimeUnit.NANOSECONDS)));
    }

    private OmReply submit(Function<OmLeader, LeaderCalls> through, OmCommand.Builder command) {
        Optional<String> bucket = BucketCalls.bucketOf(command);
        if (bucket.isEmpty()) {
            if (command.hasCreateBucket()) {
                // The new bucket may then go to any group.
                command.setRoute(OmRoutes.ROOT);
            }
            return send(
                    through.apply(routes.leaderOf(OmRoutes.ROOT)),
                    command,
                    client.callIds().incrementAndGet());
        }
        // A group may remember its refusal under the id, so another route needs another one.
        Map<Route, Long> ids = new HashMap<>(2);
        return routes.follow(
                bucket.get(),
                route -> send(
                        through.apply(routes.leaderOf(route)),
                        command.setRoute(route),
                        ids.computeIfAbsent(route, any -> client.callIds().incrementAndGet())),
                this::findBucket);
    }

    private OmReply send(LeaderCalls through, OmCommand.Builder command, long callId) {
        if (command.hasCreateKey() || command.hasAllocateBlock() || command.hasLeaseBlocks()) {
            command.setOwnDatanode(client.ownDatanode().get());
        }
        if (mirror.getLease() != 0 || mirror.getClaim() != 0) {
            command.setMirror(mirror);
        }
        OmCommand request = command.setCaller(Caller.newBuilder()
                        .setUser(user)
                        .setClientId(client.id())
                        .setCallId(callId)
                        .setSourceAddress(origin.sourceAddress())
                        .setRequestId(origin.requestId())
                        .setOperation(origin.operation())
                        .setGateway(isGateway())
                        .setOwn(kind == Kind.GATEWAY))
                .setBaseGeneration(baseGeneration)
                .setBucketId(bucketId)
                .build();
        OmReply reply = through.call(
                OzoneManagerGrpc.getSubmitMethod(), OzoneManagerGrpc.getSubmitBatchMethod(), OmReply.parser(), request);
        if (!reply.getError().isEmpty()) {
            throw new OzoneException(
                    ErrorCode.find(reply.getError()).orElse(ErrorCode.INTERNAL_ERROR), reply.getMessage());
        }
        return reply;
    }

    private static long nanos(Duration time) {
        return time.toNanos();
    }

    private static ByteString randomId(SecureRandom random) {
        byte[] id = new byte[CLIENT_ID_BYTES];
        random.nextBytes(id);
        return ByteString.copyFrom(id);
    }
}
