package io.ozone.scm;

import static io.ozone.server.console.ConsoleTable.marked;
import static io.ozone.server.console.ConsoleTable.text;

import io.ozone.common.settings.Units;
import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.scm.service.AdminService;
import io.ozone.scm.service.LeaderGate;
import io.ozone.server.console.Ages;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.ConsoleTable;
import io.ozone.server.console.ConsoleTable.Tone;
import io.ozone.server.console.HttpConsole;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.SafeModeRule;
import io.ozone.wire.scm.VolumeReport;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The front page of SCM's console: the answers of {@code ozone admin}, with ages in place of times. */
final class ScmConsole {
    private static final String ASK_LEADER = "The console of the leading SCM shows this.";
    private static final String UNKNOWN = "not known";

    private final AdminService admin;
    private final Nodes nodes;
    private final SafeMode safeMode;
    private final LeaderGate gate;
    private final Clock clock;

    ScmConsole(AdminService admin, Nodes nodes, SafeMode safeMode, LeaderGate gate, Clock clock) {
        this.admin = admin;
        this.nodes = nodes;
        this.safeMode = safeMode;
        this.gate = gate;
        this.clock = clock;
    }

    void describe(HttpConsole console) {
        console.fact("Datanodes", this::health)
                .fact("Space", this::space)
                .table(this::datanodes)
                .table(this::pipelines)
                .table(this::rules);
        console.routeForAdministrators("/datanodes", query -> "LIST_DATANODES", query -> hosts());
    }

    /** Followers know the hosts too, so commands find the datanodes while the group has no leader. */
    private ConsoleResponse hosts() {
        // A machine that has joined anew leaves its former datanode in the list.
        Map<Map.Entry<String, Integer>, Boolean> removed = nodes.describe().stream()
                .collect(Collectors.toMap(
                        node -> Map.entry(
                                node.getDatanode().getHost(), node.getDatanode().getDataPort()),
                        node -> node.getOperationalState() == OperationalState.DECOMMISSIONED,
                        Boolean::logicalAnd));
        return ConsoleResponse.text(removed.entrySet().stream()
                .map(node -> node.getKey().getKey() + (node.getValue() ? " removed\n" : "\n"))
                .sorted()
                .collect(Collectors.joining()));
    }

    /** A follower has no such figure, or only the one from when it last led. */
    String onLeader(long figure) {
        return gate.isOpen() ? Long.toString(figure) : ASK_LEADER;
    }

    private String health() {
        List<DatanodeInfo> all = nodes.describe();
        long healthy = count(all, NodeHealth.HEALTHY);
        long stale = count(all, NodeHealth.STALE);
        long dead = count(all, NodeHealth.DEAD);
        return "%d registered, %d healthy%s%s"
                .formatted(
                        all.size(),
                        healthy,
                        stale == 0 ? "" : ", " + stale + " stale",
                        dead == 0 ? "" : ", " + dead + " dead");
    }

    private static long count(List<DatanodeInfo> all, NodeHealth health) {
        return all.stream().filter(node -> node.getHealth() == health).count();
    }

    private String space() {
        List<DatanodeInfo> all = nodes.describe();
        Space space = Space.of(all);
        return "%s used, %s free; other files take %s%s"
                .formatted(
                        Units.formatSize(space.used()),
                        Units.formatSize(space.remaining()),
                        Units.formatSize(space.otherUsed()),
                        Space.isKnown(all) ? "" : " (some datanodes have not reported yet)");
    }

    /** Datanodes that need attention come first. */
    private ConsoleTable datanodes() {
        ConsoleTable table = new ConsoleTable(
                        "Datanodes",
                        "Datanode",
                        "Health",
                        "Last heartbeat",
                        "Used",
                        "Free",
                        "Capacity",
                        "Disks",
                        "UUID")
                .moreWith("ozone admin datanode list");
        nodes.describe().stream()
                .sorted(Comparator.comparing(DatanodeInfo::getHealth)
                        .thenComparing(node -> failed(node.getReport()) > 0)
                        .reversed())
                .forEach(node -> table.row(
                        text(address(node.getDatanode())),
                        marked(node.getHealth(), tone(node.getHealth())),
                        text(
                                node.getLastHeartbeatMillis() == 0
                                        ? UNKNOWN
                                        : age(node.getLastHeartbeatMillis()) + " ago"),
                        size(node, Space::used),
                        size(node, Space::remaining),
                        size(node, Space::capacity),
                        node.hasReport() ? disks(node.getReport()) : text(UNKNOWN),
                        text(node.getDatanode().getUuid())));
        return table;
    }

    private static ConsoleTable.Cell size(DatanodeInfo node, ToLongFunction<Space> figure) {
        return text(node.hasReport() ? Units.formatSize(figure.applyAsLong(Space.of(node))) : UNKNOWN);
    }

    private static ConsoleTable.Cell disks(NodeReport report) {
        long failed = failed(report);
        return failed == 0
                ? text(report.getVolumesCount())
                : marked(failed + " of " + report.getVolumesCount() + " failed", Tone.BAD);
    }

    private static long failed(NodeReport report) {
        return report.getVolumesList().stream().filter(VolumeReport::getFailed).count();
    }

    private static Tone tone(NodeHealth health) {
        return switch (health) {
            case HEALTHY -> Tone.GOOD;
            case STALE -> Tone.WARNING;
            default -> Tone.BAD;
        };
    }

    private ConsoleTable pipelines() {
        ConsoleTable table = new ConsoleTable(
                        "Pipelines", "Pipeline", "State", "Replication", "Leader", "Members", "Created")
                .moreWith("ozone admin pipeline list");
        if (!gate.isOpen()) {
            return table.whenEmpty(ASK_LEADER);
        }
        for (Pipeline pipeline : admin.pipelines()) {
            boolean open = pipeline.getState() == PipelineState.PIPELINE_OPEN;
            table.row(
                    text(pipeline.getId()),
                    marked(pipeline.getState().name().substring("PIPELINE_".length()), open ? Tone.GOOD : Tone.WARNING),
                    text(pipeline.getReplication().getType() + "/"
                            + pipeline.getReplication().getFactor()),
                    text(pipeline.getMembersList().stream()
                            .filter(member -> member.getUuid().equals(pipeline.getLeader()))
                            .findFirst()
                            .map(ScmConsole::address)
                            .orElse("none")),
                    text(pipeline.getMembersList().stream()
                            .map(ScmConsole::address)
                            .collect(Collectors.joining(" "))),
                    text(age(pipeline.getCreatedMillis()) + " ago"));
        }
        return table;
    }

    private ConsoleTable rules() {
        ConsoleTable table =
                new ConsoleTable(safeMode.on() ? "Safe mode is on" : "Safe mode is off", "Rule", "Passed", "Detail");
        if (!gate.isOpen()) {
            return new ConsoleTable("Safe mode").whenEmpty(ASK_LEADER);
        }
        for (SafeModeRule rule : safeMode.status().getRulesList()) {
            table.row(
                    text(rule.getName()),
                    marked(rule.getPassed() ? "yes" : "no", rule.getPassed() ? Tone.GOOD : Tone.WARNING),
                    text(rule.getDetail()));
        }
        return table;
    }

    private String age(long millis) {
        return Ages.of(Duration.ofMillis(clock.millis() - millis));
    }

    private static String address(Datanode datanode) {
        return datanode.getHost() + ":" + datanode.getDataPort();
    }
}
