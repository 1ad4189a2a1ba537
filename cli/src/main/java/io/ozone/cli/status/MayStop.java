package io.ozone.cli.status;

import io.ozone.cli.DurationText;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.server.console.Ages;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.ClusterWatch;
import io.ozone.server.status.GroupWatch;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import io.ozone.wire.scm.StopRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = {
            "Wait until a node can stop without harm to clients.",
            "",
            "The answer is yes when OM and SCM keep their majorities, all data stays readable, writes continue, and"
                    + " the other nodes have caught up. Other hosts then wait until this one has restarted, or for two"
                    + " minutes if it does not stop. So you can start a rolling restart on all machines at once.",
            "",
            "The exit code is 0 for yes, 8 for not yet, and 5 if waiting can't help."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone admin node may-stop && systemctl restart ozone-node",
            "  ozone admin node may-stop host3 --dry-run"
        })
final class MayStop extends WatchAction {
    private static final long PAUSE_MILLIS = 1_000;
    private static final String TAKEN = "two hosts could be down: ";

    @Parameters(arity = "0..1", paramLabel = "HOST", description = "The node (default: the node on this machine).")
    private @Nullable String given;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationText.class,
            description = "Give up after this time, such as 10m (default: never).")
    private @Nullable Duration timeout;

    @Option(
            names = "--accept-outage",
            description =
                    "Say yes despite harm that no wait can prevent, as for the only peer, or for keys with a single"
                            + " replica. The command still waits for the other nodes.")
    private boolean acceptsOutage;

    @Option(names = "--dry-run", description = "Answer at once, and let no other host wait.")
    private boolean dryRun;

    /** The SCMs of the last attempt, if only the permit of another host was in its way. */
    private Optional<List<GroupWatch.Member>> queued = Optional.empty();

    private List<String> accepted = List.of();

    @Override
    void run(ClusterWatch cluster, Channels channels) throws InterruptedException {
        String host = host();
        Duration limit = timeout;
        long start = System.nanoTime();
        for (Optional<String> reason = attempt(cluster, host); reason.isPresent(); reason = attempt(cluster, host)) {
            if (dryRun || (limit != null && System.nanoTime() - start >= limit.toNanos())) {
                throw ErrorCode.NOT_READY.failure(
                        "%s must not stop now%s: %s",
                        host, dryRun || limit == null ? "" : ", after " + Ages.of(limit), reason.get());
            }
            waiting("Waiting, because without %s, %s".formatted(host, reason.get()));
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        accepted.forEach(harm -> warn("while " + host + " is down, " + harm));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("host", host);
        fields.put("mayStop", true);
        fields.put("accepted", accepted);
        output().done(host + " may stop now.", fields);
    }

    private String host() {
        return Optional.ofNullable(given)
                .or(() -> settings().text("hdds.datanode.hostname"))
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                        "The settings are not those of a node. Name the host, as 'ozone status' shows it. A node of"
                                + " release 0.3 needs --config METADATA/conf"))
                .strip()
                .toLowerCase(Locale.ROOT);
    }

    /** The deciding look follows the permit: the host before this one may have stopped since the first look. */
    private Optional<String> attempt(ClusterWatch cluster, String host) throws InterruptedException {
        // All hosts of a large cluster may wait at once, so they look at the others only when it is their turn.
        Optional<String> taken =
                queued.flatMap(scms -> askPermit(cluster, scms, request(host).setDryRun(true)));
        if (taken.filter(reason -> reason.startsWith(TAKEN)).isPresent()) {
            return taken;
        }
        queued = Optional.empty();
        ClusterView first = cluster.lookAtProgress();
        requireKnown(first, host);
        Machine machine = new Machine(host, first);
        Optional<String> reason = check(cluster, first, machine);
        if (reason.isPresent()) {
            return reason;
        }
        StopRequest.Builder request = request(host).setDryRun(dryRun);
        first.datanodes().stream()
                .filter(info -> machine.is(info.getDatanode().getHost()) && !first.isSilent(info))
                .forEach(info -> request.addDatanodes(info.getDatanode().getUuid()));
        // The leader comes first, so that it alone decides between hosts that ask at the same time.
        List<GroupWatch.Member> scms = first.scms().members().stream()
                .filter(GroupWatch.Member::answers)
                .sorted(Comparator.comparing(GroupWatch.Member::state))
                .toList();
        boolean isYes = false;
        try {
            reason = askPermit(cluster, scms, request);
            if (reason.isPresent()) {
                queued = Optional.of(scms);
            } else if (!dryRun) {
                reason = check(cluster, cluster.lookAtProgress(), machine);
            }
            isYes = reason.isEmpty();
            return reason;
        } finally {
            if (!isYes && !dryRun) {
                release(cluster, scms, request.clearDatanodes().setRelease(true).build());
            }
        }
    }

    /** With an id of its own, a release that arrives late can't end the permit of a later attempt. */
    private static StopRequest.Builder request(String host) {
        return StopRequest.newBuilder().setHost(host).setId(UUID.randomUUID().toString());
    }

    /** The host that this one waits for may need a restart itself. */
    private static void release(ClusterWatch cluster, List<GroupWatch.Member> scms, StopRequest request) {
        for (GroupWatch.Member scm : scms) {
            try {
                cluster.callScm(scm, stub -> stub.permitStop(request));
            } catch (OzoneException e) {
                // The permit expires by itself.
            }
        }
    }

    private Optional<String> check(ClusterWatch cluster, ClusterView view, Machine machine) {
        StopCheck check = StopCheck.of(view, machine, request -> judge(cluster, request));
        if (!check.lasting().isEmpty() && !acceptsOutage) {
            throw ErrorCode.UNSAFE.failure(
                    "While %s is down, %s. Waiting does not help; --accept-outage continues all the same",
                    machine.name(), String.join("; ", check.lasting()));
        }
        accepted = check.lasting();
        return check.passing().isEmpty() ? Optional.empty() : Optional.of(String.join("; ", check.passing()));
    }

    private static Redundancy judge(ClusterWatch cluster, RedundancyRequest request) {
        return cluster.callScm(stub -> stub.getRedundancy(request));
    }

    private static Optional<String> askPermit(
            ClusterWatch cluster, List<GroupWatch.Member> scms, StopRequest.Builder request) {
        for (GroupWatch.Member scm : scms) {
            try {
                String refusal = cluster.callScm(scm, stub -> stub.permitStop(request.build()))
                        .getRefusal();
                if (!refusal.isEmpty()) {
                    return Optional.of(TAKEN + refusal);
                }
            } catch (OzoneException e) {
                if (e.code() == ErrorCode.PERMISSION_DENIED) {
                    throw e;
                }
                // A follower of a release before 0.4 keeps no permits.
                if (e.code() != ErrorCode.NOT_IMPLEMENTED) {
                    return Optional.of("another host may have the permit to stop: " + e.getMessage());
                }
            }
        }
        return Optional.empty();
    }
}
