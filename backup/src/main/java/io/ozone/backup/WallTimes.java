package io.ozone.backup;

import io.ozone.backup.History.SegmentName;
import io.ozone.wire.backup.Segment;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Relates positions in a history to the time of day. After a group's clock was ahead, its stamps stand still in the
 * future, and only the clock of the backup's host tells when an entry was written.
 */
@NullMarked
record WallTimes(Archive archive, History history) {
    /**
     * The last entry that was written before the time although its stamp is later; -1 = none is known. The host's clock
     * may be the wrong one, so it is believed only where two segments show that the stamps stood still.
     */
    long lastIndexBefore(long millis) {
        List<SegmentName> names = history.segments();
        // From the end, because the host may have shared the wrong clock when the standstill began.
        for (int i = names.size() - 1; i >= 0; i--) {
            SegmentName name = names.get(i);
            boolean stoodStill = (i > 0 && names.get(i - 1).millis() == name.millis())
                    || (i + 1 < names.size() && names.get(i + 1).millis() == name.millis());
            if (stoodStill
                    && name.millis() > millis
                    && readTimed(name)
                            .filter(segment -> segment.getReceivedMillis() <= millis)
                            .isPresent()) {
                return name.last();
            }
        }
        return -1;
    }

    /**
     * The log up to the index has every command that was acknowledged before the result. The stamp of the next entry
     * proves nothing, since it may be the first one that is ahead.
     *
     * @param stampMillis the latest stamp up to the index
     */
    long completeMillis(long index, long stampMillis) {
        long byStamps = history.segments().stream()
                .filter(name -> name.last() <= index)
                .mapToLong(SegmentName::millis)
                .reduce(stampMillis, Math::max);
        return history.segments().stream()
                .filter(name -> Math.min(name.first(), name.last()) <= index)
                .reduce((earlier, later) -> later)
                .flatMap(name -> readTimed(name).filter(segment -> segment.getReceivedMillis() < name.millis()))
                .map(segment -> Math.min(byStamps, segment.getAskedMillis()))
                .orElse(byStamps);
    }

    private Optional<Segment> readTimed(SegmentName name) {
        return Archive.unlessDamaged(() -> archive.read(name)).filter(segment -> segment.getAskedMillis() > 0);
    }
}
