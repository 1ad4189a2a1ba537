package io.ozone.cli.admin;

import io.ozone.cli.Output;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.SuppressContainersRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = {
            "Show how many containers are healthy, and what is wrong with the others.",
            "",
            "Each container is counted in exactly one class. SCM repairs containers automatically where it can."
                    + " The report names the next step when an operator has to act."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin container report", "  ozone admin container report --suppress 7,12"})
final class ContainerReportCommand extends ScmAction {
    @Option(
            names = {"-c", "--count"},
            paramLabel = "N",
            defaultValue = "10",
            description = "List at most this many containers of each class (default: ${DEFAULT-VALUE}).")
    private int count;

    @Option(
            names = "--suppress",
            paramLabel = "ID",
            split = ",",
            description = "Report these lost containers as healthy while SCM has no replica from which to repair them."
                    + " Suppress a container only when no key has data in it.")
    private List<Long> suppress = List.of();

    @Option(names = "--unsuppress", paramLabel = "ID", split = ",", description = "Stop suppressing these containers.")
    private List<Long> unsuppress = List.of();

    @Override
    void run(Calls scm) {
        suppress(scm, suppress, true);
        suppress(scm, unsuppress, false);
        if (!suppress.isEmpty() || !unsuppress.isEmpty()) {
            output().done("Done.", Map.of("suppressed", suppress, "unsuppressed", unsuppress));
            return;
        }
        ContainerReportReply report = scm.call(stub -> stub.getContainerReport(
                ContainerReportRequest.newBuilder().setSample(count).build()));
        if (wantsJson()) {
            output().record(fields(report));
        } else {
            print(report);
        }
        if (report.getCheckedMillis() == 0) {
            note("SCM has not checked all containers yet since its start; ask again in a few seconds.");
        }
    }

    private static void suppress(Calls scm, List<Long> ids, boolean suppressed) {
        if (!ids.isEmpty()) {
            scm.call(stub -> stub.suppressContainers(SuppressContainersRequest.newBuilder()
                    .addAllIds(ids)
                    .setSuppressed(suppressed)
                    .build()));
        }
    }

    private static Map<String, Object> fields(ContainerReportReply report) {
        Map<String, Object> classes = new LinkedHashMap<>();
        for (ContainerHealthCount found : report.getClassesList()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("count", found.getCount());
            fields.put(
                    "sample",
                    found.getSampleList().stream()
                            .map(ContainerReportCommand::fields)
                            .toList());
            classes.put(Wire.state(found.getHealth(), "CONTAINER_"), fields);
        }
        return classes;
    }

    private static Map<String, Object> fields(ContainerFinding finding) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", finding.getContainerId());
        fields.put("reason", finding.getReason());
        fields.put("nextStep", finding.getNextStep());
        return fields;
    }

    private void print(ContainerReportReply report) {
        try (Output.Rows rows = output().rows("health", "containers")) {
            for (ContainerHealthCount found : report.getClassesList()) {
                if (found.getCount() > 0 || found.getHealth() == ContainerHealth.CONTAINER_HEALTHY) {
                    rows.add(Wire.state(found.getHealth(), "CONTAINER_"), found.getCount());
                }
            }
        }
        List<ContainerFinding> findings = report.getClassesList().stream()
                .filter(found -> found.getHealth() != ContainerHealth.CONTAINER_HEALTHY)
                .flatMap(found -> found.getSampleList().stream())
                .toList();
        if (!findings.isEmpty()) {
            terminal().out().println();
            try (Output.Rows rows = output().rows("id", "health", "reason", "nextStep")) {
                findings.forEach(finding -> rows.add(
                        finding.getContainerId(),
                        Wire.state(finding.getHealth(), "CONTAINER_"),
                        finding.getReason(),
                        finding.getNextStep()));
            }
        }
    }
}
