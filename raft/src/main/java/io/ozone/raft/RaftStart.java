package io.ozone.raft;

import com.google.common.base.Throwables;
import com.google.protobuf.MessageLite;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.raftlog.SyncedMark;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.kv.Applied;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.ratis.LogPurge;
import io.ozone.raft.ratis.MembershipFiles;
import io.ozone.raft.ratis.PauseMonitor;
import io.ozone.raft.snapshot.StoreSnapshots;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.raft.state.Replica;
import io.ozone.raft.storage.LogLength;
import io.ozone.raft.storage.LogMarker;
import io.ozone.raft.storage.ShutdownState;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a {@link RaftNode}. */
public final class RaftStart {
    /** Much longer than a transfer of leadership takes, much shorter than callers' timeouts. */
    private static final Duration LEADER_CHANGE_WAIT = Duration.ofMillis(500);

    private static final Logger log = LoggerFactory.getLogger(RaftStart.class);

    private RaftStart() {}

    static RaftGroupId groupId(RaftOptions options) {
        return RaftGroupId.valueOf(options.groupId());
    }

    static <C extends MessageLite, R extends MessageLite> RaftNode<C, R> start(
            RaftOptions given,
            Replica<C, R, ReplicatedStore> replica,
            ReplicatedStoreOptions storeOptions,
            LeaderListener listener) {
        RaftOptions options = new StoredMembership(given).withStoredSize();
        String id = options.self().id();
        try {
            PrivateDirectories.createMissing(options.raftDirectory());
            PrivateDirectories.tightenUnlessShared(options.raftDirectory());

            waitOutLease(options);
            ShutdownState shutdown = new ShutdownState(id, options.failureListener());
            StoreSnapshots snapshots = new StoreSnapshots(
                            options.storeDirectory(),
                            replica.schema(),
                            stopOnFailure(storeOptions, shutdown),
                            options.clock())
                    .admitBy(replica::admit);
            replica.beforeVersion(options.versionListener());
            ReplicatedStore store = snapshots.open();
            LeaderEvents leaderEvents = new LeaderEvents(
                    listener,
                    LEADER_CHANGE_WAIT,
                    id + "-leader-events",
                    failure -> shutdown.fail("beginning to lead failed", failure));
            try {
                replica.use(store);
                OptionalLong last = LogCheck.run(options, store.durable());
                last = LogCheck.dropIfBehind(last, store.durable(), options);
                StoreStateMachine<C, R> machine = new StoreStateMachine<>(
                        replica, snapshots, options.clock(), leaderEvents, shutdown, new StoredMembership(options));
                SyncedMark mark = SyncedMark.open(options.logDirectory(), last.orElse(-1));
                try {
                    return serve(options, replica, machine, shutdown, leaderEvents, mark, last.orElse(-1));
                } catch (IOException | RuntimeException e) {
                    mark.close();
                    throw e;
                }
            } catch (IOException | RuntimeException e) {
                shutdown.request(ShutdownState.Requested.KILL);
                store.abandon();
                throw e;
            }
        } catch (IOException e) {
            throw new OzoneException(
                    ErrorCode.IO_ERROR,
                    "cannot start Raft peer %s in %s: %s".formatted(id, options.raftDirectory(), IoReason.of(e)),
                    e);
        }
    }

    /** Makes a store that can no longer write stop the node. */
    private static ReplicatedStoreOptions stopOnFailure(ReplicatedStoreOptions storeOptions, ShutdownState shutdown) {
        return storeOptions.withFailureListener(failure -> {
            shutdown.fail("writing the store failed", failure);
            storeOptions.failureListener().accept(failure);
        });
    }

    private static <C extends MessageLite, R extends MessageLite> RaftNode<C, R> serve(
            RaftOptions options,
            Replica<C, R, ReplicatedStore> replica,
            StoreStateMachine<C, R> machine,
            ShutdownState shutdown,
            LeaderEvents leaderEvents,
            SyncedMark mark,
            long lastLogged)
            throws IOException {
        ExitUtils.disableSystemExit(); // else Ratis ends the process when the port is taken
        MembershipFiles.prepare(options.logDirectory());
        StoredMembership membership = new StoredMembership(options);
        Applied rows = replica.store().durable();
        boolean hasEntries =
                lastLogged >= 0 || (rows.index() >= 0 && !OfflineReplica.isAtOrigin(options.logDirectory(), rows));
        PeerReplies replies = new PeerReplies(options, machine::dropReserve);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(Membership.toRatis(options.self()).getId())
                .setGroup(RaftGroup.valueOf(groupId(options), membership.fallback(hasEntries)))
                .setStateMachine(machine)
                .setProperties(RatisProperties.of(options))
                .setParameters(replies.parameters(options.credentials(), options.role()))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        try {
            PauseMonitor.slowDown(server);
            RaftServer.Division division = server.getDivision(groupId(options));
            LogMarker marker = new LogMarker(mark, lastLogged, division, shutdown);
            machine.markWith(marker);

            RaftNode<C, R> node = new RaftNode<>(options, replica, shutdown, leaderEvents, server, marker, replies);
            Supplier<LogLength.Position> applied =
                    () -> new LogLength.Position(replica.store().applied().index(), replica.lastNumber());
            LogLength length = new LogLength(
                    options.snapshotThreshold(),
                    options.keptEntries(),
                    applied.get(),
                    node::snapshot,
                    OnDemandThread.named(options.self().id() + "-snapshot"));
            LogPurge purge = new LogPurge(options.logDirectory(), replies.pins());
            machine.afterEntry(() -> length.applied(applied.get()));
            machine.purgeWith(
                    (index, storeBytes) -> purge.run(division.getRaftLog(), index, length.snapshotTaken(), storeBytes));
            replies.of(division, node::confirmLeadership);
            shutdown.closeWith(node::closeServer);
            replies.staging().recover(division);
            server.start();
            marker.start();
            requireNoGap(options, replica.store(), division);
            membership.requireKnown(node.peers(), hasEntries);
            node.followMovedHosts();
            return node;
        } catch (ExitUtils.ExitException e) {
            shutdown.request(ShutdownState.Requested.KILL);
            server.close();
            String reason = Throwables.getRootCause(e).getMessage();
            throw new OzoneException(
                    ErrorCode.CONFIGURATION,
                    "Raft (%s) can't listen on %s: %s"
                            .formatted(options.portSetting(), options.self().address(), reason),
                    e);
        } catch (IOException | RuntimeException e) {
            shutdown.request(ShutdownState.Requested.KILL);
            server.close();
            throw e;
        }
    }

    /**
     * Checks that there is no gap between the store and the log. After a power failure during the installation of a
     * snapshot the log may begin after the store's position. The replica would then wait forever for entries that no
     * peer sends.
     */
    private static void requireNoGap(RaftOptions options, ReplicatedStore store, RaftServer.Division division) {
        long start = division.getRaftLog().getStartIndex();
        long durable = store.durable().index();
        if (start > durable + 1) {
            throw ErrorCode.CORRUPT.failure(
                    "the log in %s begins at %d but the store in %s ends at %d: remove this peer from the group, delete"
                            + " both directories and add it again",
                    options.raftDirectory(), start, options.storeDirectory(), durable);
        }
    }

    /** Whether there is a log file, or the configuration that comes with a snapshot. */
    public static boolean hasLog(Path raftDirectory, UUID group) {
        Path files = raftDirectory.resolve(group.toString()).resolve("current");
        try {
            return StoreFiles.children(files).stream()
                    .map(file -> file.getFileName().toString())
                    .anyMatch(name -> name.startsWith("log_")
                            || name.equals(MembershipFiles.CURRENT)
                            || name.equals(MembershipFiles.SET_ASIDE));
        } catch (IOException e) {
            throw new OzoneException(ErrorCode.IO_ERROR, "cannot list %s: %s".formatted(files, e), e);
        }
    }

    /**
     * Waits until no leader can hold a lease that this peer has confirmed. A crashed peer does not know when it last
     * heard from the leader, and could help to elect another one while the leader still trusts its lease. That
     * earlier process ended before this one began, so it is enough that this process is older than a lease.
     */
    private static void waitOutLease(RaftOptions options) throws IOException {
        if (options.isSinglePeer() || options.isNewGroup()) {
            return;
        }
        Duration age = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
        Duration rest = RatisProperties.lease(options).minus(age);
        if (rest.isNegative() || rest.isZero()) {
            return;
        }
        log.info(
                "peer {} waits {} ms until a lease that it may have confirmed before the restart has expired",
                options.self().id(),
                rest.toMillis());
        try {
            Thread.sleep(rest.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while starting", e);
        }
    }
}
