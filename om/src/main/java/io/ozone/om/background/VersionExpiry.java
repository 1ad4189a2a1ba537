package io.ozone.om.background;

import io.ozone.kv.Snapshot;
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
import java.util.List;
import java.util.OptionalInt;

/**
 * Applies a bucket's lifecycle to versions: removes expired noncurrent versions, and delete markers without other
 * versions. Begins the transitions of the versions that stay.
 */
final class VersionExpiry {
    private static final int PAGE_ROWS = 10_000;

    private final Proposals proposals;
    private final String volume;
    private final String bucket;
    private final int batchSize;
    private final Transitions transitions;

    /** @param batchSize most rows that one command removes or has to check */
    VersionExpiry(Proposals proposals, String volume, String bucket, int batchSize, Transitions transitions) {
        this.transitions = transitions;
        this.proposals = proposals;
        this.volume = volume;
        this.bucket = bucket;
        this.batchSize = batchSize;
    }

    /** Returns the number of expired versions. */
    long expire(long nowMillis, LifecycleCursor cursor) throws InterruptedException {
        long expired = 0;
        for (String prefix : cursor.remaining(OmTables.VERSIONS, prefixes())) {
            VersionWalk walk =
                    new VersionWalk(Rows.keysOf(volume, bucket) + prefix, cursor.after(OmTables.VERSIONS, prefix));
            boolean more = true;
            while (more && proposals.isLeader()) {
                Batch batch;
                try (Snapshot rows = proposals.rows()) {
                    BucketConfiguration rules =
                            Lifecycles.of(rows, volume, bucket).orElse(BucketConfiguration.getDefaultInstance());
                    batch = new Batch(rules, nowMillis);
                    more = rules.hasLifecycle() && walk.page(rows, PAGE_ROWS, batch);
                }
                if (batch.due > 0) {
                    proposals.propose(
                            OmCommand.newBuilder()
                                    .setExpireVersions(batch.command)
                                    .build(),
                            LifecycleExpiry.OVERTAKEN);
                }
                transitions.propose();
                expired += batch.due;
                cursor.advance(OmTables.VERSIONS, more ? walk.beforeKey() : null);
            }
        }
        return expired;
    }

    private List<String> prefixes() {
        try (Snapshot rows = proposals.rows()) {
            return Lifecycles.of(rows, volume, bucket)
                    .map(found -> Lifecycles.prefixesOfVersions(found.getLifecycle()))
                    .orElse(List.of());
        }
    }

    /** The expired versions of one page. */
    private final class Batch implements VersionWalk.Visitor {
        final ExpireVersionsCommand.Builder command;
        int due;
        private final Lifecycle lifecycle;
        private final long nowMillis;
        /** Number of rows that {@code apply} has to read for the command. */
        private int weight;
        /** For the command's last key, the highest number of newer versions counted in {@link #weight}. */
        private int newerCounted;

        Batch(BucketConfiguration rules, long nowMillis) {
            this.lifecycle = rules.getLifecycle();
            this.nowMillis = nowMillis;
            command = ExpireVersionsCommand.newBuilder()
                    .setVolume(volume)
                    .setBucket(bucket)
                    .setLifecycleId(rules.getUpdateId());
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
}
