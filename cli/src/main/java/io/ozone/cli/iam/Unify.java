package io.ozone.cli.iam;

import com.google.common.hash.Hashing;
import io.ozone.cli.ShellWords;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.S3Settings;
import io.ozone.s3.iam.Iam;
import io.ozone.wire.om.AccessChange;
import io.ozone.wire.om.UnificationPlan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = {
            "Make all rules of a bucket apply to all callers.",
            "",
            "In a split bucket, access keys obey policies and S3 ACLs, and sign-ins with Kerberos or a token obey native"
                    + " ACLs. In a unified bucket, all obey both. Without --confirm, the command changes nothing. It"
                    + " reads all keys, and lists who would gain and who would lose access.",
            "",
            "A line stands for all names with the same rules, and shows the first. A star means new names."
        },
        footerHeading = IamAction.EXAMPLES,
        footer = {
            "  ozone iam unify photos",
            "  ozone iam unify photos --confirm 3f1c9a7be204",
            "  ozone iam unify /vol1/bucket1 --undo",
            "  ozone iam unify --new-buckets"
        })
final class Unify extends IamAction {
    private static final int DIGEST_CHARACTERS = 12;
    private static final int MAX_LINES = 100_000;

    @Parameters(arity = "0..1", paramLabel = "BUCKET", description = "The name in S3, or /VOLUME/BUCKET.")
    private String target = "";

    @Option(
            names = "--confirm",
            paramLabel = "DIGEST",
            description = "Make the change, if the list still has this digest.")
    private String confirmed = "";

    @Option(names = "--undo", description = "Split the bucket again. With --new-buckets, create split buckets.")
    private boolean undo;

    @Option(
            names = "--new-buckets",
            description = "Unify all buckets that are created from now on. A new cluster does so already.")
    private boolean newBuckets;

    private record Line(String who, boolean withKey, boolean gain, String name, String reason) {}

    @Override
    void run(OzoneClient client, Iam iam) {
        if (newBuckets != target.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("Name either a bucket or --new-buckets");
        }
        String state = undo ? "split" : "unified";
        if (newBuckets) {
            client.access().setNewBucketsUnified(!undo);
            output().done("New buckets are " + state + ".", Map.of("unified", !undo));
            return;
        }
        Place place = Place.parseWithVolume(target.replaceFirst("/$", ""));
        if (!place.key().isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Only a whole bucket is unified; write %s or /VOLUME/BUCKET", place.bucket());
        }
        String volume = Place.volumeOf(target).orElse(settings().get(S3Settings.VOLUME_NAME));
        Map<String, Object> result = Map.of("bucket", volume + "/" + place.bucket(), "unified", !undo);
        UnificationPlan first = client.access().planUnification(volume, place.bucket(), "");
        if (first.getUnified() != undo) {
            output().done("Bucket " + target + " is " + state + " already.", result);
            return;
        }
        Map<Line, Set<String>> lines = plan(client, volume, place.bucket(), first);
        String digest = digest(first, lines);
        if (confirmed.isEmpty()) {
            show(first, lines, digest);
            return;
        }
        if (!confirmed.equals(digest)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The list of changes does not have the digest %s now. Run the command without --confirm, and read it again",
                    confirmed);
        }
        client.boundTo(first.getBucketId()).access().setUnified(volume, place.bucket(), !undo);
        output().done("Bucket " + target + " is " + state + ". Gateways follow within seconds.", result);
    }

    /** The actions of each line. */
    private Map<Line, Set<String>> plan(OzoneClient client, String volume, String bucket, UnificationPlan first) {
        Map<Line, Set<String>> lines = new LinkedHashMap<>();
        long keys = 0;
        for (UnificationPlan page = first; ; page = client.access().planUnification(volume, bucket, page.getNext())) {
            for (AccessChange change : page.getChangesList()) {
                Line line = new Line(
                        change.getWho(),
                        change.getWithKey(),
                        change.getGain() != undo,
                        change.getName(),
                        change.getReason());
                lines.computeIfAbsent(line, added -> new TreeSet<>()).add(change.getAction());
            }
            if (lines.size() > MAX_LINES) {
                throw ErrorCode.INVALID_STATE.failure(
                        "More than %d answers would change, which nobody can check. Remove the rules that differ",
                        MAX_LINES);
            }
            if (page.getNext().isEmpty()) {
                return lines;
            }
            long before = keys;
            keys += page.getKeys();
            if (keys / 1_000_000 > before / 1_000_000) {
                note("Read %,d keys.", keys);
            }
        }
    }

    /** Without the names, so that the writes of a busy bucket don't change it. */
    private String digest(UnificationPlan plan, Map<Line, Set<String>> lines) {
        Set<String> changes = new TreeSet<>(Set.of(plan.getBucketId() + " " + undo + " " + plan.getS3NamesList()));
        lines.forEach((line, actions) ->
                actions.forEach(action -> changes.add(line.who + " " + line.withKey + " " + line.gain + " " + action)));
        return Hashing.sha256()
                .hashString(String.join("\n", changes), StandardCharsets.UTF_8)
                .toString()
                .substring(0, DIGEST_CHARACTERS);
    }

    private void show(UnificationPlan plan, Map<Line, Set<String>> lines, String digest) {
        List<Map<String, Object>> changes = new ArrayList<>();
        lines.forEach((line, actions) -> {
            Map<String, Object> change = new LinkedHashMap<>();
            change.put("change", line.gain ? "gains" : "loses");
            change.put("who", line.who);
            change.put("signIn", line.withKey ? "S3 or access key" : "Kerberos or token");
            change.put("name", line.name);
            change.put("actions", List.copyOf(actions));
            change.put("reason", line.reason);
            changes.add(change);
        });
        if (wantsJson()) {
            output().record(new TreeMap<>(
                    Map.of("s3Names", plan.getS3NamesList(), "changes", changes, "digest", digest)));
            return;
        }
        terminal()
                .out()
                .println("Names in S3: "
                        + (plan.getS3NamesCount() == 0 ? "none" : String.join(", ", plan.getS3NamesList())));
        for (Map<String, Object> change : changes) {
            terminal()
                    .out()
                    .println("%s (%s) %s at '%s': %s"
                            .formatted(
                                    change.get("who"),
                                    change.get("signIn"),
                                    change.get("change"),
                                    change.get("name"),
                                    change.get("actions")));
            terminal().out().println("    When unified: " + change.get("reason"));
        }
        terminal().out().println(changes.isEmpty() ? "Nobody gains or loses access." : "Nothing was changed.");
        terminal()
                .out()
                .println("To go ahead: ozone iam unify " + ShellWords.quote(target) + (undo ? " --undo" : "")
                        + " --confirm " + digest);
    }
}
