package io.ozone.backup;

import io.ozone.backup.History.CheckpointName;
import io.ozone.backup.History.SegmentName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads every file that a restore could need. It needs no cluster. */
public final class Verification {
    private final Archive archive;
    private final Steps steps;
    /** By the file that each concerns. */
    private final Map<String, String> problems = new LinkedHashMap<>();

    private final Set<String> read = new HashSet<>();
    private long bytes;

    public record Result(long files, long bytes, List<String> problems) {}

    private Verification(Archive archive, Steps steps) {
        this.archive = archive;
        this.steps = steps;
    }

    public static Result of(Archive archive, Steps steps) {
        List<String> others = Archive.otherGroups(archive.info(archive.histories(Group.OM)));
        Verification root = new Verification(archive, steps);
        Stream.of(Group.values()).forEach(root::verify);
        long files = root.read.size();
        long bytes = root.bytes;
        List<String> problems = new ArrayList<>(root.problems.values());
        for (String name : others) {
            Verification other = new Verification(archive.ofGroup(name), steps);
            other.verify(Group.OM);
            files += other.read.size();
            bytes += other.bytes;
            other.problems.values().forEach(problem -> problems.add("In OM group " + name + ": " + problem));
        }
        return new Result(files, bytes, problems);
    }

    private void verify(Group group) {
        Archive.Listing listing = archive.list(group);
        long total = read.size()
                + listing.pieces().size()
                + listing.histories().stream()
                        .mapToLong(
                                one -> one.checkpoints().size() + one.segments().size())
                        .sum();
        Map<String, Object> owners = new HashMap<>();
        for (History history : listing.histories()) {
            for (CheckpointName name : history.checkpoints()) {
                List<String> files = new ArrayList<>(List.of(name.toString()));
                Archive.unlessDamaged(() -> archive.read(name))
                        .ifPresent(manifest ->
                                manifest.getFilesList().forEach(file -> files.addAll(file.getPiecesList())));
                for (String file : files) {
                    owners.put(file, name);
                    verify(group, file, total);
                }
            }
            long reached = history.checkpoints().stream()
                    .mapToLong(CheckpointName::index)
                    .min()
                    .orElse(Long.MAX_VALUE);
            for (SegmentName name : history.segments()) {
                if (name.last() > reached) {
                    owners.put(name.toString(), name);
                    if (name.first() > reached + 1
                            && history.segments().stream().noneMatch(covers(reached + 1))) {
                        problems.put(name.toString(), "The log before " + name + " is missing");
                    }
                    verify(group, name.toString(), total);
                    reached = name.last();
                }
            }
        }
        if (listing.histories().stream()
                .allMatch(history -> history.checkpoints().isEmpty())) {
            problems.put(group.name(), "The backup has no complete checkpoint of " + group);
        }
        forgetExpired(group, owners);
    }

    private static Predicate<SegmentName> covers(long index) {
        return segment -> segment.first() <= index && index <= segment.last();
    }

    private void verify(Group group, String file, long total) {
        if (!read.add(file)) {
            return;
        }
        try {
            bytes += archive.readFile(file).size();
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.CORRUPT) {
                throw e;
            }
            problems.put(file, String.valueOf(e.getMessage()));
        }
        steps.progress("Verifying " + group, read.size(), total);
    }

    /**
     * A running backup deletes expired files meanwhile.
     *
     * @param owners the newest checkpoint or the segment that needs each file
     */
    private void forgetExpired(Group group, Map<String, Object> owners) {
        if (!problems.isEmpty()) {
            Set<Object> left = new HashSet<>();
            for (History history : archive.histories(group)) {
                left.addAll(history.checkpoints());
                left.addAll(history.segments());
            }
            problems.keySet().removeIf(file -> owners.containsKey(file) && !left.contains(owners.get(file)));
        }
    }
}
