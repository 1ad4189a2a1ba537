package io.ozone.cli.iam.foreign;

import io.ozone.cli.iam.foreign.Finding.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What an import has done, or would do. */
public final class Report {
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, Integer> created = new LinkedHashMap<>();
    private int unchanged;

    Report(List<Finding> ofExport) {
        List.of("users", "groups", "policies", "keys").forEach(kind -> created.put(kind, 0));
        ofExport.forEach(finding -> add(finding.outcome(), finding.subject(), finding.reason()));
    }

    /** Names come from a file, and must not control the terminal. */
    void add(Outcome outcome, String subject, String reason) {
        findings.add(new Finding(outcome, subject.replaceAll("\\p{Cc}", "?"), reason.replaceAll("\\p{Cc}", "?")));
    }

    void noteDropped(String subject, Translation policy) {
        if (!policy.dropped().isEmpty()) {
            add(
                    Outcome.NOTE,
                    subject,
                    "only permissions for S3 are imported, not " + String.join(", ", policy.dropped()));
        }
    }

    void countCreated(String kinds) {
        created.merge(kinds, 1, Integer::sum);
    }

    void countUnchanged() {
        unchanged++;
    }

    /** The gravest come first. */
    public List<Finding> findings() {
        return findings.stream().sorted(Comparator.comparing(Finding::outcome)).toList();
    }

    /** The numbers of new users, groups, policies and keys, by these words. */
    public Map<String, Integer> created() {
        return created;
    }

    /** How many of all these an earlier import has stored in the same form. */
    public int unchanged() {
        return unchanged;
    }
}
