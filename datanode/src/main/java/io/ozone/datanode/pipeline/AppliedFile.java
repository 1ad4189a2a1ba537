package io.ozone.datanode.pipeline;

import io.ozone.common.error.ErrorCode;
import io.ozone.datanode.file.CheckedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A pipeline's snapshot: the last log entry whose effects on containers and rows are all on stable storage, and the
 * containers that the pipeline has written on this datanode. A text file in the pipeline's state directory, replaced
 * atomically; its last line is a checksum.
 *
 * @param dropped containers whose entries are skipped, because this datanode has deleted its replica or copied one
 * @param ends the end of the data that the rows of each open container named; rows that name less are lost or old
 * @param everywhere an entry up to {@code index} that every member has committed; -1 = none is known
 */
record AppliedFile(
        long term, long index, Set<Long> containers, Set<Long> dropped, Map<Long, Long> ends, long everywhere) {
    static final AppliedFile NONE = new AppliedFile(0, -1, Set.of(), Set.of(), Map.of(), -1);

    AppliedFile {
        containers = Set.copyOf(containers);
        dropped = Set.copyOf(dropped);
        ends = Map.copyOf(ends);
    }

    static Path pathIn(Path log) {
        return log.resolve("sm").resolve("applied");
    }

    /** @throws io.ozone.common.error.OzoneException CORRUPT */
    static AppliedFile read(Path file) {
        if (Files.notExists(file)) {
            return NONE;
        }
        String text = CheckedText.read(file);
        try {
            Map<String, String> values = new HashMap<>();
            text.lines().forEach(line -> {
                int colon = line.indexOf(':');
                values.put(line.substring(0, colon), line.substring(colon + 1).strip());
            });
            return new AppliedFile(
                    Long.parseLong(values.get("term")),
                    Long.parseLong(values.get("index")),
                    ids(values.get("containers")),
                    ids(values.getOrDefault("dropped", "")),
                    ends(values.getOrDefault("ends", "")),
                    Long.parseLong(values.getOrDefault("everywhere", "-1")));
        } catch (IllegalArgumentException
                | IllegalStateException
                | NullPointerException
                | IndexOutOfBoundsException e) {
            throw ErrorCode.CORRUPT.failure("%s can't be read: %s", file, e);
        }
    }

    void write(Path file) throws IOException {
        String text = "term: " + term + "\nindex: " + index + "\ncontainers: " + text(containers) + "\n"
                + (dropped.isEmpty() ? "" : "dropped: " + text(dropped) + "\n")
                + (ends.isEmpty() ? "" : "ends: " + text(ends) + "\n")
                + (everywhere == -1 ? "" : "everywhere: " + everywhere + "\n");
        CheckedText.write(file, text);
    }

    AppliedFile at(long newTerm, long newIndex, Map<Long, Long> newEnds) {
        return new AppliedFile(newTerm, newIndex, containers, dropped, newEnds, everywhere);
    }

    AppliedFile withEverywhere(long committed) {
        return new AppliedFile(term, index, containers, dropped, ends, committed);
    }

    AppliedFile with(long container) {
        Set<Long> more = new HashSet<>(containers);
        more.add(container);
        return new AppliedFile(term, index, more, dropped, ends, everywhere);
    }

    AppliedFile without(long container) {
        Set<Long> fewer = new HashSet<>(containers);
        fewer.remove(container);
        Set<Long> more = new HashSet<>(dropped);
        more.add(container);
        return new AppliedFile(term, index, fewer, more, ends, everywhere);
    }

    private static Set<Long> ids(String text) {
        return Stream.of(text.split(","))
                .filter(id -> !id.isEmpty())
                .map(Long::parseLong)
                .collect(Collectors.toSet());
    }

    private static String text(Set<Long> ids) {
        return new TreeSet<>(ids).stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static Map<Long, Long> ends(String text) {
        return Stream.of(text.split(","))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> Long.parseLong(pair[0]), pair -> Long.parseLong(pair[1])));
    }

    private static String text(Map<Long, Long> ends) {
        return new TreeMap<>(ends).entrySet().stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
