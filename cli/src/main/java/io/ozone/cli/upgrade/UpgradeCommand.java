package io.ozone.cli.upgrade;

import static io.ozone.cli.Word.word;

import io.grpc.StatusRuntimeException;
import io.ozone.cli.Group;
import io.ozone.cli.Word;
import io.ozone.cli.group.Endpoint;
import io.ozone.cli.group.MemberReply;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.Units;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.VersionRange;
import io.ozone.wire.raft.FurtherGroup;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc;
import io.ozone.wire.recon.ApiRequest;
import io.ozone.wire.recon.ReconGrpc;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.FinalizeUpgradeRequest;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Shows and finalizes an upgrade. */
public abstract class UpgradeCommand extends ClusterAction {
    private static final Duration POLL = Duration.ofMillis(500);

    /**
     * @param versions empty when the daemon does not answer
     * @param needed whether the cluster must wait for it
     */
    record Daemon(String role, String name, Optional<VersionRange> versions, boolean needed) {
        /** Why it keeps the cluster from the version; empty when it does not. */
        Optional<String> obstacle(int version) {
            if (!needed
                    || versions.filter(range -> ClusterVersion.supports(range, version))
                            .isPresent()) {
                return Optional.empty();
            }
            return Optional.of(role + " " + name
                    + versions.map(range -> " supports only version " + ClusterVersion.range(range))
                            .orElse(" does not answer"));
        }

        boolean lags(int version) {
            return needed
                    && !role.equals(RECON)
                    && versions.filter(range -> range.getActive() >= version).isEmpty();
        }
    }

    private static final String RECON = "Recon";

    /** @param target the highest version that a daemon or this command supports */
    record Survey(List<Daemon> daemons, int target) {
        List<String> obstacles() {
            return daemons.stream()
                    .flatMap(daemon -> daemon.obstacle(target).stream())
                    .toList();
        }

        List<String> lagging() {
            return daemons.stream()
                    .filter(daemon -> daemon.lags(target))
                    .map(daemon -> daemon.role + " " + daemon.name)
                    .toList();
        }

        /** SCM activates a version first. */
        boolean hasBegun() {
            return daemons.stream().anyMatch(daemon -> daemon.role.equals("SCM") && !daemon.lags(target));
        }
    }

    public static Group group() {
        return new Group("Show the progress of an upgrade, and finalize it.")
                .add(word(
                        "status", "Show the cluster versions of each daemon, and what blocks finalizing", Status::new))
                .add(word("finalize", "Activate the newest cluster version, which ends the way back", Finalize::new))
                .example("ozone admin upgrade status");
    }

    /** For {@code ozone admin om} and {@code ozone admin scm}. */
    public static List<Word> aliases() {
        return List.of(
                word("finalizationstatus", "The same as 'ozone admin upgrade status'", Status::new),
                word("finalizeupgrade", "The same as 'ozone admin upgrade finalize'", Finalize::new));
    }

    final Survey survey(Channels channels) {
        List<Daemon> daemons = new ArrayList<>(members("SCM", channels, scms()));
        omServices().forEach(service -> daemons.addAll(members("OM", channels, service)));
        for (DatanodeInfo info : callScm(
                        channels, stub -> stub.listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                .getDatanodesList()) {
            boolean dead = info.getHealth() == NodeHealth.DEAD;
            daemons.add(new Daemon(
                    "datanode",
                    Units.format(
                                    info.getDatanode().getHost(),
                                    info.getDatanode().getDataPort())
                            + (dead ? " (dead)" : ""),
                    info.hasVersions() ? Optional.of(info.getVersions()) : Optional.empty(),
                    !dead));
        }
        recon(channels).ifPresent(daemons::add);
        return new Survey(
                daemons.stream().distinct().toList(),
                daemons.stream()
                        .flatMap(daemon -> daemon.versions.stream())
                        .mapToInt(VersionRange::getHighest)
                        .reduce(ClusterVersion.LATEST, Math::max));
    }

    private List<Daemon> members(String role, Channels channels, List<Endpoint> endpoints) {
        List<Daemon> members = new ArrayList<>();
        int size = 0;
        Set<FurtherGroup> further = new LinkedHashSet<>();
        List<MemberReply<GroupStatus>> replies = MemberReply.askAll(
                channels,
                endpoints,
                channel -> RaftAdminGrpc.newFutureStub(channel)
                        .withDeadlineAfter(timeout())
                        .getGroup(GroupRequest.getDefaultInstance()));
        for (MemberReply<GroupStatus> reply : replies) {
            Optional<VersionRange> versions = Optional.empty();
            try {
                GroupStatus status = reply.await();
                versions = Optional.of(ClusterVersion.of(status.getVersions()));
                size = Math.max(size, status.getPeersCount());
                further.addAll(status.getFurtherGroupsList());
            } catch (OzoneException e) {
                if (e.code() == ErrorCode.PERMISSION_DENIED) {
                    throw e;
                }
            }
            members.add(new Daemon(role, reply.endpoint().address(), versions, true));
        }
        // SCM asks its members itself, but knows no OMs.
        if (role.equals("OM") && size > endpoints.size()) {
            members.add(new Daemon(role, "(a member that the settings don't list)", Optional.empty(), true));
        }
        further.forEach(group -> members.addAll(members(role, channels, at(group.getEndpointsList()))));
        return members;
    }

    /** Recon applies OM's log, so an earlier release of it would stop following. A cluster need not have one. */
    private Optional<Daemon> recon(Channels channels) {
        if (!settings().isSet(ReconEndpoint.ADDRESS)) {
            return Optional.empty();
        }
        String address = Units.format(settings().get(ReconEndpoint.ADDRESS));
        try {
            JsonNode own = JsonMapper.shared()
                    .readTree(ReconGrpc.newBlockingStub(channels.to(address))
                            .withDeadlineAfter(timeout())
                            .get(ApiRequest.newBuilder().setPath("/versions").build())
                            .getJson())
                    .get("recon");
            return Optional.of(new Daemon(
                    RECON,
                    address,
                    Optional.of(VersionRange.newBuilder()
                            .setLowest(own.get("lowest").asInt())
                            .setHighest(own.get("highest").asInt())
                            .build()),
                    true));
        } catch (StatusRuntimeException e) {
            return Optional.of(new Daemon(RECON, address, Optional.empty(), false));
        }
    }

    @Command(
            description = "Show the cluster versions that each daemon supports, and what blocks finalizing.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin upgrade status --json")
    static final class Status extends UpgradeCommand {
        @Override
        void run(Channels channels) {
            Survey survey = survey(channels);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put(
                    "state",
                    survey.hasBegun()
                            ? (survey.lagging().isEmpty() ? "FINALIZED" : "FINALIZING")
                            : survey.obstacles().isEmpty() ? "READY_TO_FINALIZE" : "BLOCKED");
            fields.put("newestVersion", survey.target());
            fields.put("obstacles", survey.obstacles());
            fields.put(
                    "daemons", survey.daemons().stream().map(Status::describe).toList());
            output().record(fields);
        }

        private static Map<String, @Nullable Object> describe(Daemon daemon) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("role", daemon.role());
            fields.put("address", daemon.name());
            fields.put("supports", daemon.versions().map(ClusterVersion::range).orElse(null));
            fields.put(
                    "active",
                    daemon.versions()
                            .map(VersionRange::getActive)
                            .filter(version -> version > 0)
                            .orElse(null));
            return fields;
        }
    }

    @Command(
            description =
                    "Activate the newest cluster version on all daemons. Afterwards no daemon can be rolled back. The"
                            + " command can be repeated.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin upgrade finalize")
    static final class Finalize extends UpgradeCommand {
        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                description = "Wait this long for the datanodes and OMs to follow SCM (default: 2m).")
        private String wait = "2m";

        @Override
        void run(Channels channels) throws InterruptedException {
            long deadline = System.nanoTime() + parseWait().toNanos();
            Survey survey = survey(channels);
            if (!survey.hasBegun()) {
                if (!survey.obstacles().isEmpty()) {
                    throw ErrorCode.INVALID_STATE.failure(
                            "Cluster version %d can't be activated, and nothing has changed: %s",
                            survey.target(), String.join("; ", survey.obstacles()));
                }
                callScm(channels, stub -> stub.finalizeUpgrade(FinalizeUpgradeRequest.getDefaultInstance()));
            }
            while (!survey.lagging().isEmpty()) {
                if (System.nanoTime() - deadline > 0) {
                    throw ErrorCode.TIMEOUT.failure(
                            "SCM has activated cluster version %d, but these daemons have not: %s. They follow when they run the newest release",
                            survey.target(), String.join(", ", survey.lagging()));
                }
                TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
                survey = survey(channels);
            }
            output().done(
                            "Cluster version " + survey.target() + " is active.",
                            Map.of("activeVersion", survey.target()));
        }

        private Duration parseWait() {
            try {
                return Units.parseDuration(wait);
            } catch (IllegalArgumentException e) {
                throw ErrorCode.INVALID_ARGUMENT.failure("--timeout: %s", e.getMessage());
            }
        }
    }
}
