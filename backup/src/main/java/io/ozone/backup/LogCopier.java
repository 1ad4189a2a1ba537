package io.ozone.backup;

import io.ozone.backup.History.SegmentName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.backup.Segment;
import io.ozone.wire.raft.CommittedEntry;
import io.ozone.wire.raft.Updates;
import io.ozone.wire.raft.UpdatesRequest;
import io.ozone.wire.scm.RestoreStatusRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the log of one group into segments. Its position advances only when a segment is stored. */
final class LogCopier {
    private static final Logger LOG = LoggerFactory.getLogger(LogCopier.class);
    /** An idle group gets an empty segment this often, so that the backup shows how current it is. */
    private static final long IDLE_MILLIS = Duration.ofMinutes(10).toMillis();

    /**
     * @param history 0 = there is none yet
     * @param next the request for the entries after the stored ones
     * @param millis the stored log has every command that was acknowledged before this time
     */
    record Position(long history, UpdatesRequest next, long millis) {}

    private final Group group;
    private final ClusterCalls cluster;
    private final Archive archive;
    private final Hold hold;
    private final Clock clock;
    private volatile Position position;
    private volatile long caughtUpMillis;
    private long storedMillis;

    LogCopier(Group group, ClusterCalls cluster, Archive archive, Hold hold, Clock clock, List<History> histories) {
        this.group = group;
        this.cluster = cluster;
        this.archive = archive;
        this.hold = hold;
        this.clock = clock;
        Optional<History> last = histories.stream().reduce((older, newer) -> newer);
        UpdatesRequest none =
                UpdatesRequest.newBuilder().setAfterIndex(-1).setSkipGap(true).build();
        position = new Position(
                last.map(History::id).orElse(0L),
                last.flatMap(archive::findLastSegment)
                        .map(found -> found.getValue().getNext())
                        .orElse(none),
                0);
    }

    Position position() {
        return position;
    }

    /** When the last complete copy began, by this host's clock; 0 = never. */
    long caughtUpMillis() {
        return caughtUpMillis;
    }

    /** Returns when the backup has every entry that the group had applied at the call. */
    synchronized Position copy() {
        long beganMillis = clock.millis();
        Position reached = copyEntries();
        caughtUpMillis = beganMillis;
        return reached;
    }

    private Position copyEntries() {
        Segment.Builder segment = Segment.newBuilder().setNext(position.next).setAskedMillis(clock.millis());
        long goal = -1;
        int bytes = 0;
        while (true) {
            UpdatesRequest request = segment.getNext();
            Updates updates = cluster.feed(group, stub -> stub.dBUpdates(request));
            if (!updates.getClusterId().equals(hold.info().getClusterId())) {
                throw ErrorCode.WRONG_CLUSTER.failure(
                        "%s is of cluster %s, but the backup of %s",
                        group, updates.getClusterId(), hold.info().getClusterId());
            }
            if (updates.getGap()) {
                if (segment.getEntriesCount() > 0) {
                    store(segment, lastMillis(segment));
                }
                beginHistory(updates);
                return position;
            }
            goal = goal < 0 ? updates.getAppliedIndex() : goal;
            if (updates.getEntriesCount() > 0) {
                segment.addAllEntries(updates.getEntriesList()).setNext(updates.getNext());
                bytes += updates.getSerializedSize();
            }
            long reached = segment.getNext().getAfterIndex();
            if (reached >= goal || bytes >= Archive.PIECE_BYTES) {
                store(
                        segment,
                        Math.max(
                                lastMillis(segment),
                                reached >= updates.getAppliedIndex() ? updates.getTimeMillis() : 0));
                bytes = 0;
            }
            if (reached >= goal) {
                return position;
            }
        }
    }

    private long lastMillis(Segment.Builder segment) {
        return segment.getEntriesList().stream()
                .mapToLong(CommittedEntry::getTimeMillis)
                .reduce(position.millis, Math::max);
    }

    private void beginHistory(Updates gap) {
        if (!gap.hasNext()) {
            throw ClusterVersion.tooOld(group + " runs an earlier release");
        }
        hold.requireCurrent();
        if (group == Group.SCM) {
            requireCurrentScm(gap.getNext());
        }

        if (position.history > 0) {
            LOG.warn(
                    "The log of {} does not continue the backup. The times from its end to the next checkpoint can't be restored",
                    group);
        }
        write(
                Math.max(position.history + 1, gap.getTimeMillis()),
                Segment.newBuilder().setNext(gap.getNext()),
                gap.getTimeMillis());
    }

    /** A restore of SCM takes the newest history, so a wrong one must not become that. */
    private void requireCurrentScm(UpdatesRequest next) {
        if (cluster.scm(stub -> stub.getRestoreStatus(RestoreStatusRequest.getDefaultInstance()))
                        .getRestoredMillis()
                > 0) {
            throw ErrorCode.READ_ONLY.failure(
                    "The backup waits until the restore is confirmed: 'ozone admin restore confirm'");
        }
        // A restore raises the term.
        if (!next.getGroupId().equals(position.next.getGroupId())
                && next.getAfterTerm() < position.next.getAfterTerm()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "These SCMs are older than those in the backup, which a restore has created. Stop the former SCMs");
        }
    }

    private void store(Segment.Builder segment, long millis) {
        if (segment.getEntriesCount() > 0 || millis - storedMillis >= IDLE_MILLIS) {
            write(position.history, segment, millis);
            segment.clearEntries();
        } else {
            position = new Position(position.history, position.next, millis);
        }
    }

    private void write(long history, Segment.Builder segment, long millis) {
        long last = segment.getNext().getAfterIndex();
        archive.write(
                new SegmentName(group, history, last + 1 - segment.getEntriesCount(), last, millis),
                segment.setInfo(hold.info())
                        .setReceivedMillis(clock.millis())
                        .build()
                        .toByteString());
        position = new Position(history, segment.getNext(), millis);
        storedMillis = millis;
    }
}
