package io.ozone.cli.sh.bucket;

import io.ozone.cli.Connection;
import io.ozone.cli.ReplicationOptions;
import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketRewrites;
import io.ozone.client.ClientSettings;
import io.ozone.client.OzoneClient;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.server.status.Problem;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketRewrite;
import io.ozone.wire.om.RewritePlan;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@NullMarked
@Command(
        description = "Convert the existing keys of a bucket to the bucket's replication, with their versions and"
                + " snapshots. With --replication, convert them to that replication, and also use it for new keys."
                + " The cluster copies the blocks in the background, while clients read and write.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone sh bucket rewrite vol1/bucket1 --replication rs-4-2 --dry-run",
            "  ozone sh bucket rewrite vol1/bucket1 --replication rs-4-2 --wait",
            "  ozone sh bucket rewrite vol1/bucket1",
            "  ozone sh bucket rewrite vol1/bucket1 --status"
        })
public final class RewriteBucket extends ShellAction {
    @Parameters(paramLabel = "VOLUME/BUCKET", description = "Address of the bucket.")
    private String address = "";

    @Mixin
    private ReplicationOptions options = new ReplicationOptions();

    @Option(names = "--dry-run", description = "Show how the space and the quota usage would change; change nothing.")
    private boolean dryRun;

    @Option(
            names = "--wait",
            description = "Wait until no key is left to convert. The conversion continues if you interrupt the"
                    + " command. With --status, wait for the running conversion.")
    private boolean wait;

    @Option(names = "--status", description = "Show the progress, and start nothing.")
    private boolean status;

    @Option(
            names = "--cancel",
            description = "Cancel the conversion. Keys that are already queued are still converted, and the bucket"
                    + " keeps its replication for new keys.")
    private boolean cancel;

    @Option(names = "--no-progress", description = "Do not show the progress bar.")
    private boolean noProgress;

    private long plannedRows;

    @Override
    protected void run() throws InterruptedException {
        Replication named = options.replication();
        checkOptions(named != null);
        Address target = Address.bucket(address);
        // A conversion follows OM's default, which the replication of this client's writes would hide.
        Settings settings = settings().with(ClientSettings.REPLICATION, "").with(ClientSettings.REPLICATION_TYPE, "");
        try (OzoneClient client = Connection.open(settings, target.host(), reason -> note("Waiting: %s", reason))) {
            BucketRewrites rewrites = bucket(client, target).rewrites();
            if (dryRun) {
                RewritePlan plan = plan(rewrites, target, named);
                warnOfLessRedundancy(client, replicationOf(client, target), plan.getReplication());
                output().lines(ConversionText.of(target, plan), ConversionText.fields(target, plan));
            } else if (cancel) {
                cancel(rewrites, target);
            } else if (status) {
                show(rewrites, target);
            } else {
                start(client, rewrites, target, named);
            }
        }
    }

    private void checkOptions(boolean hasReplication) {
        if (Stream.of(dryRun, cancel, status || wait).filter(given -> given).count() > 1) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "give only one of --dry-run, --cancel, --status and --wait; only --status takes --wait");
        }
        if (hasReplication && (status || cancel)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s takes no replication; omit --replication and --type", status ? "--status" : "--cancel");
        }
    }

    private RewritePlan plan(BucketRewrites rewrites, Address target, @Nullable Replication named) {
        try (Progress progress = Progress.ofMany("read " + target.path(), 0, " keys", 1, terminal(), noProgress)) {
            return rewrites.plan(named, sum -> {
                progress.add(sum.getReadRows() - plannedRows);
                plannedRows = sum.getReadRows();
            });
        }
    }

    private void start(OzoneClient client, BucketRewrites rewrites, Address target, @Nullable Replication named)
            throws InterruptedException {
        Replication before = replicationOf(client, target);
        Replication wanted = Objects.requireNonNullElse(named, before);
        // First, so that a refusal changes nothing.
        rewrites.start(named);
        warnOfLessRedundancy(client, before, wanted);
        if (named != null) {
            useForNewKeys(client, target, named);
            // A pass skips keys that were begun after it, and those of the last moment have the old replication.
            rewrites.start(named);
        }
        String started = "Converting the keys of %s to %s.%s"
                .formatted(target.path(), Schemes.name(wanted), named == null ? "" : " New keys get it too.");
        if (wait) {
            note("%s", started);
            show(rewrites, target);
        } else {
            output().lines(
                            started + "\n'ozone sh bucket rewrite " + address + " --status' shows the progress.",
                            ConversionText.fields(target, rewrites.status()));
        }
    }

    private void useForNewKeys(OzoneClient client, Address target, Replication named) {
        try {
            client.setBucket(target.volume(), target.bucket(), BucketChange.NONE.withReplication(named));
        } catch (OzoneException e) {
            throw new OzoneException(
                    e.code(),
                    "The conversion has started, but the replication of new keys could not be set: " + e.getMessage()
                            + ". Run 'ozone sh bucket set-replication-config " + address + " -r "
                            + Schemes.name(named) + "'",
                    e);
        }
    }

    private void cancel(BucketRewrites rewrites, Address target) {
        boolean ran = rewrites.status().hasPass();
        rewrites.cancel();
        BucketRewrite left = rewrites.status();
        output().lines(
                        (ran ? "The conversion is cancelled.\n" : "No conversion is queueing keys.\n")
                                + ConversionText.of(target, left),
                        ConversionText.fields(target, left));
    }

    private void show(BucketRewrites rewrites, Address target) throws InterruptedException {
        BucketRewrite current = wait ? await(rewrites, target) : rewrites.status();
        output().lines(ConversionText.of(target, current), ConversionText.fields(target, current));
    }

    private BucketRewrite await(BucketRewrites rewrites, Address target) throws InterruptedException {
        try (Progress progress =
                Progress.ofMany("rewrite " + target.path(), 0, " MB", 1 << 20, terminal(), noProgress)) {
            return new ConversionWait(progress, reason -> note("%s", reason)).await(rewrites);
        }
    }

    private static Replication replicationOf(OzoneClient client, Address target) {
        Replication own = client.bucketInfo(target.volume(), target.bucket()).replication();
        return own == null || own.getFactor() == 0 ? client.defaultReplication() : own;
    }

    /** The bucket may have the new replication already, while its older keys have the cluster's default. */
    private void warnOfLessRedundancy(OzoneClient client, Replication ofBucket, Replication wanted) {
        Stream.of(ofBucket, client.defaultReplication())
                .filter(other -> ConversionText.survives(other) > ConversionText.survives(wanted))
                .findFirst()
                .ifPresent(other -> warn("%s survives the loss of only %s; %s survives the loss of %d."
                        .formatted(
                                Schemes.name(wanted),
                                Problem.count(ConversionText.survives(wanted), "datanode"),
                                Schemes.name(other),
                                ConversionText.survives(other))));
    }
}
