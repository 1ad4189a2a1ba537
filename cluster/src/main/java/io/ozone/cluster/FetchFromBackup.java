package io.ozone.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.ClusterCalls;
import io.ozone.backup.Group;
import io.ozone.backup.Replay;
import io.ozone.cli.Connection;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.cli.sh.transfer.ThreadsOption;
import io.ozone.cli.sh.transfer.Transfers;
import io.ozone.client.OmGroups;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.fetch.Fetch;
import io.ozone.cluster.fetch.Report;
import io.ozone.cluster.fetch.Selection;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.kv.Reader;
import io.ozone.om.home.Homes;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.BucketName;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone backup fetch}. */
@Command(
        name = "fetch",
        description = {
            "Get a bucket, a prefix or a key back from a backup, with metadata, tags, ETags and versions. Run it on a"
                    + " peer, or on the host of an OM, while the cluster runs.",
            "",
            "The command creates a deleted bucket again, skips identical keys, and keeps live keys that differ. Repeat"
                    + " it after an interruption. Version ids and modification times are new. Policies, ACLs and"
                    + " lifecycles don't return."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone backup fetch /backup/ozone s3v/photos --until 1h --dry-run",
            "  ozone backup fetch /backup/ozone s3v/photos/2026/ --until 1h",
            "  ozone backup fetch s3v/photos/2026/ --until 1h --to s3v/recovered/2026/"
        })
@NullMarked
final class FetchFromBackup extends BackupActions.BackupAction {
    @Parameters(
            arity = "1..2",
            paramLabel = "[BACKUP] ADDRESS",
            hideParamSyntax = true,
            description = BackupActions.FROM_HELP
                    + " Then VOLUME/BUCKET, VOLUME/BUCKET/PREFIX/ or VOLUME/BUCKET/KEY, as it was named in the backup.")
    private List<String> words = List.of();

    @Option(names = "--until", paramLabel = "TIME", description = PointInTime.HELP)
    private @Nullable String until;

    @Option(
            names = "--to",
            paramLabel = "ADDRESS",
            description = "Store the keys in this bucket or below this prefix (default: where they were).")
    private @Nullable String to;

    @Option(
            names = "--overwrite",
            description = "Replace live keys that differ. Their values are lost, unless versioning is enabled.")
    private boolean overwrite;

    @Option(names = "--dry-run", description = "List what would be fetched, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description = "Accept an earlier state if the backup is damaged, and a state whose blocks may be freed.")
    private boolean force;

    @Option(names = "--work-dir", paramLabel = "DIR", description = WorkDirectory.HELP)
    private @Nullable Path work;

    @Mixin
    private ThreadsOption threads = new ThreadsOption();

    @Override
    void run(ShownSteps steps) throws InterruptedException {
        Selection selection = Selection.parse(words.get(words.size() - 1), to);
        int parallel = threads.count();
        long untilMillis = PointInTime.parse(until);
        Settings settings = settings();
        String from = words.size() == 2 ? words.get(0) : null;
        Archive archive = BackupActions.open(settings, from);
        Function<String, Replay> replays =
                group -> new Replay(archive.ofGroup(group), Group.OM, untilMillis, force, steps);
        Replay ofRoot = replays.apply(OmGroups.ROOT);
        try (OzoneClient live = Connection.open(settings, "", reason -> note("Waiting: %s", reason))) {
            checkCluster(settings, live, ofRoot.info().getClusterId());
            try (OpenedBackup opened = OpenedBackup.open(
                            settings,
                            group -> group.equals(OmGroups.ROOT) ? ofRoot : replays.apply(group),
                            root -> groupOf(root, selection),
                            new InetSocketAddress("127.0.0.1", 0),
                            work);
                    OzoneClient backup = OzoneClient.connect(settings, List.of(opened.address()), live.user())) {
                steps.close();
                // An age means another state when the command is repeated.
                note(
                        "The backup has the state of %s. To repeat this fetch, give --until %s",
                        opened.state(), until == null ? opened.state() : Instant.ofEpochMilli(untilMillis));
                Report report = new Report(dryRun, line -> note("%s", line));
                Fetch fetch = new Fetch(backup, live, selection, new Fetch.Options(overwrite, dryRun), report);
                boolean quiet = dryRun || !terminal().interactive();
                Progress progress =
                        Progress.ofMany("fetch", quiet ? 0 : fetch.measure(), " MB", 1 << 20, terminal(), quiet);
                try (Transfers transfers = new Transfers(parallel, "key", progress, this::report)) {
                    fetch.run(transfers, progress);
                    report.print(output(), opened.state());
                    transfers.requireSuccess();
                    report.requireNoneKept();
                }
            }
        }
    }

    private static String groupOf(Reader root, Selection selection) {
        String volume = selection.source().volume();
        String bucket = selection.source().bucket();
        try {
            BucketName linked = BucketLinks.source(root, volume, bucket);
            String row =
                    linked == null ? Rows.bucket(volume, bucket) : Rows.bucket(linked.getVolume(), linked.getBucket());
            return Homes.homeOf(root, row).getRoute().getGroup();
        } catch (Refusal loop) {
            throw loop.toException();
        }
    }

    /** Runs first, because unpacking a large backup takes long. */
    private void checkCluster(Settings settings, OzoneClient live, String clusterId) {
        if (live.isReadOnly() && !dryRun) {
            throw ErrorCode.READ_ONLY.failure("The cluster takes no writes. After a restore, run 'ozone admin restore"
                    + " confirm', and otherwise 'ozone admin om readonly off'");
        }
        try (ClusterCalls cluster = new ClusterCalls(settings)) {
            String own = cluster.status().getClusterId();
            if (!own.equals(clusterId)) {
                throw ErrorCode.WRONG_CLUSTER.failure(
                        "The backup is of cluster %s, but this is cluster %s. The bytes of the objects are only on the"
                                + " datanodes of the backup's cluster, so run the command there",
                        clusterId, own);
            }
        }
    }
}
