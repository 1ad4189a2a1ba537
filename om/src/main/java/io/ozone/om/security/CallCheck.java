package io.ozone.om.security;

import com.google.common.base.Suppliers;
import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.security.CallRule.Who;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.LookupPending;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.Caller;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.ListChangesQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks one call. Administrators pass, and so do gateways, apart from the modes of unified buckets. Access keys, and
 * all callers in a unified bucket, need the {@link CallActions}. Other callers need the rights of the table
 * {@link Rules}. Modes then restrict every native call.
 *
 * <p>Each check may throw {@link LookupPending}. One thread at a time uses an instance.
 */
@NullMarked
public final class CallCheck {
    private final Actor actor;
    private final Caller caller;
    private final RecentRules recent;
    private final DirectoryWalks walks;
    private final Visibility visible = new Visibility();
    private long judgedBucket;
    private boolean byObject;
    private boolean needsWalk;
    private boolean onlyNew;
    private boolean onlyOwn;

    CallCheck(Actor actor, Caller caller, RecentRules recent, DirectoryWalks walks) {
        this.walks = walks;
        this.actor = actor;
        this.caller = caller;
        this.recent = recent;
        if (hasAccessKey()) {
            visible.narrowToS3();
        }
    }

    Actor actor() {
        return actor;
    }

    /** Whether policies have judged the call, so that it must be checked again under the locks of its names. */
    public boolean restsOnPolicies() {
        return judgedBucket != 0;
    }

    public boolean restsOnObject() {
        return byObject;
    }

    /** Whether that second check reads a whole directory. */
    public boolean isLong() {
        return needsWalk;
    }

    /**
     * @param rows as they are stored
     * @param underLocks whether no other command can change the names of this one meanwhile
     * @return the command with what the leader adds, such as a condition when the caller may only create its key
     * @throws Refusal PERMISSION_DENIED, or what the command names does not exist
     */
    public OmCommand permit(Reader rows, OmCommand command, boolean underLocks) {
        Message call = Authorizer.inside(command);
        onlyNew = false;
        onlyOwn = false;
        if (!actor.isAdministrator()) {
            check(rows, Authorizer.rule(command), call, call, underLocks);
            if (actor.isNative() && actor.options().hasAcls()) {
                GatewayFields.refuse(rows, call);
                KeptAcls.requireInForce(rows, command);
                OwnerChanges.refuseWithQuota(rows, command);
            }
        }
        OmCommand permitted = new LinkCheck(actor.options(), rows).admit(actor, command);
        if (restsOnPolicies() && command.getBucketId() == 0) {
            permitted = permitted.toBuilder().setBucketId(judgedBucket).build();
        }
        if (onlyOwn) {
            return permitted.toBuilder()
                    .setSetAttributes(command.getSetAttributes().toBuilder().setOnlyOwn(true))
                    .build();
        }
        return onlyNew ? OnlyNew.of(permitted) : permitted;
    }

    /**
     * @param asked as it was sent
     * @param named with the bucket that a link stands for, and the original of a name in a snapshot
     */
    public void permit(Reader rows, OmQuery asked, OmQuery named) {
        if (!actor.isAdministrator()) {
            check(rows, Authorizer.rule(named), Authorizer.inside(asked), Authorizer.inside(named), true);
        }
    }

    /** Whether the key or the role of the caller has ended. */
    public boolean hasEnded() {
        try {
            if (hasAccessKey()) {
                actor.principal();
            }
            return false;
        } catch (Refusal ended) {
            return true;
        }
    }

    public OmReply show(OmReply reply) {
        return visible.show(reply);
    }

    public OmAnswer show(OmAnswer answer) {
        return visible.show(answer);
    }

    private boolean hasAccessKey() {
        return !actor.isNative() && !caller.getGateway();
    }

    private void check(Reader rows, CallRule rule, Message asked, Message call, boolean mayWalk) {
        if (actor.options().hasAcls() && !(caller.getGateway() && caller.getOwn())) {
            SiteSnapshots.refuse(rows, call);
        }
        if (caller.getGateway()) {
            if (actor.options().hasAcls() && !caller.getOwn() && rule.who() == Who.HOLDERS) {
                requireModesForS3(rows, rule, call);
            }
            return;
        }
        if (hasAccessKey()) {
            // This fails when the key or the role has ended.
            actor.principal();
        }
        Bucket bucket = rule.who() == Who.HOLDERS ? findBucket(rows, call) : null;
        if (bucket != null && (hasAccessKey() || (bucket.getUnified() && !readsAsAdministrator(call)))) {
            checkActions(rows, bucket, rule, asked, call, mayWalk);
        } else if (hasAccessKey()) {
            new KeyCalls(actor).require(rows, rule, call);
        } else if (actor.options().hasAcls() && rule.who() == Who.HOLDERS) {
            Decision decision = new Decision(actor, rows, call);
            for (Demand demand : rule.demands()) {
                decision.require(demand);
                decision.requireModes(demand);
            }
            onlyNew = decision.allowsOnlyNew();
            onlyOwn = decision.allowsOnlyOwn();
        } else if (actor.options().hasAcls()) {
            rule.requireRole(actor, rows, call);
        }
    }

    private boolean readsAsAdministrator(Message call) {
        return call.getDescriptorForType().getName().endsWith("Query") && actor.isReadOnlyAdministrator();
    }

    private void checkActions(Reader rows, Bucket bucket, CallRule rule, Message asked, Message call, boolean mayWalk) {
        BucketFacts facts = recent.of(bucket, actor.s3Volume());
        if (hasAccessKey() && facts.s3Names().isEmpty()) {
            throw KeyCalls.outsideS3(actor, bucket.getVolume(), bucket.getName());
        }
        Supplier<NativeResult> wholeCall = actor.isNative()
                ? Suppliers.memoize(() -> NativeResult.of(actor, rows, call, facts.rules(), rule.demands()))
                : () -> NativeResult.NO_GRANT;
        ActionCheck check = new ActionCheck(actor, rows, bucket, facts, wholeCall);
        if (!wholeCall.get().allows()) {
            visible.narrowToS3();
        }
        if (wholeCall.get().allows()
                && check.hasNoPolicies()
                && !wholeCall.get().allowsOnlyNew()) {
            onlyOwn = wholeCall.get().allowsOnlyOwn();
        } else {
            CallPermit permit = new CallPermit(actor, bucket, check, wholeCall);
            PathActions paths = new PathActions(rows, bucket, permit, visible, mayWalk ? walks.of(actor.name()) : null);
            CallActions actions = new CallActions(actor, rows, bucket, facts, permit, paths, visible);
            actions.require(call);
            if (isInSnapshot(asked, call)) {
                actions.refuseLongName(asked, call);
            }

            judgedBucket = bucket.getObjectId();
            byObject = permit.restsOnObject();
            needsWalk = paths.needsWalk();
            onlyNew = permit.allowsOnlyNew();
            onlyOwn = permit.allowsOnlyOwn();
        }
        if (bucket.getAttributes().getEnforced() && actor.options().hasAcls()) {
            Decision modes = new Decision(actor, rows, call, facts.rules());
            rule.demands().forEach(modes::requireModes);
            onlyOwn |= modes.allowsOnlyOwn();
        }
    }

    private static boolean isInSnapshot(Message asked, Message original) {
        return asked.getClass() == original.getClass()
                && Stream.of("key", "path", "prefix")
                        .filter(field -> asked.getDescriptorForType().findFieldByName(field) != null)
                        .anyMatch(field -> !Demand.field(asked, field).equals(Demand.field(original, field)));
    }

    /** A gateway has applied all other rules. */
    private void requireModesForS3(Reader rows, CallRule rule, Message call) {
        Bucket bucket = findBucket(rows, call);
        if (bucket == null || !bucket.getUnified() || !bucket.getAttributes().getEnforced()) {
            return;
        }
        Decision modes = new Decision(actor, rows, call);
        rule.demands().forEach(modes::requireModes);
        if (call instanceof ListChangesQuery && !modes.isSuperuser(bucket)) {
            throw new Refusal(ErrorCode.PERMISSION_DENIED, "Only the bucket's owner may see past its modes");
        }
    }

    /** The bucket whose rules count; null = the call is about a volume, about a link itself, or about no bucket. */
    private static @Nullable Bucket findBucket(Reader rows, Message call) {
        if (call instanceof CreateBucketCommand || call.getDescriptorForType().findFieldByName("bucket") == null) {
            return null;
        }
        Message named = call instanceof InfoBucketQuery ? followIfPossible(rows, call) : call;
        return rows.get(OmTables.BUCKETS, Rows.bucket(Demand.text(named, "volume"), Demand.text(named, "bucket")))
                .filter(bucket -> !bucket.hasSource())
                .orElse(null);
    }

    /** Whoever deletes a link in a loop must be able to look at it. */
    private static Message followIfPossible(Reader rows, Message call) {
        try {
            return BucketLinks.follow(rows, call);
        } catch (Refusal loop) {
            return call;
        }
    }
}
