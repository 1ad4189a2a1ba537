package io.ozone.cli.admin;

import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.common.storage.Space;
import io.ozone.wire.scm.DatanodeInfo;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        description = {
            "Show how full the disks of datanodes are.",
            "",
            "USED is the size of Ozone's blocks, without the other files on the same file systems."
                    + " REMAINING is the space that Ozone can still use. CAPACITY is their sum."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin datanode usageinfo -m -c 3", "  ozone admin datanode usageinfo --address host7"})
final class DatanodeUsage extends ScmAction {
    @Mixin
    private DatanodeChoice choice;

    @Override
    void run(Calls scm) {
        try (Output.Rows rows = output().rows(
                        "uuid", "address", "capacity", "used", "usedPercent", "remaining", "containers", "otherUsed")) {
            for (DatanodeInfo info : choice.from(scm)) {
                Space usage = Space.of(info);
                UnaryOperator<Object> reported = figure -> info.hasReport() ? figure : new Output.Unreported(figure);
                rows.add(
                        info.getDatanode().getUuid(),
                        Wire.host(info.getDatanode()),
                        reported.apply(new Size(usage.capacity())),
                        reported.apply(new Size(usage.used())),
                        reported.apply(Math.round(usage.usedShare() * 1000) / 10.0),
                        reported.apply(new Size(usage.remaining())),
                        reported.apply(info.getContainers()),
                        reported.apply(new Size(usage.otherUsed())));
            }
        }
    }
}
