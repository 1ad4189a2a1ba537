package io.ozone.cli.mirror;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.cli.ReplicationOptions;
import io.ozone.cli.S3Volume;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.s3.S3Settings;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Mirror;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, shows, pauses and resumes mirrors. */
public final class MirrorCommands {
    private static final String BANDWIDTH = "Read at most so many bytes a second, such as 100MB; 0 = no limit.";

    private MirrorCommands() {}

    public static Group group() {
        return new Group("Copy buckets from another S3 store, with their versions, times and locks.")
                .add(word("remote", "Register the stores that mirrors follow", RemoteCommands::group))
                .add(word("create", "Create a bucket that follows a bucket of a remote", Create::new))
                .addDefault(word("status", "Show the progress, and what is not copied (the default)", Status::new))
                .add(word("pause", "Pause a mirror", Pause::new))
                .add(word("resume", "Resume a mirror, or change its bandwidth", Resume::new))
                .add(word("verify", "Compare a mirror with its source", RequestCommand.Verify::new))
                .add(word(
                        "promote", "Copy the rest, and make a mirror an ordinary bucket", RequestCommand.Promote::new))
                .example("ozone mirror create old/photos --wait");
    }

    @Command(
            description = "Create a bucket that follows a bucket of a remote. Clients can read it, and can't change it"
                    + " until 'ozone mirror promote'.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = {
                "  ozone mirror create old/photos --wait",
                "  ozone mirror create old/photos --owner alice --bandwidth 50MB"
            })
    static final class Create extends MirrorAction {
        @Parameters(paramLabel = "REMOTE/BUCKET", description = "The bucket to follow.")
        private String source = "";

        @Option(names = "--name", paramLabel = "BUCKET", description = "The new bucket (default: the source's name).")
        private String name = "";

        @Option(names = "--owner", paramLabel = "USER", description = "Its owner (default: the current user).")
        private String owner = "";

        @Option(names = "--bandwidth", paramLabel = "SIZE", description = BANDWIDTH)
        private String bandwidth = "0";

        @Option(names = "--wait", description = "Return when the first copy has ended.")
        private boolean waits;

        @Mixin
        private ReplicationOptions replication = new ReplicationOptions();

        private int exitCode;

        @Override
        void run(Mirrors mirrors) throws InterruptedException {
            String[] names = source.replaceFirst("/$", "").split("/", -1);
            if (names.length != 2) {
                throw ErrorCode.INVALID_ARGUMENT.failure("'%s' must be REMOTE/BUCKET, as in old/photos", source);
            }
            String bucket = name.isEmpty() ? names[1] : name;
            long bytesPerSecond = Units.parseSize(bandwidth);
            try (OzoneClient client = connect()) {
                S3Volume.withVolume(client, settings().get(S3Settings.VOLUME_NAME), text -> note("%s", text), () -> {
                    mirrors.create(names[0], names[1], bucket, owner, replication.replication(), bytesPerSecond);
                    return bucket;
                });
            }
            if (!waits) {
                output().done(
                                "Bucket %s follows %s; 'ozone mirror status %1$s' shows the progress."
                                        .formatted(bucket, source),
                                Map.of("bucket", bucket, "source", source));
                return;
            }
            await(mirrors, bucket, mirror -> mirror.getState().hasCopied()).ifPresent(mirror -> {
                output().lines(MirrorText.text(mirror), MirrorText.fields(mirror));
                exitCode = MirrorText.currentAsOf(mirror).isPresent() ? 0 : 1;
            });
        }

        @Override
        protected int exitCode() {
            return exitCode;
        }
    }

    @Command(
            description = "List the mirrors, or show one with its progress, the time left and what is not copied.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = {"  ozone mirror status", "  ozone mirror status photos --json"})
    static final class Status extends MirrorAction {
        @Parameters(arity = "0..1", paramLabel = "BUCKET", description = "The mirror (default: list all).")
        private String bucket = "";

        @Override
        void run(Mirrors mirrors) {
            if (!bucket.isEmpty()) {
                Mirror mirror = require(mirrors, bucket);
                output().lines(MirrorText.text(mirror), MirrorText.fields(mirror));
                return;
            }
            try (Output.Rows rows = output().rows("bucket", "source", "activity", "completeAsOf")) {
                for (Mirror mirror : mirrors.list()) {
                    rows.add(
                            mirror.getBucket(),
                            MirrorText.source(mirror),
                            MirrorText.activity(mirror),
                            MirrorText.currentAsOf(mirror).orElse(null));
                }
            }
        }
    }

    @Command(
            description = "Pause a mirror until 'ozone mirror resume', also across restarts.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = "  ozone mirror pause photos")
    static final class Pause extends MirrorAction {
        @Parameters(paramLabel = "BUCKET", description = "The mirror.")
        private String bucket = "";

        @Override
        void run(Mirrors mirrors) {
            mirrors.change(bucket, ChangeMirrorCommand.newBuilder().setPaused(true));
            output().done("Mirror " + bucket + " is paused.", Map.of("bucket", bucket));
        }
    }

    @Command(
            description = "Resume a mirror at once, after a pause or a failure.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = {"  ozone mirror resume photos", "  ozone mirror resume photos --bandwidth 0"})
    static final class Resume extends MirrorAction {
        @Parameters(paramLabel = "BUCKET", description = "The mirror.")
        private String bucket = "";

        @Option(names = "--bandwidth", paramLabel = "SIZE", description = BANDWIDTH)
        private Optional<String> bandwidth = Optional.empty();

        @Option(
                names = "--accept-source",
                description = "Follow the source although its bucket was created anew. The mirror then deletes the"
                        + " keys that this bucket lacks.")
        private boolean acceptsSource;

        @Override
        void run(Mirrors mirrors) {
            ChangeMirrorCommand.Builder change =
                    ChangeMirrorCommand.newBuilder().setPaused(false).setAcceptsSource(acceptsSource);
            bandwidth.map(Units::parseSize).ifPresent(change::setBytesPerSecond);
            mirrors.change(bucket, change);
            output().done("Mirror " + bucket + " is resumed.", Map.of("bucket", bucket));
        }
    }
}
