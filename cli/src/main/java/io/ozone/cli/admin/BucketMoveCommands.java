package io.ozone.cli.admin;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.sh.Address;
import io.ozone.client.OmGroups;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.BucketPlace;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone admin bucket}. */
@NullMarked
final class BucketMoveCommands {
    private static final String BUCKET_HELP = "The S3 bucket photos is s3v/photos.";

    private BucketMoveCommands() {}

    static Group group() {
        return new Group("Move buckets between OM groups. See docs/operating/om-groups.md.")
                .add(word("move", "Move a bucket to another OM group", Move::new))
                .add(word("cancel-move", "Give the move of a bucket up", Cancel::new))
                .add(word("where", "Show the OM group of a bucket, and its move", Where::new))
                .example("ozone admin bucket move s3v/photos second");
    }

    private static String describe(Address bucket, BucketPlace place) {
        String text = "Bucket %s is in group %s."
                .formatted(bucket.path(), OmGroups.toName(place.getRoute().getGroup()));
        if (place.getMove().hasOwner()
                && place.getMove().getNumber() != place.getRoute().getNumber()) {
            return "Bucket %s waits for group %s to serve it."
                    .formatted(bucket.path(), OmGroups.toName(place.getMove().getOwner()));
        }
        if (place.getMove().hasOwner()) {
            return text + " The groups are dropping what its move has left.";
        }
        if (place.hasMove()) {
            return text
                    + " It is moving to group %s."
                            .formatted(OmGroups.toName(place.getMove().getTarget()));
        }
        return place.getFailure().isEmpty() ? text : text + " Its last move was given up: " + place.getFailure();
    }

    private static Map<String, @Nullable Object> fields(Address bucket, BucketPlace place) {
        boolean isWanted = place.hasMove() && place.getMove().getFailure().isEmpty();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("bucket", bucket.path());
        fields.put("group", OmGroups.toName(place.getRoute().getGroup()));
        fields.put("movingTo", isWanted ? OmGroups.toName(place.getMove().getTarget()) : null);
        fields.put("lastFailure", place.getFailure().isEmpty() ? null : place.getFailure());
        return fields;
    }

    @Command(
            description = "Move a bucket with its versions, snapshots, uploads and open files, while clients use it. No"
                    + " data is copied. OM finishes the move also if this command is stopped.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  ozone admin bucket move s3v/photos second",
                "  ozone admin bucket move vol1/logs root --no-wait"
            })
    static final class Move extends OmAction {
        private static final Duration POLL = Duration.ofMillis(250);
        private static final int POLLS_PER_NOTE = 120;

        @Parameters(index = "0", paramLabel = "VOLUME/BUCKET", description = BUCKET_HELP)
        private String name = "";

        @Parameters(index = "1", paramLabel = "GROUP", description = "From 'ozone admin om group list'.")
        private String group = "";

        @Option(names = "--no-wait", description = "Return when the move has begun.")
        private boolean noWait;

        @Option(
                names = "--force",
                description = "Also if clients of a release before 0.4 use the bucket. They lose it.")
        private boolean force;

        @Override
        void run(OzoneClient client) {
            Address bucket = Address.bucket(name);
            OmGroups groups = client.omGroups();
            String target = OmGroups.fromName(group);
            groups.move(bucket.volume(), bucket.bucket(), target, force);
            BucketPlace place = groups.find(bucket.volume(), bucket.bucket());
            for (int polls = 1;
                    place.hasMove() && !noWait && !Thread.currentThread().isInterrupted();
                    polls++) {
                if (polls % POLLS_PER_NOTE == 0) {
                    note("%s A move waits for a group that is down; see 'ozone status'.", describe(bucket, place));
                }
                LockSupport.parkNanos(POLL.toNanos());
                place = groups.find(bucket.volume(), bucket.bucket());
            }
            if (!place.hasMove() && !place.getRoute().getGroup().equals(target)) {
                throw ErrorCode.INVALID_STATE.failure("%s", describe(bucket, place));
            }
            output().done(describe(bucket, place), fields(bucket, place));
        }
    }

    @Command(
            description = "Give the move of a bucket up, unless the bucket has arrived already.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin bucket cancel-move s3v/photos")
    static final class Cancel extends OmAction {
        @Parameters(paramLabel = "VOLUME/BUCKET", description = BUCKET_HELP)
        private String name = "";

        @Override
        void run(OzoneClient client) {
            Address bucket = Address.bucket(name);
            client.omGroups().cancelMove(bucket.volume(), bucket.bucket());
            BucketPlace place = client.omGroups().find(bucket.volume(), bucket.bucket());
            output().done(describe(bucket, place), fields(bucket, place));
        }
    }

    @Command(
            description = "Show the OM group that has a bucket, and the state of its move.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin bucket where s3v/photos")
    static final class Where extends OmAction {
        @Parameters(paramLabel = "VOLUME/BUCKET", description = BUCKET_HELP)
        private String name = "";

        @Override
        void run(OzoneClient client) {
            Address bucket = Address.bucket(name);
            // The root answers for any name. Its list has also the buckets of a group that is down.
            if (client.listBuckets(bucket.volume(), bucket.bucket(), "", 1).items().stream()
                    .noneMatch(found -> found.name().equals(bucket.bucket()))) {
                throw ErrorCode.BUCKET_NOT_FOUND.failure("There is no bucket %s", bucket.path());
            }
            BucketPlace place = client.omGroups().find(bucket.volume(), bucket.bucket());
            output().done(describe(bucket, place), fields(bucket, place));
        }
    }
}
