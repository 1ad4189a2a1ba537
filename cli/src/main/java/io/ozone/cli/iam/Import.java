package io.ozone.cli.iam;

import io.ozone.cli.iam.foreign.Export;
import io.ozone.cli.iam.foreign.Finding;
import io.ozone.cli.iam.foreign.Importer;
import io.ozone.cli.iam.foreign.Report;
import io.ozone.client.OzoneClient;
import io.ozone.s3.S3Settings;
import io.ozone.s3.iam.Iam;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone iam import}. */
@Command(
        description = {
            "Import the users, groups, policies and key pairs of MinIO or AWS. Applications keep their keys, and get"
                    + " only their permissions for S3. A key is imported inactive if that can't be ensured.",
            "",
            "The command first lists what it can't carry over. It changes no existing identity, so you can repeat it."
                    + " The exit code is 5 if something is skipped, inactive, denying or different."
        },
        footerHeading = IamAction.EXAMPLES,
        footer = {
            "  mc admin cluster iam export old",
            "  ozone iam import old-iam-info.zip --dry-run",
            "  ozone iam import old-iam-info.zip",
            "",
            "  aws iam get-account-authorization-details --output json > account.json",
            "  ozone iam import account.json --keys keys.csv"
        })
final class Import extends IamAction {
    private static final int NEEDS_ACTION = 5;

    @Parameters(index = "0", paramLabel = "FILE", description = "MinIO's zip file, or AWS' JSON file.")
    private Path file = Path.of("");

    @Option(
            names = "--keys",
            paramLabel = "CSV",
            description = "For AWS: the key pairs, in the columns 'User name', 'Access key ID', 'Secret access key'"
                    + " and optionally 'Status'.")
    private Optional<Path> keyPairs = Optional.empty();

    @Option(names = "--dry-run", description = "Only show what the import would do.")
    private boolean dryRun;

    @Option(names = "--restore-deleted", description = "Also import keys that were deleted after an earlier import.")
    private boolean restoresDeleted;

    private boolean needsAction;

    @Override
    void run(OzoneClient client, Iam iam) throws IOException {
        Export export = Export.read(file, keyPairs);
        Importer importer = new Importer(client, settings().get(S3Settings.VOLUME_NAME), export, restoresDeleted);
        Report report = importer.rehearse();
        print(report.findings());
        if (!dryRun) {
            Set<Finding> printed = new HashSet<>(report.findings());
            report = importer.run();
            print(report.findings().stream()
                    .filter(finding -> !printed.contains(finding))
                    .toList());
        }
        needsAction =
                report.findings().stream().anyMatch(finding -> finding.outcome().needsAction());
        summarize(report);
    }

    @Override
    protected int exitCode() {
        return needsAction ? NEEDS_ACTION : 0;
    }

    private void print(List<Finding> findings) {
        if (!wantsJson()) {
            findings.forEach(finding ->
                    terminal().out().printf("%-8s  %s: %s%n", outcome(finding), finding.subject(), finding.reason()));
            terminal().out().flush();
        }
    }

    private void summarize(Report report) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("dryRun", dryRun);
        fields.put("created", report.created());
        fields.put("unchanged", report.unchanged());
        fields.put("findings", report.findings().stream().map(Import::fields).toList());
        String counts = report.created().entrySet().stream()
                .map(count -> count.getKey() + " " + count.getValue())
                .collect(Collectors.joining(", "));
        output().done(
                        (dryRun ? "Would import: " : "Imported: ") + counts + ". Already here: " + report.unchanged()
                                + ".",
                        fields);
    }

    private static Map<String, String> fields(Finding finding) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("outcome", outcome(finding));
        fields.put("subject", finding.subject());
        fields.put("reason", finding.reason());
        return fields;
    }

    private static String outcome(Finding finding) {
        return finding.outcome().name().toLowerCase(Locale.ROOT);
    }
}
