package io.ozone.cli.mirror;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.server.status.Problem;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.MirrorState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks the gateways for a pass over a mirror, and waits for its result. */
abstract class RequestCommand extends MirrorAction {
    @Parameters(paramLabel = "BUCKET", description = "The mirror.")
    String bucket = "";

    boolean succeeded = true;

    @Override
    protected int exitCode() {
        return succeeded ? 0 : 1;
    }

    /** Empty = the mirror was promoted. */
    final Optional<MirrorState> ask(Mirrors mirrors, MirrorRequest.Builder request) throws InterruptedException {
        if (require(mirrors, bucket).getPaused()) {
            throw ErrorCode.INVALID_STATE.failure("The mirror is paused; first run 'ozone mirror resume %s'", bucket);
        }
        mirrors.change(bucket, ChangeMirrorCommand.newBuilder().setRequest(request));
        return await(mirrors, bucket, mirror -> {
                    if (mirror.getRequest().getKind() != request.getKind()) {
                        throw ErrorCode.INVALID_STATE.failure("A later command for %s has cancelled this one", bucket);
                    }
                    return mirror.getState().getAnswered().getRequest()
                            == mirror.getRequest().getNumber();
                })
                .map(Mirror::getState);
    }

    @Command(
            description = {
                "Compare all versions of a mirror and its source: ids, order, times, lengths, ETags, metadata, tags and"
                        + " locks, and the bucket's settings. The mirror copies nothing meanwhile.",
                "The exit code is 1 if anything differs."
            },
            footerHeading = EXAMPLES,
            footer = {"  ozone mirror verify photos", "  ozone mirror verify photos --bytes --json"})
    static final class Verify extends RequestCommand {
        @Option(names = "--bytes", description = "Also read all bytes on both sides.")
        private boolean readsBytes;

        @Override
        void run(Mirrors mirrors) throws InterruptedException {
            MirrorPass pass = ask(
                            mirrors,
                            MirrorRequest.newBuilder()
                                    .setKind(readsBytes ? MirrorPass.Kind.VERIFY_BYTES : MirrorPass.Kind.VERIFY))
                    .orElseThrow(() -> ErrorCode.INVALID_STATE.failure("%s was promoted meanwhile", bucket))
                    .getAnswered();
            succeeded = pass.getFindingCount() == 0;
            List<String> lines = new ArrayList<>();
            lines.add("Compared %s, and found %s"
                    .formatted(
                            Problem.count(pass.getVersions(), "version"),
                            succeeded ? "no difference." : Problem.count(pass.getFindingCount(), "difference") + ":"));
            lines.addAll(MirrorText.findings(pass));
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("bucket", bucket);
            fields.put("versions", pass.getVersions());
            fields.putAll(MirrorText.findingFields(pass));
            output().lines(MirrorText.printable(lines), fields);
        }
    }

    @Command(
            description = {
                "Copy the rest, also changed tags and locks, and then make the mirror an ordinary"
                        + " bucket. Stop the writes to the source first.",
                "The bucket stays a mirror, and the exit code is 1, if keys or settings can't be copied."
            },
            footerHeading = EXAMPLES,
            footer = {"  ozone mirror promote photos", "  ozone mirror promote photos --accept-losses 3f9a12c0"})
    static final class Promote extends RequestCommand {
        @Option(
                names = "--accept-losses",
                paramLabel = "CODE",
                description = "Promote without the keys and settings that are not copied. The status shows their code.")
        private String acceptedLosses = "";

        @Option(names = "--force", description = "Promote at once, without the source. The bucket keeps what it has.")
        private boolean force;

        @Override
        void run(Mirrors mirrors) throws InterruptedException {
            if (force) {
                Mirror last = require(mirrors, bucket);
                mirrors.change(bucket, ChangeMirrorCommand.newBuilder().setForce(true));
                done(MirrorText.currentAsOf(last)
                        .map(time -> " It may lack the source's changes since " + time + ".")
                        .orElse(" It may lack any of the source's keys."));
                return;
            }
            ask(
                            mirrors,
                            MirrorRequest.newBuilder()
                                    .setKind(MirrorPass.Kind.LAST)
                                    .setAcceptedLosses(acceptedLosses))
                    .ifPresentOrElse(this::refuse, () -> done(""));
        }

        private void done(String warning) {
            output().done(
                            "Bucket " + bucket + " is promoted, and takes writes." + warning,
                            Map.of("bucket", bucket, "promoted", true));
        }

        private void refuse(MirrorState state) {
            if (!state.getAnswered().getFailure().isEmpty()) {
                throw ErrorCode.IO_ERROR.failure(
                        "Bucket %s is still a mirror, and the promotion is cancelled: %s",
                        bucket, state.getAnswered().getFailure());
            }
            succeeded = false;
            List<String> lines = new ArrayList<>();
            lines.add("Bucket " + bucket + " is still a mirror.");
            lines.addAll(MirrorText.losses(bucket, state, state.getAnswered()));
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("bucket", bucket);
            fields.put("promoted", false);
            fields.putAll(MirrorText.lossFields(state, state.getAnswered()));
            output().lines(MirrorText.printable(lines), fields);
        }
    }
}
