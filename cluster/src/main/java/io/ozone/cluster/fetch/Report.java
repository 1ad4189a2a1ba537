package io.ozone.cluster.fetch;

import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.cli.sh.Show;
import io.ozone.common.error.ErrorCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Tells the operator what a fetch does, and what it can't bring back. Thread-safe. */
public final class Report {
    /** What is counted, with its name in JSON and the warning that a count above zero causes. */
    enum Count {
        FETCHED("fetched", ""),
        VERSIONS("versions", ""),
        DELETE_MARKERS("deleteMarkers", ""),
        BYTES("size", ""),
        UNCHANGED("unchanged", ""),
        KEPT("kept", ""),
        FAILED("failed", ""),
        VERSIONS_LEFT_OUT(
                "versionsLeftOut",
                "Older versions that are left out: %d. They can't be stored below live versions, or in a bucket"
                        + " without versioning. --to with a new bucket fetches all versions"),
        ACLS_LEFT_OUT("aclsLeftOut", "Objects that are fetched without their S3 ACLs: %d"),
        LOCKS_LEFT_OUT("locksLeftOut", "Objects that are not locked any more, as the bucket has no object lock: %d"),
        NEW_ETAGS("newEtags", "Encrypted multipart objects, which get new ETags: %d");

        private final String field;
        private final String warning;

        Count(String field, String warning) {
            this.field = field;
            this.warning = warning;
        }
    }

    private final boolean dryRun;
    private final Consumer<String> lines;
    private final Map<Count, Long> counts = new EnumMap<>(Count.class);
    private final List<String> created = new ArrayList<>();
    private final Map<String, String> leftOut = new LinkedHashMap<>();

    /** @param lines receives remarks and warnings at once */
    public Report(boolean dryRun, Consumer<String> lines) {
        this.dryRun = dryRun;
        this.lines = lines;
    }

    synchronized void add(Count count, long more) {
        counts.merge(count, more, Long::sum);
    }

    void remark(String format, Object... values) {
        lines.accept(format.formatted(values));
    }

    void warn(String format, Object... values) {
        lines.accept("Warning: " + format.formatted(values) + ".");
    }

    synchronized void created(String kind, String path, String owner) {
        created.add(path);
        remark("%s the %s %s for %s.", dryRun ? "Would create" : "Created", kind, path, owner);
    }

    /** @param documents the bucket's configurations that don't return, by their kinds */
    synchronized void leftOut(Map<String, String> documents) {
        leftOut.putAll(documents);
        if (!documents.isEmpty()) {
            warn(
                    "The bucket does not get these back: %s. Set again what should still apply; --json shows them",
                    String.join(", ", documents.keySet()));
        }
    }

    public synchronized void print(Output output, Instant state) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("state", state);
        fields.put("dryRun", dryRun);
        fields.put("created", created);
        for (Count count : Count.values()) {
            if (count == Count.BYTES) {
                fields.put(count.field, new Size(get(count)));
            } else {
                fields.put(count.field, get(count));
            }
            if (get(count) > 0 && !count.warning.isEmpty()) {
                warn(count.warning, get(count));
            }
        }
        fields.put("configurationsLeftOut", leftOut);
        output.done(
                "%s %s with %s and %s, %s. Unchanged: %d. Kept, because the live key differs: %d. Failed: %d."
                        .formatted(
                                dryRun ? "Would fetch" : "Fetched",
                                Show.counted(get(Count.FETCHED), "key"),
                                Show.counted(get(Count.VERSIONS), "version"),
                                Show.counted(get(Count.DELETE_MARKERS), "delete marker"),
                                new Size(get(Count.BYTES)),
                                get(Count.UNCHANGED),
                                get(Count.KEPT),
                                get(Count.FAILED)),
                fields);
    }

    /** A script must not take a fetch for complete while keys differ from the backup. */
    public synchronized void requireNoneKept() {
        if (!dryRun && get(Count.KEPT) > 0) {
            throw ErrorCode.KEY_ALREADY_EXISTS.failure(
                    "Live keys that differ from the backup were kept: %d. --to fetches the backup's keys to another"
                            + " place, and --overwrite replaces the live keys",
                    get(Count.KEPT));
        }
    }

    private long get(Count count) {
        return counts.getOrDefault(count, 0L);
    }
}
