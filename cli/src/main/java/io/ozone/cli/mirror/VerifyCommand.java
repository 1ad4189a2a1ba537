package io.ozone.cli.mirror;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.server.status.Problem;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares mirrors with their sources. */
@Command(
        description = {
            "Compare all versions of a mirror and its source: ids, order, times, lengths, ETags, metadata, tags and"
                    + " locks, and the bucket's settings. Only the mirror of a site keeps copying meanwhile.",
            "The exit code is 1 if anything differs."
        },
        footerHeading = MirrorAction.EXAMPLES,
        footer = {"  ozone mirror verify photos", "  ozone mirror verify --all main --bytes --json"})
final class VerifyCommand extends RequestCommand {
    @Option(names = "--bytes", description = "Also read all bytes on both sides.")
    private boolean readsBytes;

    @Override
    void run(Mirrors mirrors) throws InterruptedException {
        MirrorRequest.Builder request =
                MirrorRequest.newBuilder().setKind(readsBytes ? MirrorPass.Kind.VERIFY_BYTES : MirrorPass.Kind.VERIFY);
        List<String> names = selection.names(mirrors);
        ask(mirrors, names, request);
        List<Outcome> outcomes = new ArrayList<>();
        for (String name : names) {
            MirrorPass pass = awaitAnswer(mirrors, name, request)
                    .orElseThrow(() -> ErrorCode.INVALID_STATE.failure("%s was promoted meanwhile", name))
                    .getAnswered();
            succeeded &= pass.getFindingCount() == 0;
            outcomes.add(outcome(name, pass));
        }
        show(selection.isAll(), outcomes);
    }

    private Outcome outcome(String name, MirrorPass pass) {
        List<String> lines = new ArrayList<>();
        lines.add("%sCompared %s, and found %s"
                .formatted(
                        selection.isAll() ? name + ": " : "",
                        Selection.isOfAllBuckets(name) ? "the names" : Problem.count(pass.getVersions(), "version"),
                        pass.getFindingCount() == 0
                                ? "no difference."
                                : Problem.count(pass.getFindingCount(), "difference") + ":"));
        lines.addAll(MirrorText.findings(pass));
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("bucket", name);
        fields.put("versions", pass.getVersions());
        fields.putAll(MirrorText.findingFields(pass));
        return new Outcome(MirrorText.printable(lines), fields);
    }
}
