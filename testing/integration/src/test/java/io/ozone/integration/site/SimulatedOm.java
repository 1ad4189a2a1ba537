package io.ozone.integration.site;

import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.common.time.VirtualClock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.om.Commands;
import io.ozone.om.FakeScm;
import io.ozone.om.HeldLog;
import io.ozone.om.Replica;
import io.ozone.om.admission.Admission;
import io.ozone.om.admission.KeyAdmission;
import io.ozone.om.admission.Limits;
import io.ozone.om.admission.NotificationTargets;
import io.ozone.om.admission.Replications;
import io.ozone.om.background.DirectoryDeletion;
import io.ozone.om.background.FollowerExpiry;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.SnapshotDeletion;
import io.ozone.om.background.SnapshotRestores;
import io.ozone.om.block.BlockSource;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.block.ContainerLocations;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.openfile.BlockEnds;
import io.ozone.om.openfile.FileLeases;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.om.query.OmQueries;
import io.ozone.om.secret.StoredSecrets;
import io.ozone.om.security.Authorizer;
import io.ozone.om.security.Origin;
import io.ozone.om.service.BlockLocator;
import io.ozone.om.service.OmService;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Names;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Services;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** OM's service, admission, state machine and queries, without Raft. A call is answered before it returns. */
public final class SimulatedOm implements AutoCloseable {
    private static final int METADATA_BYTES = 1 << 20;
    private static final int BATCH = 2;
    private static final Origin ORIGIN = new Origin(null, () -> "127.0.0.1", false);

    private final Metrics metrics = new Metrics();
    private final Channels channels = new Channels();
    private final Replica replica;
    private final ScmCalls scm;
    private final HeldLog log;
    private final Proposals proposals;
    private final OmService service;

    public SimulatedOm(Path directory, FakeScm blockSpace, VirtualClock clock) {
        this(directory, blockSpace, clock, 0);
    }

    /** @param directory its name is the cluster's id */
    SimulatedOm(Path directory, FakeScm blockSpace, VirtualClock clock, int restores) {
        replica = new Replica(directory);
        scm = new ScmCalls(FakeScm.CLUSTER, List.of(blockSpace.address()), FakeScm.DEADLINE);
        log = new HeldLog(replica, Runnable::run) {
            @Override
            public CompletableFuture<OmReply> submit(OmCommand command) {
                clock.advance(Duration.ofMillis(1));
                Stamp stamp = new Stamp(replica.index() + 1, clock.millis());
                return CompletableFuture.completedFuture(replica.applyAt(stamp, withSmallBatch(command)));
            }
        };
        proposals = new Proposals(log);
        Authorizer authorizer = Authorizer.withoutAcls(List.of());
        Names names = new Names(true);
        Limits limits = new Limits(100, 100, 1, METADATA_BYTES, BucketLayout.OBJECT_STORE, 0);
        ContainerLocations locations = new ContainerLocations(scm, 100, Duration.ofDays(1));
        BlockSource blocks =
                new BlockSource(scm, locations, 1 << 20, 100, Duration.ofDays(1), clock, () -> ClusterVersion.LATEST);
        KeyAdmission keys =
                new KeyAdmission(names, limits, new Replications(Commands.THREE, 0), blocks, replica::reader);
        BlockEnds ends = new BlockEnds(locations, channels, BlockTokens.none());
        service = new OmService(
                log,
                new Admission(authorizer, names, limits, keys, new NotificationTargets(Set.of(), 1)),
                authorizer,
                new OmQueries(
                        100,
                        Services.newBuilder()
                                .setClusterId(directory.getFileName().toString())
                                .setHistory(2L * restores)
                                .setDefaultReplication(Commands.THREE)::build),
                new BlockLocator(locations, ends),
                new FileRecovery(log, ends, new FileLeases(Duration.ofDays(1), () -> 0, () -> 1)),
                BlockTokens.none(),
                StoredSecrets.plain(clock),
                Map.of(),
                Runnable::run,
                metrics);
        // A client would sleep until its restore has ended.
        service.onSnapshotWork(() -> run(new SnapshotRestores(proposals)));
    }

    public OmReply submit(OmCommand command) {
        return await(observer -> service.submit(command, ORIGIN, observer));
    }

    public OmAnswer query(OmQuery query) {
        return await(observer -> service.query(query, ORIGIN, observer));
    }

    /** Purges deleted directories and snapshots, with so many commands for each at most. */
    void purge(int commands) {
        run(new DirectoryDeletion(leadingFor(commands)));
        run(new SnapshotDeletion(leadingFor(commands)));
    }

    private Proposals leadingFor(int commands) {
        return new Proposals(new HeldLog(replica, Runnable::run) {
            private int left = commands;

            @Override
            public boolean isLeader() {
                return left > 0;
            }

            @Override
            public CompletableFuture<OmReply> submit(OmCommand command) {
                left--;
                return log.submit(command);
            }
        });
    }

    /** Listings then meet purges that are half done, although the buckets are small. */
    private static OmCommand withSmallBatch(OmCommand command) {
        OmCommand.Builder small = command.toBuilder();
        switch (command.getCommandCase()) {
            case DELETE_SNAPSHOT -> small.getDeleteSnapshotBuilder().setLimit(BATCH);
            case PURGE_SNAPSHOT -> small.getPurgeSnapshotBuilder().setLimit(BATCH);
            case PURGE_DIRECTORIES -> small.getPurgeDirectoriesBuilder().setLimit(BATCH);
            default -> {}
        }
        return small.build();
    }

    /** @param mostBytes negative = drops the snapshots of all followers */
    void expireFollowers(Clock clock, long mostBytes) {
        run(new FollowerExpiry(proposals, clock::millis, mostBytes));
    }

    /** Whether a forced promotion would return the mirror to an earlier state. */
    boolean hasHalfRound(String volume, String bucket) {
        String row = Rows.bucket(volume, bucket);
        List<Long> own = Followers.find(replica.reader(), row, Followers.OWN).getSnapshotsList();
        return !own.isEmpty() && Snapshots.hasChanges(replica.reader(), row, own.getLast());
    }

    public List<String> violations() {
        return replica.violations();
    }

    private static void run(PeriodicTasks.Task task) {
        try {
            task.run();
        } catch (Exception e) {
            throw new AssertionError("A task of OM has failed", e);
        }
    }

    private static <T> T await(Consumer<StreamObserver<T>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        call.accept(new StreamObserver<>() {
            @Override
            public void onNext(T reply) {
                result.complete(reply);
            }

            @Override
            public void onError(Throwable failure) {
                result.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        try {
            return result.join();
        } catch (CompletionException e) {
            throw Rpc.fromStatus(e.getCause());
        }
    }

    @Override
    public void close() {
        scm.close();
        channels.close();
        metrics.close();
        replica.close();
    }
}
