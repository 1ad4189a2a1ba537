package io.ozone.client.datanode;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import io.ozone.client.ClientSettings;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import io.ozone.common.lane.LocalLanes;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.CallBatcher;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Liveness;
import io.ozone.common.rpc.WaitNotices;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.DamageReport;
import io.ozone.wire.datanode.DamageReportReply;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.ReadReply;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What this client knows of the datanodes: which one leads a pipeline, which did not answer, which have a bad replica.
 * These are hints that expire; correctness does not depend on them.
 *
 * <p>A call fails with UNREACHABLE when its datanode is {@linkplain Liveness silent} and its {@code mayLeave} says that
 * the caller has an alternative. Otherwise the call waits for its timeout.
 */
public final class Datanodes {
    private static final int MAX_HINTS = 10_000;
    private static final Duration UNREACHABLE_FOR = Duration.ofSeconds(30);
    private static final Duration LOAN_WAIT = Duration.ofSeconds(2);
    private static final int REPORT_SECONDS = 10;
    /** Rank of a datanode that has not answered, or of which SCM says that it is silent or has a damaged replica. */
    private static final int DOUBTFUL = 2;

    private final Channels channels;
    private final Lanes lanes;
    private final WaitNotices notices;
    private final Nearness nearness;
    private final boolean readsNearest;
    private final WriteOptions writeOptions;
    private final ReadOptions readOptions;
    private final WriteMemory memory;
    private final StripeLoans loans;

    /** Address of the leader by pipeline id. */
    private final Cache<String, String> leaders =
            Caffeine.newBuilder().maximumSize(MAX_HINTS).build();

    private final Cache<String, Boolean> unreachable = Caffeine.newBuilder()
            .maximumSize(MAX_HINTS)
            .expireAfterWrite(UNREACHABLE_FOR)
            .build();
    private final Cache<Long, Boolean> refreshed = Caffeine.newBuilder()
            .maximumSize(MAX_HINTS)
            .expireAfterWrite(UNREACHABLE_FOR)
            .build();
    /** By address and pipeline id, so that a slow pipeline delays no other. */
    private final Cache<List<String>, CallBatcher<WriteReply>> batchers =
            Caffeine.newBuilder().maximumSize(MAX_HINTS).build();

    private final Cache<Replica, Boolean> badReplicas;

    private record Replica(String datanode, long container) {}

    public Datanodes(Channels channels, Settings settings, WaitNotices notices) {
        this(
                channels,
                settings,
                notices,
                Nearness.ofThisHost(settings.get(ClientSettings.READ_NEAREST), settings.get(ClientSettings.LOCATION)));
    }

    Datanodes(Channels channels, Settings settings, WaitNotices notices, Nearness nearness) {
        this.channels = channels;
        this.lanes = new Lanes(channels);
        this.notices = notices;
        this.nearness = nearness;
        this.readsNearest = settings.get(ClientSettings.READ_NEAREST);
        this.writeOptions = WriteOptions.from(settings);
        this.readOptions = ReadOptions.from(settings);
        long writeBytes = Math.min(
                settings.get(ClientSettings.WRITE_MEMORY), Runtime.getRuntime().maxMemory() / 8);
        this.memory = new WriteMemory(writeBytes);
        this.loans = new StripeLoans(writeBytes / 2, LOAN_WAIT);
        this.badReplicas = Caffeine.newBuilder()
                .maximumSize(MAX_HINTS)
                .expireAfterWrite(settings.get(ClientSettings.BAD_REPLICA_EXPIRY))
                .build();
    }

    /** Receives the reasons why a read or a write waits for a datanode. */
    public WaitNotices notices() {
        return notices;
    }

    public WriteOptions writeOptions() {
        return writeOptions;
    }

    public ReadOptions readOptions() {
        return readOptions;
    }

    public StripeLoans loans() {
        return loans;
    }

    public WriteMemory memory() {
        return memory;
    }

    public Channel channel(String address, boolean mayLeave) {
        return mayLeave ? channels.unlessSilent(address) : channels.to(address);
    }

    public Liveness liveness(String address) {
        return channels.liveness(address);
    }

    public boolean isSilent(String address) {
        return liveness(address).isSilent();
    }

    public void leaveIfSilent(String address, BooleanSupplier mayLeave) {
        if (isSilent(address) && mayLeave.getAsBoolean()) {
            liveness(address).requireNotSilent("Datanode");
        }
    }

    /** @param whole whether the call has just one chunk, of so many bytes */
    public DataCall<WriteRequest, WriteReply> write(
            String address, boolean whole, long bytes, BooleanSupplier mayLeave) {
        return write(
                address,
                whole ? DatanodeDataGrpc.getWriteMethod() : DatanodeDataGrpc.getWriteStreamMethod(),
                whole ? bytes : writeOptions.window(),
                mayLeave);
    }

    private <Q extends Message, A extends Message> DataCall<Q, A> write(
            String address, MethodDescriptor<Q, A> method, long window, BooleanSupplier mayLeave) {
        return call(address, method, window, writeOptions.timeout(), "has not acknowledged the data yet", mayLeave);
    }

    /** Writes a block of one small chunk. Concurrent writes to a pipeline share messages. */
    public WriteReply writeSmall(String address, WriteRequest request, SharedBuffer data, BooleanSupplier mayLeave) {
        Supplier<WriteReply> alone =
                () -> write(address, true, data.length(), mayLeave).exchange(request, data);
        if (!mayLeave.getAsBoolean()) {
            return alone.get();
        }
        return batchers.get(List.of(address, request.getPipelineId()), any -> newBatcher(address))
                .call(() -> request.toBuilder().setData(data.lasting()).build(), writeOptions.timeout(), alone);
    }

    private CallBatcher<WriteReply> newBatcher(String address) {
        return new CallBatcher<>("Datanode " + address, WriteReply.parser(), (batch, timeout, replies) -> {
            replies.onNext(write(address, DatanodeDataGrpc.getWriteBatchMethod(), batch.getSerializedSize(), () -> true)
                    .exchange(batch, SharedBuffer.EMPTY));
            replies.onCompleted();
        });
    }

    public DataCall<ReadRequest, ReadReply> read(String address, long bytes, BooleanSupplier mayLeave) {
        return call(
                address,
                DatanodeDataGrpc.getReadMethod(),
                Math.min(readOptions.readAhead(), bytes),
                readOptions.timeout(),
                "has sent nothing yet",
                mayLeave);
    }

    /**
     * @param window about how many bytes of the call will be under way at a time
     * @param timeout longest time without progress
     * @param lack for notices: what a slow datanode has not done
     */
    private <Q extends Message, A extends Message> DataCall<Q, A> call(
            String address,
            MethodDescriptor<Q, A> method,
            long window,
            Duration timeout,
            String lack,
            BooleanSupplier mayLeave) {
        leaveIfSilent(address, mayLeave);
        return lanes.call(address, method, window, new IdleTimeout(timeout, Liveness.POLL, waited -> {
            if (liveness(address).hasStalled(waited)) {
                leaveIfSilent(address, mayLeave);
            }
            notices.waiting(waited, ErrorCode.TIMEOUT.failure("Datanode %s %s", address, lack));
        }));
    }

    /** host:port of the datanode's data service. */
    public static String address(Datanode datanode) {
        return Units.format(datanode.getHost(), datanode.getDataPort());
    }

    /** Members in the order to try for a write: the leader first, if it is known. */
    public List<String> writeOrder(Pipeline pipeline) {
        nearness.notice(pipeline.getMembersList());
        List<String> order = new ArrayList<>();
        String leader = leaders.getIfPresent(pipeline.getId());
        if (leader != null) {
            order.add(leader);
        }
        for (Datanode member : pipeline.getMembersList()) {
            String address = address(member);
            if (address.equals(leader)) {
                continue;
            }
            boolean reported = leader == null && member.getUuid().equals(pipeline.getLeader());
            order.add(reported ? 0 : order.size(), address);
        }
        return order;
    }

    /** The UUID of a datanode on this host; empty until a read or a write has met one. */
    public String onThisHost() {
        return nearness.ownDatanode();
    }

    public void rememberLeader(String pipelineId, String address) {
        if (!address.equals(leaders.getIfPresent(pipelineId))) {
            leaders.put(pipelineId, address);
        }
    }

    public void forgetLeader(String pipelineId, String address) {
        leaders.asMap().remove(pipelineId, address);
    }

    /**
     * Replicas in the order to try for a read. An open pipeline's leader comes first, because it has all acknowledged
     * data, then the nearest ones. Replicas in the client's zone rank with the leader. The order of equally near ones
     * depends on the block, which spreads the load.
     */
    List<Datanode> readOrder(Pipeline pipeline, long containerId, long localId) {
        List<Datanode> order = new ArrayList<>(pipeline.getMembersList());
        if (order.size() > 1) {
            int reliable = pipeline.getReliable() == 0 ? order.size() : Math.min(order.size(), pipeline.getReliable());
            List<Datanode> others = List.copyOf(order.subList(reliable, order.size()));
            Collections.rotate(order.subList(0, reliable), (int) Math.floorMod(localId, (long) reliable));
            String leader = leaders.getIfPresent(pipeline.getId());
            nearness.notice(order);
            order.sort(Comparator.comparingInt((Datanode member) -> Math.max(
                            rank(member, pipeline, containerId, leader), others.contains(member) ? DOUBTFUL : 0))
                    .thenComparingInt(nearness::of));
        }
        return order;
    }

    private int rank(Datanode member, Pipeline pipeline, long containerId, String leader) {
        if (badReplicas.getIfPresent(new Replica(member.getUuid(), containerId)) != null) {
            return DOUBTFUL + 1;
        }
        String address = address(member);
        if (unreachable.getIfPresent(address) != null || isSilent(address)) {
            return DOUBTFUL;
        }
        boolean leads = leader == null ? member.getUuid().equals(pipeline.getLeader()) : address.equals(leader);
        return leads || nearness.precedesLeader(member) ? 0 : 1;
    }

    /**
     * The replicas of a block that have an index, in the order to try. A datanode in this process comes even before the
     * leader, if it has the block already.
     *
     * @param index 0 = the block is not erasure-coded
     */
    public List<Datanode> readOrder(BlockLocation block, int index) {
        Pipeline pipeline = block.getPipeline();
        BlockId id = block.getBlock().getId();
        List<Datanode> order = readOrder(pipeline, id.getContainerId(), id.getLocalId());
        order.removeIf(member -> index > 0
                && pipeline.getReplicaIndexes(pipeline.getMembersList().indexOf(member)) != index);
        if (readsNearest) {
            order.sort(Comparator.comparing(
                    member -> !LocalLanes.has(address(member), block.getBlock()) || isDoubtful(member, block)));
        }
        return order;
    }

    /** Whether SCM or this client has found something wrong with a replica of the block. */
    public boolean isDoubtful(Datanode member, BlockLocation block) {
        Pipeline pipeline = block.getPipeline();
        return pipeline.getReliable() > 0 && pipeline.getMembersList().indexOf(member) >= pipeline.getReliable()
                || rank(member, pipeline, block.getBlock().getId().getContainerId(), null) >= DOUBTFUL;
    }

    /** Whether it is time to have OM look again where the replicas of a container are. */
    public boolean isRefreshDue(long containerId) {
        return refreshed.asMap().putIfAbsent(containerId, true) == null;
    }

    public static String name(BlockLocation block) {
        return block.getBlock().getId().getContainerId() + "/"
                + block.getBlock().getId().getLocalId();
    }

    public void markUnreachable(String address) {
        unreachable.put(address, true);
    }

    public void markBadReplica(Datanode datanode, long containerId) {
        badReplicas.put(new Replica(datanode.getUuid(), containerId), true);
    }

    /** Has the datanode verify its replica. Nothing waits for the answer. */
    public void reportDamage(Datanode datanode, BlockLocation block) {
        DatanodeDataGrpc.newStub(channels.to(address(datanode)))
                .withDeadlineAfter(REPORT_SECONDS, TimeUnit.SECONDS)
                .reportDamage(
                        DamageReport.newBuilder()
                                .setBlock(block.getBlock().getId())
                                .setToken(block.getToken())
                                .build(),
                        new Unheard());
    }

    private static final class Unheard implements StreamObserver<DamageReportReply> {
        @Override
        public void onNext(DamageReportReply reply) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }

    public Lanes lanes() {
        return lanes;
    }

    /** Closes the connections to the lanes. The channels belong to the caller. */
    public void close() {
        lanes.close();
    }
}
