package io.ozone.om.background;

import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.state.KeyLocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Lifecycles;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.ExpireVersionsCommand;
import io.ozone.wire.om.ExpiredVersion;
import io.ozone.wire.om.ExpiredVersions;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Lifecycle;
import io.ozone.wire.om.OmCommand;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/**
 * Applies a bucket's lifecycle to one page of versions: removes expired noncurrent versions, and delete markers without
 * other versions. Begins the transitions of the versions that stay.
 */
@NullMarked
final class VersionExpiry implements VersionWalk.Visitor {
    private final String volume;
    private final String bucket;
    private final Lifecycle lifecycle;
    private final long nowMillis;
    private final int batchSize;
    private final Transitions transitions;
    private final ExpireVersionsCommand.Builder command;
    private int due;
    /** Number of rows that {@code apply} has to read for the command. */
    private int weight;
    /** For the command's last key, the highest number of newer versions counted in {@link #weight}. */
    private int newerCounted;

    /** @param batchSize most rows that one command removes or has to check */
    VersionExpiry(
            String volume,
            String bucket,
            BucketConfiguration rules,
            long nowMillis,
            int batchSize,
            Transitions transitions) {
        this.volume = volume;
        this.bucket = bucket;
        this.lifecycle = rules.getLifecycle();
        this.nowMillis = nowMillis;
        this.batchSize = batchSize;
        this.transitions = transitions;
        command = ExpireVersionsCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setLifecycleId(rules.getUpdateId());
    }

    /** Removes the expired versions of the page, and returns their number. */
    int propose(Proposals proposals) throws InterruptedException {
        if (due > 0) {
            proposals.propose(OmCommand.newBuilder().setExpireVersions(command).build(), LifecycleExpiry.OVERTAKEN);
        }
        return due;
    }

    @Override
    public boolean noncurrent(VersionWalk.Position position, Key version, long sinceMillis, int newer) {
        OptionalInt needed = KeyLocks.isLocked(version, nowMillis)
                ? OptionalInt.empty()
                : Lifecycles.noncurrentEnd(lifecycle, position.key(), version, sinceMillis, newer, nowMillis);
        needed.ifPresent(count -> add(position, version, count));
        if (needed.isEmpty()
                && transitions.concern(version)
                && Lifecycles.isNoncurrentTransitionDue(
                        lifecycle, position.key(), version, sinceMillis, newer, nowMillis)) {
            String row = Rows.version(Rows.key(volume, bucket, position.key()), version.getVersion());
            transitions.add(volume, bucket, command.getLifecycleId(), KeyRows.of(OmTables.VERSIONS, row), version);
        }
        return needed.isEmpty();
    }

    @Override
    public void loneMarker(VersionWalk.Position position, Key marker) {
        if (Lifecycles.endsLoneMarker(lifecycle, position.key(), marker, nowMillis)) {
            add(position, marker, 0);
        }
    }

    private void add(VersionWalk.Position position, Key version, int newer) {
        ExpiredVersions.Builder key = key(position);
        key.addVersions(ExpiredVersion.newBuilder()
                .setVersion(version.getVersion())
                .setUpdateId(version.getUpdateId())
                .setNewerNoncurrent(newer));
        due++;
        weight++;
        if (newer > newerCounted) {
            newerCounted = newer;
            weight += newer;
        }
    }

    private ExpiredVersions.Builder key(VersionWalk.Position position) {
        int last = command.getKeysCount() - 1;
        if (last >= 0 && command.getKeys(last).getKey().equals(position.key())) {
            return command.getKeysBuilder(last);
        }
        newerCounted = 0;
        return command.addKeysBuilder()
                .setKey(position.key())
                .setNewest(position.newest())
                .setNewestUpdateId(position.newestId());
    }

    @Override
    public boolean isEnough() {
        return weight >= batchSize;
    }
}
