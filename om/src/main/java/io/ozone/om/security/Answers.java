package io.ozone.om.security;

import io.ozone.access.Rule;
import io.ozone.access.policy.NamePattern;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.security.ActionCheck.Assumption;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.AccessVerdict;
import io.ozone.wire.om.Bucket;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides the simplest request with an action, for a user who has not sent it. */
@NullMarked
final class Answers {
    /** @param reason is put into words only when somebody reads it */
    record Answer(
            boolean allowed, boolean lacksGrant, boolean hasAsked, Set<String> missingKeys, Supplier<String> reason) {
        AccessVerdict verdict() {
            return AccessVerdict.newBuilder()
                    .setAllowed(allowed)
                    .setLacksGrant(lacksGrant)
                    .setReason(reason.get())
                    .build();
        }
    }

    private final Actor actor;
    private final BucketFacts facts;
    private final ActionCheck check;

    Answers(Actor actor, Reader rows, Bucket bucket, BucketFacts facts) {
        this.actor = actor;
        this.facts = facts;
        this.check = new ActionCheck(actor, rows, bucket, facts, () -> NativeResult.NO_GRANT);
    }

    Stream<NamePattern> patterns() {
        return check.patterns();
    }

    /** @param throughS3 otherwise the request is a native call */
    Answer of(Need need, boolean throughS3, @Nullable Assumption assumption) {
        if (actor.isAdministrator()) {
            return fixed(true, actor.subject(false) + " is an administrator of OM");
        }
        if (!actor.isNative() && facts.s3Names().isEmpty()) {
            return fixed(false, "The bucket has no name in S3; 'ozone sh bucket link' gives it one");
        }
        ActionCheck.Outcome outcome = check.decide(need, assumption);
        Rule rule = outcome.rule();
        NeedFacts resource = outcome.facts();
        boolean readsAll = actor.isReadOnlyAdministrator() && isReading(need);
        boolean ofEntries = rule == Rule.NATIVE_GRANT
                || rule == Rule.NATIVE_CREATE
                || (actor.isNative()
                        && (rule == Rule.NO_GRANT
                                || readsAll
                                || (rule.allows() && !BucketActions.isGrantable(need.action))));
        boolean allowed = ofEntries ? resource.nativeResult().allows() : rule.allows();
        Supplier<String> reason = () -> ofEntries ? resource.nativeResult().reason() : check.reason(outcome);
        if (allowed && (!throughS3 || facts.rules().unified())) {
            try {
                resource.requireModes();
            } catch (Refusal refusal) {
                allowed = refusal.code() != ErrorCode.PERMISSION_DENIED;
                reason = allowed ? reason : () -> "The modes refuse it: " + refusal.getMessage();
            }
        }
        Set<String> missing = outcome.request().missingKeys();
        return new Answer(
                allowed, rule == Rule.NO_GRANT, resource.askedForObject() || !missing.isEmpty(), missing, reason);
    }

    private static boolean isReading(Need need) {
        return need.action.ofEntry() != null && Decision.isReading(need.action.ofEntry());
    }

    private static Answer fixed(boolean allowed, String reason) {
        return new Answer(allowed, false, false, Set.of(), () -> reason);
    }
}
