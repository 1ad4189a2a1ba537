package io.ozone.om.security;

import io.ozone.access.Rule;
import io.ozone.access.action.Action;
import io.ozone.access.policy.NamePattern;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.om.state.Names;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.Bucket;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Requires the actions of one call, and notes on what their permission rests. */
@NullMarked
final class CallPermit {
    private static final long MAX_BATCH_NANOS = Duration.ofSeconds(1).toNanos();

    private final Actor actor;
    private final Bucket bucket;
    private final ActionCheck check;
    private final Supplier<NativeResult> wholeCall;
    private boolean onlyNew;
    private boolean onlyOwn;
    private boolean byObject;

    CallPermit(Actor actor, Bucket bucket, ActionCheck check, Supplier<NativeResult> wholeCall) {
        this.actor = actor;
        this.bucket = bucket;
        this.check = check;
        this.wholeCall = wholeCall;
    }

    boolean allowsOnlyNew() {
        return onlyNew;
    }

    boolean allowsOnlyOwn() {
        return onlyOwn;
    }

    /** Whether the tags or the ACL of an object have counted. */
    boolean restsOnObject() {
        return byObject;
    }

    boolean allows(Need need) {
        return check.decide(need).allows();
    }

    /** Whether the action is allowed for every name that begins with the need's, whatever objects have these names. */
    boolean proves(Need need) {
        ActionCheck.Outcome outcome = check.decide(need.allBelow());
        return outcome.allows() && !outcome.facts().askedForObject();
    }

    /** @throws Refusal PERMISSION_DENIED, or what the call names does not exist */
    void require(Need need) {
        ActionCheck.Outcome outcome = check.decide(need);
        byObject |= outcome.facts().askedForObject();
        if (outcome.rule() == Rule.NATIVE_GRANT || outcome.rule() == Rule.NATIVE_CREATE) {
            rely(outcome.facts().nativeResult());
        } else if (!outcome.allows()) {
            if (outcome.rule() == Rule.NO_GRANT && actor.isNative()) {
                // That refusal says how to grant the right.
                wholeCall.get().require();
            }
            throw denied(actor, need.action.name(), outcome.request().resource(), need.lists() ? need.name : "");
        }
    }

    /**
     * For what S3 has no counterpart of. A policy can deny it, but only native rules allow it.
     *
     * @param reason for a caller with an access key
     */
    void requireNative(String reason) {
        if (!actor.isNative()) {
            throw new Refusal(ErrorCode.PERMISSION_DENIED, reason);
        }
        wholeCall.get().require();
        rely(wholeCall.get());
    }

    /** For what S3 tells everybody: that a bucket exists. */
    void requireKeyOrAllowedName(Need otherwise) {
        if (actor.isNative() && !wholeCall.get().allows() && !leadsToAllowedName("")) {
            require(otherwise);
        }
    }

    /** A batch is checked on a network thread, and the patterns of a session's policy can make each name slow. */
    <T> void requireEach(List<T> batch, Consumer<T> require) {
        long start = Clock.SYSTEM.nanos();
        for (T one : batch) {
            if (Clock.SYSTEM.nanos() - start > MAX_BATCH_NANOS) {
                throw ErrorCode.BUSY.failure(
                        "The policies take too long for %d names; send fewer at once", batch.size());
            }
            require.accept(one);
        }
    }

    /** For a prefix: whether a Deny can apply to any name with it. */
    boolean isDenied(Need need) {
        return check.isDenied(need);
    }

    void refuseIfDenied(Need need) {
        if (check.isDenied(need)) {
            throw denied(actor, need.action.name(), need.resource(bucket.getName()), "");
        }
    }

    /** Whether a policy names something below the prefix that the caller may use. */
    boolean leadsToAllowedName(String prefix) {
        return check.patterns()
                .map(NamePattern::example)
                .filter(name -> name.startsWith(prefix) && name.length() <= Names.KEY_MAX_BYTES)
                .anyMatch(name -> Stream.of(Action.GET_OBJECT, Action.PUT_OBJECT, Action.LIST_BUCKET)
                        .anyMatch(action -> allows(Need.of(action, name))));
    }

    private void rely(NativeResult result) {
        onlyNew |= result.allowsOnlyNew();
        onlyOwn |= result.allowsOnlyOwn();
    }

    /** In the words of a gateway. @param prefix of a listing */
    static Refusal denied(Actor actor, String action, String resource, String prefix) {
        return new Refusal(
                ErrorCode.PERMISSION_DENIED,
                actor.name() + " is not allowed " + action + " on arn:aws:s3:::" + resource
                        + (prefix.isEmpty() ? "" : " with the prefix " + prefix)
                        + ". An administrator can find the rule with 'ozone iam explain'");
    }
}
