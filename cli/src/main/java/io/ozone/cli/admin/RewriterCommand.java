package io.ozone.cli.admin;

import static io.ozone.cli.Word.word;

import io.ozone.cli.CliSettings;
import io.ozone.cli.Group;
import io.ozone.cli.group.Endpoint;
import io.ozone.cli.group.Endpoints;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.OmRewritesGrpc.OmRewritesBlockingStub;
import io.ozone.wire.om.PauseRewritesCommand;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.om.RewriteStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Shows, pauses and resumes the rewriter. */
@NullMarked
abstract class RewriterCommand extends OmAction {
    static Group group() {
        return new Group("Control the rewriter, which copies blocks to their wanted replication and out of sparse"
                        + " containers.")
                .addDefault(word("status", "Show what waits, the rate and the time left (the default)", Status::new))
                .add(word("pause", "Pause the copying in all buckets", Pause::new))
                .add(word("resume", "Resume the copying", Resume::new))
                .example("ozone admin rewrite");
    }

    abstract RewriteStatus call(OmRewritesBlockingStub om);

    abstract String text(RewriteStatus status);

    @Override
    final void run(OzoneClient client) {
        // An OM of an earlier release would only answer that it knows no such call.
        ClusterVersion.requireActive("The rewriter", ClusterVersion.REWRITING, client.clusterVersion());
        List<String> oms = Endpoints.om(settings(), service()).stream()
                .map(Endpoint::address)
                .toList();
        try (Channels channels = new Channels(ClientCredentials.of(settings()))) {
            RewriteStatus status = callLeader(channels, oms);
            StringBuilder text = new StringBuilder(text(status));
            Map<String, @Nullable Object> fields = new LinkedHashMap<>(RewriterReport.fields(status));
            Map<String, Object> ofGroups = new LinkedHashMap<>();
            List<String> failures = new ArrayList<>();
            for (OmGroup group : client.omGroups().list()) {
                RewriteStatus own;
                try {
                    own = callLeader(channels, group.getAddressesList());
                } catch (OzoneException e) {
                    failures.add("OM group " + group.getName() + " was not reached: " + e.getMessage());
                    continue;
                }
                text.append("\n\nIn OM group ")
                        .append(group.getName())
                        .append(":\n")
                        .append(text(own));
                ofGroups.put(group.getName(), RewriterReport.fields(own));
                fields.put("otherGroups", ofGroups);
            }
            output().lines(text.toString(), fields);
            if (!failures.isEmpty()) {
                throw ErrorCode.UNREACHABLE.failure("%s", String.join(". ", failures));
            }
        }
    }

    private RewriteStatus callLeader(Channels channels, List<String> oms) {
        Duration timeout = settings().get(CliSettings.REQUEST_TIMEOUT);
        return new LeaderCalls("OM", channels, oms, RetryPolicy.growing(timeout, timeout), (waited, reason) -> {})
                .call((channel, time) ->
                        call(OmRewritesGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    @Command(
            description = "Show what waits for the rewriter and why, the rate, and the time left.",
            footerHeading = "%nExamples:%n",
            footer = {"  ozone admin rewrite status", "  ozone admin rewrite status --json"})
    static final class Status extends RewriterCommand {
        @Override
        RewriteStatus call(OmRewritesBlockingStub om) {
            return om.getRewriteStatus(RewriteStatusRequest.getDefaultInstance());
        }

        @Override
        String text(RewriteStatus status) {
            return RewriterReport.text(status);
        }
    }

    @Command(
            description = "Pause the rewriter until 'ozone admin rewrite resume', also across restarts. Gateways"
                    + " finish the copies that they have started.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin rewrite pause")
    static final class Pause extends RewriterCommand {
        @Override
        RewriteStatus call(OmRewritesBlockingStub om) {
            return om.pauseRewrites(
                    PauseRewritesCommand.newBuilder().setPaused(true).build());
        }

        @Override
        String text(RewriteStatus status) {
            return "The rewriter is paused; 'ozone admin rewrite resume' continues.";
        }
    }

    @Command(
            description = "Resume the rewriter after a pause.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin rewrite resume")
    static final class Resume extends RewriterCommand {
        @Override
        RewriteStatus call(OmRewritesBlockingStub om) {
            return om.pauseRewrites(PauseRewritesCommand.getDefaultInstance());
        }

        @Override
        String text(RewriteStatus status) {
            return "The rewriter is resumed; 'ozone admin rewrite status' shows its progress.";
        }
    }
}
