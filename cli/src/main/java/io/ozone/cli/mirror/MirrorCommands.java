package io.ozone.cli.mirror;

import static io.ozone.cli.Word.word;

import com.google.common.base.Strings;
import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Mirror;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows, pauses and resumes mirrors. */
public final class MirrorCommands {
    static final String BANDWIDTH = "Each mirror reads at most so many bytes a second, such as 100MB; 0 = no limit.";

    private MirrorCommands() {}

    public static Group group() {
        return new Group("Copy buckets from another S3 store, or keep a second site of another Ozone cluster.")
                .add(word("remote", "Register the stores that mirrors follow", RemoteCommands::group))
                .add(word("create", "Create a bucket that follows a bucket of a remote", CreateCommand::new))
                .addDefault(word("status", "Show the progress, and what is not copied (the default)", Status::new))
                .add(word("pause", "Pause a mirror", Pause::new))
                .add(word("resume", "Resume a mirror, or change its bandwidth", Resume::new))
                .add(word("verify", "Compare a mirror with its source", VerifyCommand::new))
                .add(word("promote", "Copy the rest, and make a mirror an ordinary bucket", PromoteCommand::new))
                .example("ozone mirror create old/photos --wait");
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
                output().lines(MirrorText.text(bucket, mirror), MirrorText.fields(bucket, mirror));
                return;
            }
            try (Output.Rows rows = output().rows("bucket", "source", "activity", "completeAsOf", "obstacle")) {
                for (Mirror mirror : mirrors.list()) {
                    rows.add(
                            mirrors.nameOf(mirror),
                            MirrorText.source(mirror),
                            MirrorText.activity(mirror),
                            MirrorText.currentAsOf(mirror).orElse(null),
                            Strings.emptyToNull(mirror.getState().getObstacle()));
                }
            }
        }
    }

    @Command(
            description = "Pause a mirror until 'ozone mirror resume', also across restarts.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = "  ozone mirror pause photos")
    static final class Pause extends MirrorAction {
        @Mixin
        private Selection selection = new Selection();

        @Override
        void run(Mirrors mirrors) {
            for (String name : selection.names(mirrors)) {
                mirrors.change(name, ChangeMirrorCommand.newBuilder().setPaused(true));
            }
            output().done(selection.subject() + " paused.", selection.fields());
        }
    }

    @Command(
            description = "Resume a mirror at once, after a pause or a failure.",
            footerHeading = MirrorAction.EXAMPLES,
            footer = {"  ozone mirror resume photos", "  ozone mirror resume photos --bandwidth 0"})
    static final class Resume extends MirrorAction {
        @Mixin
        private Selection selection = new Selection();

        @Option(names = "--bandwidth", paramLabel = "SIZE", description = BANDWIDTH)
        private Optional<String> bandwidth = Optional.empty();

        @Option(
                names = "--accept-source",
                description = "Follow the source although its bucket was created anew or restored. The mirror then"
                        + " deletes the keys that this bucket lacks.")
        private boolean acceptsSource;

        @Override
        void run(Mirrors mirrors) {
            ChangeMirrorCommand.Builder change =
                    ChangeMirrorCommand.newBuilder().setPaused(false).setAcceptsSource(acceptsSource);
            bandwidth.map(Units::parseSize).ifPresent(change::setBytesPerSecond);
            if (acceptsSource && selection.isAll()) {
                throw ErrorCode.INVALID_ARGUMENT.failure("--accept-source deletes keys, so name one bucket");
            }
            for (String name : selection.names(mirrors)) {
                mirrors.change(name, change);
            }
            output().done(selection.subject() + " resumed.", selection.fields());
        }
    }
}
