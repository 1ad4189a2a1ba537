package io.ozone.cli.mirror;

import io.ozone.cli.ReplicationOptions;
import io.ozone.cli.S3Volume;
import io.ozone.client.BucketInfo;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.client.Page;
import io.ozone.client.VolumeInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.s3.S3Settings;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.Mirror;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates the mirror of one bucket, or of all buckets of a remote. */
@Command(
        description = "Create a bucket that follows a bucket of a remote. Clients can read it, and can't change it"
                + " until 'ozone mirror promote'.",
        footerHeading = MirrorAction.EXAMPLES,
        footer = {
            "  ozone mirror create old/photos --wait",
            "  ozone mirror create old/photos --owner alice --bandwidth 50MB",
            "  ozone mirror create --all main --identities",
            "  ozone mirror create --all standby --identities --reverse"
        })
final class CreateCommand extends MirrorAction {
    @Parameters(
            arity = "0..1",
            paramLabel = "REMOTE/BUCKET",
            description = "The bucket to follow. At a site, also REMOTE/VOLUME/BUCKET.")
    private String source = "";

    @Option(names = "--all", paramLabel = "REMOTE", description = "Follow all its buckets, also later ones.")
    private String all = "";

    @Option(names = "--identities", description = "With --all, at a site: also follow its users, policies and keys.")
    private boolean identities;

    @Option(
            names = "--reverse",
            description = "Stop the writes to a bucket that the site follows or has followed, and follow the site's"
                    + " bucket once that is promoted. A snapshot keeps the present keys.")
    private boolean reverse;

    @Option(names = "--name", paramLabel = "BUCKET", description = "The new bucket (default: the source's name).")
    private String name = "";

    @Option(
            names = "--owner",
            paramLabel = "USER",
            description = "Its owner (default: the current user). The bucket of a site keeps its owner.")
    private String owner = "";

    @Option(names = "--bandwidth", paramLabel = "SIZE", description = MirrorCommands.BANDWIDTH)
    private String bandwidth = "0";

    @Option(names = "--wait", description = "Return when the first copy has ended.")
    private boolean waits;

    @Mixin
    private ReplicationOptions replication = new ReplicationOptions();

    private int exitCode;

    @Override
    protected int exitCode() {
        return exitCode;
    }

    @Override
    void run(Mirrors mirrors) throws InterruptedException {
        String[] names = source.replaceFirst("/$", "").split("/", 2);
        if (all.isEmpty() ? names.length != 2 : !source.isEmpty() || !name.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Name either REMOTE/BUCKET, as in old/photos, or --all REMOTE; not '%s'", source);
        }
        String remote = all.isEmpty() ? names[0] : all;
        String bucket = !all.isEmpty() ? MirrorNames.ofAllBuckets(all) : name.isEmpty() ? names[1] : name;
        try (OzoneClient client = connect()) {
            // An interrupted reverse can be repeated.
            if (all.isEmpty() || !reverse || mirrors.find(bucket).isEmpty()) {
                create(client, mirrors, bucket, command(remote, all.isEmpty() ? names[1] : MirrorNames.ALL_BUCKETS));
            }
            if (!all.isEmpty() && reverse) {
                reverseAll(client, mirrors);
            }
        }
        if (waits) {
            awaitFirstCopies(mirrors, remote, bucket);
        } else {
            String text = all.isEmpty()
                    ? "Bucket %s follows %s; 'ozone mirror status %1$s' shows the progress.".formatted(bucket, source)
                    : "This cluster follows all buckets of %s; 'ozone mirror status' shows the progress."
                            .formatted(all);
            if (reverse) {
                text += " Unless %s takes the writes already, run 'ozone mirror promote %s' there now."
                        .formatted(remote, all.isEmpty() ? "BUCKET" : "--all REMOTE");
            }
            output().done(text, Map.of("bucket", bucket, "source", all.isEmpty() ? source : all));
        }
    }

    private CreateMirrorCommand.Builder command(String remote, String sourceBucket) {
        CreateMirrorCommand.Builder command = CreateMirrorCommand.newBuilder()
                .setRemote(remote)
                .setSourceBucket(sourceBucket)
                .setBytesPerSecond(Units.parseSize(bandwidth))
                .setReverse(reverse)
                .setIdentities(identities);
        command.getCreateBuilder().setOwner(owner);
        Optional.ofNullable(replication.replication()).ifPresent(command.getCreateBuilder()::setReplication);
        return command;
    }

    private void create(OzoneClient client, Mirrors mirrors, String bucket, CreateMirrorCommand.Builder command) {
        String s3Volume = settings().get(S3Settings.VOLUME_NAME);
        String volume = mirrors.volumeOf(bucket);
        if (!volume.equals(s3Volume) && !isSite(mirrors, command.getRemote())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' names a volume, which only the mirror of a remote with --site can have", bucket);
        }
        if (MirrorNames.ALL_BUCKETS.equals(command.getSourceBucket())) {
            // Gateways create the mirrors, and need the volume then.
            S3Volume.withVolume(client, s3Volume, text -> note("%s", text), () -> client.volume(s3Volume));
        }
        String snapshot = volume.equals(s3Volume)
                ? S3Volume.withVolume(client, s3Volume, text -> note("%s", text), () -> mirrors.create(bucket, command))
                : mirrors.create(bucket, command);
        if (!snapshot.isEmpty()) {
            note("Bucket %s takes no more writes. Snapshot %s keeps its keys until you delete it.", bucket, snapshot);
        }
    }

    private static boolean isSite(Mirrors mirrors, String remote) {
        return mirrors.remotes().stream().noneMatch(one -> one.getName().equals(remote) && !one.getSite());
    }

    /** A bucket that no mirror has followed is this cluster's own. */
    private void reverseAll(OzoneClient client, Mirrors mirrors) {
        for (VolumeInfo volume : everything(after -> client.listVolumes("", "", after, 0), VolumeInfo::name)) {
            for (BucketInfo bucket :
                    everything(after -> client.listBuckets(volume.name(), "", after, 0), BucketInfo::name)) {
                String local = mirrors.nameOf(volume.name(), bucket.name());
                if (bucket.isLink() || mirrors.find(local).isPresent()) {
                    continue;
                }
                if (client.portable(volume.name(), bucket.name()).settings().getFollowersList().stream()
                        .anyMatch(id -> id.startsWith("-"))) {
                    create(client, mirrors, local, command(all, local).clearIdentities());
                } else {
                    note("Bucket %s has never been copied to a site, and stays as it is.", local);
                }
            }
        }
    }

    private static <T> List<T> everything(Function<String, Page<T>> after, Function<T, String> name) {
        List<T> items = new ArrayList<>();
        Page<T> page;
        do {
            page = after.apply(items.isEmpty() ? "" : name.apply(items.getLast()));
            items.addAll(page.items());
        } while (page.truncated());
        return items;
    }

    private void awaitFirstCopies(Mirrors mirrors, String remote, String first) throws InterruptedException {
        List<Mirror> done = new ArrayList<>();
        await(mirrors, first, mirror -> mirror.getState().hasCopied()).ifPresent(done::add);
        for (Mirror one : all.isEmpty() ? List.<Mirror>of() : mirrors.list()) {
            if (one.getRemote().equals(remote) && !MirrorNames.isOfAllBuckets(one)) {
                await(mirrors, mirrors.nameOf(one), mirror -> mirror.getState().hasCopied())
                        .ifPresent(done::add);
            }
        }
        exitCode = done.stream().allMatch(one -> MirrorText.currentAsOf(one).isPresent()) ? 0 : 1;
        show(
                !all.isEmpty(),
                done.stream()
                        .map(one -> new Outcome(
                                MirrorText.text(mirrors.nameOf(one), one), MirrorText.fields(mirrors.nameOf(one), one)))
                        .toList());
    }
}
