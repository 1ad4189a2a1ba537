package io.ozone.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * A part of a group's log without a gap, with the checkpoints in it, as the names of their files describe them. A gap
 * in the log, or a restore of the group, begins another history.
 *
 * @param id the time at which it began, in milliseconds
 * @param checkpoints the oldest first
 * @param segments in the order of their last entries
 */
public record History(long id, List<CheckpointName> checkpoints, List<SegmentName> segments) {
    private static final Pattern CHECKPOINT = Pattern.compile("\\w+/(\\d{1,18})/checkpoint-(\\d{1,18})-(\\d{1,18})");
    private static final Pattern SEGMENT = Pattern.compile("\\w+/(\\d{1,18})/log-(\\d{1,18})-(\\d{1,18})-(\\d{1,18})");

    /** @param millis no entry of the checkpoint is later */
    public record CheckpointName(Group group, long history, long index, long millis) {
        @Override
        public String toString() {
            return group.directory() + history + "/checkpoint-" + index + "-" + millis;
        }
    }

    /**
     * @param last is below {@code first} in a segment without entries
     * @param millis the log up to {@code last} has every command that was acknowledged before this time
     */
    public record SegmentName(Group group, long history, long first, long last, long millis) {
        @Override
        public String toString() {
            return group.directory() + history + "/log-" + first + "-" + last + "-" + millis;
        }
    }

    /** The oldest first. Other names are ignored. */
    static List<History> of(Group group, List<String> names) {
        Map<Long, History> histories = new TreeMap<>();
        LongFunction<History> history =
                id -> histories.computeIfAbsent(id, any -> new History(id, new ArrayList<>(), new ArrayList<>()));
        for (String name : names) {
            Matcher checkpoint = CHECKPOINT.matcher(name);
            Matcher segment = SEGMENT.matcher(name);
            if (checkpoint.matches()) {
                long id = number(checkpoint, 1);
                history.apply(id)
                        .checkpoints
                        .add(new CheckpointName(group, id, number(checkpoint, 2), number(checkpoint, 3)));
            } else if (segment.matches()) {
                long id = number(segment, 1);
                history.apply(id)
                        .segments
                        .add(new SegmentName(group, id, number(segment, 2), number(segment, 3), number(segment, 4)));
            }
        }
        for (History one : histories.values()) {
            one.checkpoints.sort(
                    Comparator.comparingLong(CheckpointName::index).thenComparingLong(CheckpointName::millis));
            one.segments.sort(Comparator.comparingLong(SegmentName::last).thenComparingLong(SegmentName::millis));
        }
        return List.copyOf(histories.values());
    }

    private static long number(Matcher name, int part) {
        return Long.parseLong(name.group(part));
    }

    /** The last entry of the log; -1 without segments. */
    long lastIndex() {
        return segments.stream().mapToLong(SegmentName::last).max().orElse(-1);
    }

    /** The time of the newest state. */
    public long endMillis() {
        return LongStream.concat(
                        checkpoints.stream().mapToLong(CheckpointName::millis),
                        segments.stream().mapToLong(SegmentName::millis))
                .max()
                .orElse(id);
    }
}
