package io.ozone.cli.admin;

import io.ozone.cli.Size;
import io.ozone.wire.scm.BalancedDatanode;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.BalancerRequest;
import io.ozone.wire.scm.BalancerRow;
import io.ozone.wire.scm.BalancerStatus;
import io.ozone.wire.scm.ReplicationManagerRequest.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands about the part of SCM that moves containers from full datanodes to empty ones. */
abstract class ContainerBalancer extends ScmAction {
    final BalancerStatus call(Calls scm, Action action, BalancerOptions options) {
        return scm.call(stub -> stub.controlBalancer(BalancerRequest.newBuilder()
                .setAction(action)
                .setOptions(options)
                .build()));
    }

    private static double percent(double value) {
        return Math.round(value * 10) / 10.0;
    }

    @Command(
            description = {
                "Show the balancer's current or last run, and the datanodes that are not balanced.",
                "",
                "Usages are in percent. FINISH is an estimate from the pace so far."
            },
            footerHeading = "%nExample:%n",
            footer = "  ozone admin containerbalancer status --all")
    static final class Status extends ContainerBalancer {
        @Option(
                names = {"-v", "--all"},
                description = "Also the datanodes that are within the threshold.")
        private boolean all;

        @Override
        void run(Calls scm) {
            BalancerStatus status = call(scm, Action.STATUS, BalancerOptions.getDefaultInstance());
            BalancerRow run = status.getRun();
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("running", run.getRunning());
            fields.put("started", Wire.time(run.getStartedMillis()));
            fields.put("ended", Wire.time(run.getEndedMillis()));
            fields.put("result", run.getResult());
            fields.put("waitsFor", status.getWaitsFor());
            fields.put("usage", percent(status.getUsage()));
            fields.put("threshold", run.hasOptions() ? run.getOptions().getThreshold() : null);
            fields.put("iterations", run.getIterations());
            fields.put("moving", run.getMovesCount());
            fields.put("moved", run.getMovedContainers());
            fields.put("failed", run.getFailedMoves());
            fields.put("movedBytes", new Size(run.getMovedBytes()));
            fields.put("remainingBytes", new Size(status.getRemainingBytes()));
            fields.put(
                    "finish",
                    status.getEstimatedMillis() == 0
                            ? null
                            : Wire.time(System.currentTimeMillis() + status.getEstimatedMillis()));
            fields.put(
                    "datanodes",
                    status.getDatanodesList().stream()
                            .filter(one -> all || !one.getBalanced())
                            .map(Status::fields)
                            .toList());
            output().record(fields);
        }

        private static Map<String, Object> fields(BalancedDatanode one) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("datanode", Wire.host(one.getDatanode()));
            fields.put("usage", percent(one.getUsage()));
            fields.put("reason", one.getReason());
            return fields;
        }
    }

    @Command(
            description = {
                "Move closed containers until the datanodes are evenly used.",
                "",
                "It goes on under another leading SCM, waits for repairs, and gives way to clients. Options that are not given are as SCM's settings hdds.container.balancer.* say."
            },
            footerHeading = "%nExample:%n",
            footer = "  ozone admin containerbalancer start --threshold 2.5")
    static final class Start extends ContainerBalancer {
        private static final int GIGABYTE_BITS = 30;

        @Option(
                names = {"-t", "--threshold"},
                paramLabel = "PERCENT",
                description = "How far a datanode's usage may be from that of all.")
        private Double threshold;

        @Option(
                names = {"-i", "--iterations"},
                paramLabel = "N",
                description = "Stop after so many; -1 = when it is done.")
        private Integer iterations;

        @Option(
                names = {"-d", "--max-datanodes-percentage-to-involve-per-iteration"},
                paramLabel = "PERCENT",
                description = "Most datanodes in an iteration.")
        private Integer datanodes;

        @Option(
                names = {"-s", "--max-size-to-move-per-iteration-in-gb"},
                paramLabel = "GB",
                description = "Most that moves in an iteration.")
        private Integer moved;

        @Option(
                names = {"-e", "--max-size-entering-target-in-gb"},
                paramLabel = "GB",
                description = "Most that a datanode gets in an iteration.")
        private Integer entering;

        @Option(
                names = {"-l", "--max-size-leaving-source-in-gb"},
                paramLabel = "GB",
                description = "Most that a datanode gives away in an iteration.")
        private Integer leaving;

        @Option(
                names = "--balancing-iteration-interval-minutes",
                paramLabel = "MINUTES",
                description = "Pause between two iterations.")
        private Integer interval;

        @Option(names = "--move-timeout-minutes", paramLabel = "MINUTES", description = "Cancel a move after so long.")
        private Integer moveTimeout;

        @Option(
                names = "--include-datanodes",
                split = ",",
                paramLabel = "DATANODE",
                description = "Only these: host, host:port or UUID.")
        private List<String> includeDatanodes = new ArrayList<>();

        @Option(names = "--exclude-datanodes", split = ",", paramLabel = "DATANODE", description = "Leave these alone.")
        private List<String> excludeDatanodes = new ArrayList<>();

        @Option(names = "--include-containers", split = ",", paramLabel = "ID", description = "Move only these.")
        private List<Long> includeContainers = new ArrayList<>();

        @Option(names = "--exclude-containers", split = ",", paramLabel = "ID", description = "Don't move these.")
        private List<Long> excludeContainers = new ArrayList<>();

        @Option(names = "--urgent", description = "Use the whole bandwidth for copies, also when that delays clients.")
        private boolean urgent;

        @Override
        void run(Calls scm) {
            BalancerOptions.Builder options = BalancerOptions.newBuilder()
                    .addAllIncludeDatanodes(includeDatanodes)
                    .addAllExcludeDatanodes(excludeDatanodes)
                    .addAllIncludeContainers(includeContainers)
                    .addAllExcludeContainers(excludeContainers)
                    .setUrgent(urgent);
            Optional.ofNullable(threshold).ifPresent(options::setThreshold);
            Optional.ofNullable(iterations).ifPresent(options::setIterations);
            Optional.ofNullable(datanodes).ifPresent(options::setDatanodesPercent);
            bytes(moved).ifPresent(options::setMovedBytes);
            bytes(entering).ifPresent(options::setEnteringBytes);
            bytes(leaving).ifPresent(options::setLeavingBytes);
            Optional.ofNullable(interval).map(TimeUnit.MINUTES::toMillis).ifPresent(options::setIntervalMillis);
            Optional.ofNullable(moveTimeout).map(TimeUnit.MINUTES::toMillis).ifPresent(options::setMoveTimeoutMillis);
            BalancerStatus status = call(scm, Action.START, options.build());
            output().done(
                            "The balancer is started; 'ozone admin containerbalancer status' shows how far it is.",
                            Map.of(
                                    "running",
                                    status.getRun().getRunning(),
                                    "remainingBytes",
                                    new Size(status.getRemainingBytes())));
        }

        private static Optional<Long> bytes(Integer gigabytes) {
            return Optional.ofNullable(gigabytes).map(count -> (long) count << GIGABYTE_BITS);
        }
    }

    @Command(
            description = "Stop the balancer, and cancel the moves that are under way.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin containerbalancer stop")
    static final class Stop extends ContainerBalancer {
        @Override
        void run(Calls scm) {
            BalancerStatus status = call(scm, Action.STOP, BalancerOptions.getDefaultInstance());
            output().done(
                            "The balancer is stopped.",
                            Map.of("running", status.getRun().getRunning()));
        }
    }
}
