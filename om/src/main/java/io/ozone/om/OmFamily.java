package io.ozone.om;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.om.admission.NotificationTargets;
import io.ozone.om.background.Proposals;
import io.ozone.om.block.ServiceClaim;
import io.ozone.om.group.BucketMoves;
import io.ozone.om.group.Confirmation;
import io.ozone.om.group.OldClients;
import io.ozone.om.group.OtherGroups;
import io.ozone.om.group.Placement;
import io.ozone.om.group.Reporter;
import io.ozone.om.group.RootRows;
import io.ozone.om.home.Homes;
import io.ozone.om.openfile.FileLeases;
import io.ozone.om.service.Family;
import io.ozone.om.service.GroupService;
import io.ozone.raft.CommandLog;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.FurtherGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;

/** The parts with which an OM works with the other groups of its cluster. In a cluster with one group they are idle. */
@NullMarked
final class OmFamily implements AutoCloseable {
    static final String BUCKET_MOVES = "bucket-moves";
    static final String BUCKET_REPORTS = "bucket-reports";
    static final String OLD_CLIENTS = "old-clients";

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int MOST_PAGE_BYTES = 512 << 10;

    /** Moves and their steps may wait long for a group or for SCM, and must not keep others waiting. */
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("om-groups-", 1).factory());

    private final ServiceClaim claim;
    private final CommandLog<OmCommand, OmReply> node;
    private final Map<String, String> addresses;
    private final OtherGroups groups;
    private final int pageBytes;
    private final BucketMoves moves;
    private final Reporter reporter;
    private final Placement placement = new Placement(Clock.SYSTEM);
    private final OldClients oldClients;
    private final Clock clock;

    /**
     * @param clock that of the log's entries
     * @param addresses host:port of each OM of this group, by its Raft peer id
     */
    OmFamily(
            Settings settings,
            String clusterId,
            CommandLog<OmCommand, OmReply> node,
            ServiceClaim claim,
            Clock clock,
            Channels channels,
            Map<String, String> addresses) {
        this.node = node;
        this.claim = claim;
        this.clock = clock;
        this.oldClients = new OldClients(clock);
        this.addresses = addresses;
        this.groups = new OtherGroups(
                clusterId,
                channels,
                () -> node.store().reader(),
                () -> addresses.values().stream().sorted().toList());
        this.pageBytes = (int) Math.min(MOST_PAGE_BYTES, settings.get(OmSettings.RATIS_SEGMENT_SIZE) / 4);
        this.moves = new BucketMoves(groups, new Proposals(node), threads);
        this.reporter = new Reporter(groups, node, this::requireOriginal, pageBytes);
    }

    /** None outside the root, and while the store is being replaced. */
    static List<FurtherGroup> furtherGroups(CommandLog<OmCommand, OmReply> node) {
        try {
            return Homes.stateOf(node.store().reader()).getOthersList().stream()
                    .filter(group -> !group.getName().equals(Homes.ROOT))
                    .map(group -> FurtherGroup.newBuilder()
                            .setName(group.getName())
                            .addAllEndpoints(group.getAddressesList())
                            .build())
                    .toList();
        } catch (OzoneException e) {
            return List.of();
        }
    }

    /** An old copy would undo revocations in all groups, and answer for buckets that have left. */
    private void requireOriginal() {
        claim.obstacle().ifPresent(obstacle -> {
            throw ErrorCode.NOT_READY.failure("%s", obstacle.getMessage());
        });
    }

    GroupService service(FileLeases leases, NotificationTargets targets) {
        GroupService.Means means = new GroupService.Means(
                this::requireOriginal, claim::beginEpoch, leases::renewAll, placement::hear, targets, pageBytes);
        return new GroupService(node, groups, means, addresses, threads);
    }

    /** Completes when this group may be confirmed, which the other groups then are. */
    CompletableFuture<Void> confirmOthers() {
        if (Homes.find(node.store().reader()).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.runAsync(
                () -> {
                    requireOriginal();
                    try {
                        new Confirmation(groups, node).confirmOthers();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw ErrorCode.NOT_READY.failure("This OM is stopping");
                    }
                },
                threads);
    }

    Family forClients() {
        RootRows rootRows = new RootRows(groups, threads, Clock.SYSTEM);
        return new Family(
                rootRows,
                reporter,
                placement,
                oldClients,
                () -> threads.execute(moves::run),
                this::requireOriginal,
                clock);
    }

    void schedule(PeriodicTasks tasks) {
        tasks.add(BUCKET_MOVES, INTERVAL, moves);
        tasks.add(BUCKET_REPORTS, INTERVAL, reporter);
        tasks.add(OLD_CLIENTS, Duration.ofMinutes(1), () -> oldClients.record(new Proposals(node)));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
