package io.ozone.cli.admin;

import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.common.storage.Space;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.VolumeReport;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        description = "List the datanodes with their health, last heartbeat, space and rack.",
        footerHeading = "%nExample:%n",
        footer = "  ozone admin datanode list --node-state DEAD")
final class ListDatanodes extends ScmAction {
    @Mixin
    private DatanodeChoice choice;

    @Override
    void run(Calls scm) {
        try (Output.Rows rows = output().rows(
                        "uuid",
                        "address",
                        "health",
                        "lastHeartbeat",
                        "volumes",
                        "failedVolumes",
                        "capacity",
                        "used",
                        "remaining",
                        "operationalState",
                        "containers",
                        "rack",
                        "diskProblems")) {
            for (DatanodeInfo info : choice.from(scm)) {
                List<VolumeReport> volumes = info.getReport().getVolumesList();
                Space usage = Space.of(info);
                // A restarted SCM knows nothing about the disks of an absent datanode.
                UnaryOperator<Object> reported = figure -> info.hasReport() ? figure : new Output.Unreported(figure);
                rows.add(
                        info.getDatanode().getUuid(),
                        Wire.host(info.getDatanode()),
                        info.getHealth().name(),
                        Wire.time(info.getLastHeartbeatMillis()),
                        reported.apply(volumes.size()),
                        reported.apply(
                                volumes.stream().filter(VolumeReport::getFailed).count()),
                        reported.apply(new Size(usage.capacity())),
                        reported.apply(new Size(usage.used())),
                        reported.apply(new Size(usage.remaining())),
                        info.getOperationalState() == OperationalState.OPERATIONAL_STATE_UNSPECIFIED
                                ? null
                                : info.getOperationalState().name(),
                        reported.apply(info.getContainers()),
                        Wire.rack(info.getDatanode()),
                        problems(volumes));
            }
        }
    }

    /** What is wrong with which disk; null = nothing. */
    private static String problems(List<VolumeReport> volumes) {
        String problems = volumes.stream()
                .filter(volume -> !volume.getReason().isEmpty())
                .map(volume -> volume.getPath() + ": " + volume.getReason())
                .collect(Collectors.joining("; "));
        return problems.isEmpty() ? null : problems;
    }
}
