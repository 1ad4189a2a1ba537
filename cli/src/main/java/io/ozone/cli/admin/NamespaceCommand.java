package io.ozone.cli.admin;

import io.grpc.StatusRuntimeException;
import io.ozone.cli.Action;
import io.ozone.cli.CliSettings;
import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.Units;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.wire.recon.ApiRequest;
import io.ozone.wire.recon.ReconGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands that ask Recon about a path. */
abstract class NamespaceCommand extends Action {
    private static final Duration OLD = Duration.ofMinutes(1);

    @Parameters(
            arity = "0..1",
            paramLabel = "PATH",
            description = "A path such as /vol1/bucket1/dir, or its ofs:// URI (default: /).")
    private String path = "/";

    final JsonNode ask(String question, Map<String, String> more) {
        Map<String, String> parameters = new HashMap<>(more);
        parameters.put("path", path.replaceFirst("^(ofs|o3)://[^/]*", ""));
        try (Channels channels = new Channels(ClientCredentials.of(settings()))) {
            JsonNode answer = get(channels, "/namespace/" + question, parameters);
            noteAge(get(channels, "/task/status", Map.of()).get(0));
            return switch (answer.get("status").asString()) {
                case "OK" -> answer;
                case "PATH_NOT_FOUND" -> throw ErrorCode.KEY_NOT_FOUND.failure("Recon knows no path '%s'", path);
                default -> throw ErrorCode.INVALID_ARGUMENT.failure("'%s' has no %s; name its bucket", path, question);
            };
        }
    }

    private void noteAge(JsonNode status) {
        long asOf = status.get("lastUpdatedTimestamp").asLong();
        if (status.get("now").asLong() - asOf > OLD.toMillis()) {
            note(
                    "Recon is behind: this is as of %s. %s",
                    Instant.ofEpochMilli(asOf), status.get("obstacle").asString());
        }
    }

    private JsonNode get(Channels channels, String route, Map<String, String> parameters) {
        String address = Units.format(settings().get(ReconEndpoint.ADDRESS));
        try {
            return JsonMapper.shared()
                    .readTree(ReconGrpc.newBlockingStub(channels.to(address))
                            .withDeadlineAfter(settings().get(CliSettings.REQUEST_TIMEOUT))
                            .get(ApiRequest.newBuilder()
                                    .setPath(route)
                                    .putAllParameters(parameters)
                                    .build())
                            .getJson());
        } catch (StatusRuntimeException e) {
            OzoneException failure = Rpc.fromStatus(e, "Recon " + address);
            throw switch (failure.code()) {
                case UNREACHABLE ->
                    failure.code()
                            .failure(
                                    "%s. Start it with 'ozone --daemon start recon' or 'ozone local --recon', or set %s",
                                    failure.getMessage(), ReconEndpoint.ADDRESS.name());
                case PERMISSION_DENIED ->
                    failure.code()
                            .failure(
                                    "%s. Run the command as the user of an OM or SCM, on its host",
                                    failure.getMessage());
                default -> failure;
            };
        }
    }

    /** Null for a figure that the path does not have. */
    private static Size size(JsonNode answer, String field) {
        long bytes = answer.get(field).asLong();
        return bytes < 0 ? null : new Size(bytes);
    }

    @Command(
            description = "Count the directories and keys below a path. Each version of a key counts as one key.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin namespace summary /vol1")
    static final class Summary extends NamespaceCommand {
        @Override
        protected void run() {
            JsonNode answer = ask("summary", Map.of());
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", answer.get("path").asString());
            fields.put("type", answer.get("type").asString());
            JsonNode counts = answer.get("countStats");
            fields.put("volumes", counts.get("numVolume").asLong());
            fields.put("buckets", counts.get("numBucket").asLong());
            fields.put("directories", counts.get("numDir").asLong());
            fields.put("keys", counts.get("numKey").asLong());
            fields.values().removeIf(value -> value.equals(-1L));
            output().record(fields);
        }
    }

    @Command(
            description = "Show the size of a path, followed by its largest entries.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin namespace du /vol1/bucket1 --file -l 10")
    static final class DiskUsage extends NamespaceCommand {
        @Option(
                names = {"-f", "--file"},
                description = "List keys as well as directories.")
        private boolean files;

        @Option(
                names = {"-l", "--length"},
                paramLabel = "N",
                description = "List at most this many entries (default: 100).")
        private int limit = 100;

        @Override
        protected void run() {
            JsonNode answer = ask("usage", Map.of("files", Boolean.toString(files), "limit", Integer.toString(limit)));
            JsonNode entries = answer.get("subPaths");
            try (Output.Rows rows = output().rows("size", "sizeWithReplica", "keys", "path")) {
                Stream.concat(Stream.of(answer), entries.valueStream())
                        .forEach(entry -> rows.add(
                                size(entry, "size"),
                                size(entry, "sizeWithReplica"),
                                entry.get("keys").asLong(),
                                entry.get("path").asString()));
            }
            long compared = answer.get("subPathCount").asLong();
            if (answer.get("truncated").asBoolean()) {
                note("These are the largest of the first %d entries by name. The first row counts all.", compared);
            } else if (compared > entries.size()) {
                note("These are the largest of %d entries; --length shows more.", compared);
            }
        }
    }

    @Command(
            description = "Show the space quota of a volume or bucket, and the space in use, counting all replicas.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin namespace quota /vol1/bucket1")
    static final class Quota extends NamespaceCommand {
        @Override
        protected void run() {
            JsonNode answer = ask("quota", Map.of());
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("allowed", size(answer, "allowed"));
            fields.put("used", size(answer, "used"));
            output().record(fields);
        }
    }

    @Command(
            description = "Count the keys below a path by size.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin namespace dist /vol1/bucket1")
    static final class Distribution extends NamespaceCommand {
        @Override
        protected void run() {
            JsonNode classes = ask("dist", Map.of()).get("dist");
            try (Output.Rows rows = output().rows("from", "under", "keys")) {
                for (int i = 0; i < classes.size(); i++) {
                    if (classes.get(i).asLong() > 0) {
                        rows.add(
                                new Size(i == 0 ? 0 : 512L << i),
                                new Size(1024L << i),
                                classes.get(i).asLong());
                    }
                }
            }
        }
    }
}
