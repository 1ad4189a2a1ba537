package io.ozone.om.security;

import io.ozone.access.Principal;
import io.ozone.access.Rights;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.time.Clock;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.query.GetPrincipal;
import io.ozone.om.state.Namespace;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.security.IamGrant;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The policies of callers and buckets, as they were a moment ago. Reading them takes about ten rows, which would slow
 * every lookup. The leader forgets them before it answers a command that may have changed them.
 */
@NullMarked
public final class RecentRules {
    private static final Set<CommandCase> CHANGING = EnumSet.of(
            CommandCase.CHANGE_IDENTITIES,
            CommandCase.SET_S3_SECRET,
            CommandCase.REVOKE_S3_SECRET,
            CommandCase.SET_VOLUME_PROPERTY,
            CommandCase.CREATE_BUCKET,
            CommandCase.CREATE_MIRROR,
            CommandCase.COPY_SETTINGS,
            CommandCase.SET_BUCKET_PROPERTY,
            CommandCase.DELETE_BUCKET,
            CommandCase.PUT_BUCKET_CONFIGURATION,
            CommandCase.DELETE_BUCKET_CONFIGURATION,
            CommandCase.UNIFY);

    /** All facts are dropped together, so the calls of one period limit their number. */
    private record Period(long sinceNanos, Map<Object, Object> facts) {}

    private record SignIn(String user, IamGrant grant) {}

    private record BucketView(long id, boolean unified, String s3Volume) {}

    private final Supplier<Snapshot> snapshots;
    private final long keepNanos;
    private volatile Period period = newPeriod();

    RecentRules(Supplier<Snapshot> snapshots, Duration keepTime) {
        this.snapshots = snapshots;
        this.keepNanos = keepTime.toNanos();
    }

    /** Call it when the command was applied, or may have been. */
    public void after(OmCommand command) {
        if (CHANGING.contains(command.getCommandCase())) {
            period = newPeriod();
        }
    }

    Rights ofUser(String name) {
        return find(name, Rights.class, rows -> Rights.of(GetPrincipal.of(rows, IdentityNames.user(name))));
    }

    /** @throws Refusal PERMISSION_DENIED when the sign-in has ended */
    Principal signedIn(String user, IamGrant grant) {
        return find(
                new SignIn(user, grant),
                Principal.class,
                rows -> IamGrants.requireValid(rows, user, grant, Clock.SYSTEM.millis()));
    }

    BucketFacts of(Bucket bucket, String s3Volume) {
        return find(new BucketView(bucket.getObjectId(), bucket.getUnified(), s3Volume), BucketFacts.class, rows -> {
            if (Namespace.bucket(rows, bucket.getVolume(), bucket.getName()).getObjectId() != bucket.getObjectId()) {
                throw ErrorCode.BUSY.failure("Bucket %s was just replaced", bucket.getName());
            }
            return BucketFacts.of(rows, bucket, s3Volume, bucket.getUnified());
        });
    }

    /** The period is chosen before the rows are read, so what was read before a change stays in an earlier period. */
    private <T> T find(Object key, Class<T> type, Function<Reader, T> load) {
        Period current = period;
        if (Clock.SYSTEM.nanos() - current.sinceNanos >= keepNanos) {
            current = newPeriod();
            period = current;
        }
        Object known = current.facts.get(key);
        if (known == null) {
            try (Snapshot rows = snapshots.get()) {
                known = load.apply(rows);
            }
            current.facts.put(key, known);
        }
        return type.cast(known);
    }

    private static Period newPeriod() {
        return new Period(Clock.SYSTEM.nanos(), new ConcurrentHashMap<>());
    }
}
