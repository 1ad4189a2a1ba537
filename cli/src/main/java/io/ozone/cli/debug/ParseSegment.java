package io.ozone.cli.debug;

import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.cli.Action;
import io.ozone.cli.Output;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = {
            "Print and verify the entries in a segment file of a Raft log.",
            "",
            "If an entry is damaged or incomplete, the command prints the preceding entries and the position of"
                    + " the bad entry. The exit code is then not 0. The last segment of a running daemon may end with an"
                    + " entry that is still being written."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone debug ratis parse --role om -s ozone-data/om/ratis/GROUP/current/log_inprogress_0",
            "  ozone debug ratis parse --role scm -s ozone-data/scm/ratis/GROUP/current/log_0-123 --json"
        })
final class ParseSegment extends Action {
    @Option(
            names = {"-s", "--segment", "--segmentPath", "--segment-path"},
            paramLabel = "FILE",
            required = true,
            description = "The segment file, such as log_0-123 or log_inprogress_124.")
    private Path file;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            defaultValue = "GENERIC",
            description =
                    "The daemon that wrote the log: om, scm or datanode. With generic, the command shows only the size"
                            + " of each command (default: generic).")
    private CommandForm.Role role;

    @Override
    protected void run() throws IOException {
        RaftSegment segment = RaftSegment.open(file);
        if (wantsJson()) {
            printJson(segment);
        } else {
            printText(segment);
        }
        note("Entries: %d, all whole.", segment.read());
    }

    private void printText(RaftSegment segment) throws IOException {
        try (Output.Rows rows = output().rows("term", "index", "type", "size", "time", "offset", "name")) {
            for (Optional<RaftEntry> next = segment.next(); next.isPresent(); next = segment.next()) {
                RaftEntry entry = next.get();
                CommandForm command = command(entry);
                rows.add(
                        entry.term(),
                        entry.index(),
                        entry.type(),
                        entry.size(),
                        command == null ? null : command.time(),
                        entry.offset(),
                        summary(entry, command));
            }
        }
    }

    private void printJson(RaftSegment segment) throws IOException {
        Output json = Output.json(terminal().out(), true);
        try (Output.Rows rows =
                json.rows("term", "index", "type", "name", "size", "time", "offset", "client", "call", "content")) {
            for (Optional<RaftEntry> next = segment.next(); next.isPresent(); next = segment.next()) {
                RaftEntry entry = next.get();
                CommandForm command = command(entry);
                rows.add(
                        entry.term(),
                        entry.index(),
                        entry.type(),
                        command == null ? null : command.name(),
                        entry.size(),
                        command == null ? null : command.time(),
                        entry.offset(),
                        command == null ? null : entry.client(),
                        command == null ? null : entry.call(),
                        command == null ? content(entry) : command.content());
            }
        }
    }

    /** The entry's command; null for entries of other types. */
    private CommandForm command(RaftEntry entry) {
        return entry.type() == RaftEntry.Type.COMMAND ? CommandForm.of(role, entry.command()) : null;
    }

    private static String summary(RaftEntry entry, CommandForm command) throws InvalidProtocolBufferException {
        return switch (entry.type()) {
            case COMMAND -> command.name();
            case CONFIGURATION ->
                entry.peers().entrySet().stream()
                        .map(peer -> peer.getKey() + "=" + peer.getValue())
                        .collect(Collectors.joining(" "));
            case METADATA -> "committed " + entry.commitIndex();
            case OTHER -> null;
        };
    }

    private static Map<String, Object> content(RaftEntry entry) throws InvalidProtocolBufferException {
        Map<String, Object> content = new LinkedHashMap<>();
        if (entry.type() == RaftEntry.Type.CONFIGURATION) {
            content.put("peers", entry.peers());
            content.put("old_peers", entry.oldPeers());
        } else if (entry.type() == RaftEntry.Type.METADATA) {
            content.put("commit_index", entry.commitIndex());
        }
        return content;
    }
}
