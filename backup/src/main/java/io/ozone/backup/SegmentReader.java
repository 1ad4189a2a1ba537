package io.ozone.backup;

import io.ozone.backup.History.SegmentName;
import io.ozone.wire.backup.Segment;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Reads a log's segments several at a time, for a caller that needs them in order. */
final class SegmentReader {
    private final Archive archive;
    private final List<SegmentName> names;
    private final Map<SegmentName, Optional<Segment>> ahead = new ConcurrentHashMap<>();

    SegmentReader(Archive archive, List<SegmentName> names) {
        this.archive = archive;
        this.names = names;
    }

    /** Empty when the segment at this position of the list is damaged or missing. */
    Optional<Segment> read(int position) {
        if (!ahead.containsKey(names.get(position))) {
            ahead.clear();
            Parallel.forEach(
                    names.subList(position, Math.min(names.size(), position + Parallel.THREADS)),
                    name -> ahead.put(name, Archive.unlessDamaged(() -> archive.read(name))));
        }
        return Objects.requireNonNull(ahead.get(names.get(position)));
    }
}
