package io.ozone.cli.sh.bucket;

import io.ozone.cli.RewriteText;
import io.ozone.cli.sh.Address;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Units;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketRewrite;
import io.ozone.wire.om.RewritePlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The plan and the status of a bucket's conversion, as text and as JSON. */
@NullMarked
final class ConversionText {
    private ConversionText() {}

    /** How many datanodes of a block can be lost. */
    static int survives(Replication replication) {
        return Schemes.isStriped(replication) ? replication.getCode().getParity() : replication.getFactor() - 1;
    }

    static boolean isComplete(BucketRewrite status) {
        return !status.hasPass() && status.getBacklogsCount() == 0;
    }

    static String of(Address bucket, RewritePlan plan) {
        String name = Schemes.name(plan.getReplication());
        if (plan.getRows() == 0 && plan.getUsageChange() == 0) {
            return "No key of " + bucket.path() + " needs a conversion to " + name + ".";
        }
        long saving = plan.getStoredBefore() - plan.getStoredAfter();
        return String.join(
                "\n",
                "A conversion of " + bucket.path() + " to " + name + " would rewrite "
                        + RewriteText.amount(plan.getRows(), plan.getBytes()) + ".",
                "On the disks: " + Units.formatSize(plan.getStoredBefore()) + " now, "
                        + Units.formatSize(plan.getStoredAfter()) + " afterwards",
                (saving < 0 ? "Extra space:  " : "Saving:       ") + Units.formatSize(Math.abs(saving)) + " ("
                        + Math.round(100.0 * Math.abs(saving) / Math.max(1, plan.getStoredBefore())) + " %)",
                "Quota usage:  " + Units.formatSize(Math.abs(plan.getUsageChange()))
                        + (plan.getUsageChange() > 0 ? " more" : " less"),
                "Datanodes:    needs " + plan.getReplication().getFactor() + ", survives the loss of "
                        + survives(plan.getReplication()));
    }

    static Map<String, Object> fields(Address bucket, RewritePlan plan) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("bucket", bucket.path());
        fields.put("replication", Schemes.name(plan.getReplication()));
        fields.put("keys", plan.getRows());
        fields.put("bytes", plan.getBytes());
        fields.put("storedBytesBefore", plan.getStoredBefore());
        fields.put("storedBytesAfter", plan.getStoredAfter());
        fields.put("savedBytes", plan.getStoredBefore() - plan.getStoredAfter());
        fields.put("quotaUsageChange", plan.getUsageChange());
        fields.put("survivesLostDatanodes", survives(plan.getReplication()));
        return fields;
    }

    static String of(Address bucket, BucketRewrite status) {
        if (isComplete(status)) {
            return "No key of " + bucket.path() + " waits to be rewritten.";
        }
        List<String> lines = new ArrayList<>();
        if (status.hasPass()) {
            lines.add(RewriteText.line(status.getPass()));
            lines.addAll(RewriteText.reasons(status.getPass()));
        }
        status.getBacklogsList().forEach(backlog -> lines.add("Still to rewrite in " + RewriteText.line(backlog)));
        return String.join("\n", lines);
    }

    static Map<String, @Nullable Object> fields(Address bucket, BucketRewrite status) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("bucket", bucket.path());
        fields.put("complete", isComplete(status));
        fields.put("pass", status.hasPass() ? RewriteText.fields(status.getPass()) : null);
        fields.put(
                "backlogs",
                status.getBacklogsList().stream().map(RewriteText::fields).toList());
        return fields;
    }
}
