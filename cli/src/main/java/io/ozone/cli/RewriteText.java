package io.ozone.cli;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Units;
import io.ozone.server.status.Problem;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.om.RewritePass;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The passes and backlogs of the rewriter, as the commands of owners and of administrators show them. */
@NullMarked
public final class RewriteText {
    private RewriteText() {}

    /** Each version, and each value in a snapshot, counts as a key. */
    public static String amount(long keys, long bytes) {
        return Units.formatSize(bytes) + " in " + Problem.count(keys, "key");
    }

    public static String line(RewriteBacklog backlog) {
        return "%s to %s: %s"
                .formatted(
                        backlog.getBucket(),
                        Schemes.name(backlog.getReplication()),
                        amount(backlog.getRows(), backlog.getBytes()));
    }

    public static String line(RewritePass pass) {
        String task = switch (pass.getName()) {
            case "#sweep" -> "Emptying sparse containers";
            case "#protect" -> "Converting keys with one replica to " + Schemes.name(pass.getReplication());
            default -> "Converting " + pass.getName() + " to " + Schemes.name(pass.getReplication());
        };
        return task + ": " + Problem.count(pass.getChangedRows(), "key") + " queued so far";
    }

    /** Why the last round of a pass has left keys, with the next steps. */
    public static List<String> reasons(RewritePass pass) {
        List<String> reasons = new ArrayList<>();
        if (pass.getLeft().getOpen() > 0) {
            reasons.add(("Left for later: %s in use by a writer, an upload or the restore of a snapshot."
                            + " 'ozone admin om list-open-files' lists the open files.")
                    .formatted(Problem.count(pass.getLeft().getOpen(), "key")));
        }
        if (pass.getLeft().getOverQuota() > 0) {
            reasons.add(("Left for later: %s that would exceed a space quota. Delete keys, or raise the quota of the"
                            + " bucket or its owner.")
                    .formatted(Problem.count(pass.getLeft().getOverQuota(), "key")));
        }
        return reasons;
    }

    public static Map<String, @Nullable Object> fields(RewriteBacklog backlog) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("bucket", backlog.getBucket());
        fields.put("replication", Schemes.name(backlog.getReplication()));
        fields.put("keys", backlog.getRows());
        fields.put("bytes", backlog.getBytes());
        fields.put("lastProgress", Instant.ofEpochMilli(backlog.getProgressMillis()));
        return fields;
    }

    public static Map<String, @Nullable Object> fields(RewritePass pass) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("name", pass.getName());
        fields.put("replication", pass.hasReplication() ? Schemes.name(pass.getReplication()) : null);
        fields.put("started", Instant.ofEpochMilli(pass.getBegunMillis()));
        fields.put("queuedKeys", pass.getChangedRows());
        fields.put("leftOpen", pass.getLeft().getOpen());
        fields.put("leftOverQuota", pass.getLeft().getOverQuota());
        return fields;
    }
}
