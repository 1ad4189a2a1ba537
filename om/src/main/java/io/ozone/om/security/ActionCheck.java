package io.ozone.om.security;

import io.ozone.access.Access;
import io.ozone.access.Principal;
import io.ozone.access.Reasons;
import io.ozone.access.Request;
import io.ozone.access.Rights;
import io.ozone.access.Rule;
import io.ozone.access.Sender;
import io.ozone.access.action.Action;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.NamePattern;
import io.ozone.kv.Reader;
import io.ozone.wire.om.Bucket;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Has {@link Access} decide the actions of one caller in one bucket. */
@NullMarked
final class ActionCheck {
    private static final Set<ConditionKey> OF_OBJECT =
            EnumSet.of(ConditionKey.EXISTING_TAG, ConditionKey.REQUEST_TAG, ConditionKey.REQUEST_TAG_KEYS);

    record Outcome(Rule rule, Request request, NeedFacts facts) {
        boolean allows() {
            return rule.allows();
        }
    }

    /** Whether the conditions of an Allow, and those of a Deny, hold where they ask for tags or for unknown values. */
    record Assumption(boolean allows, boolean denies) {}

    private final Actor actor;
    private final Reader rows;
    private final Bucket bucket;
    private final BucketFacts facts;
    private final Supplier<NativeResult> wholeCall;
    private final Principal principal;
    private final Sender sender;
    private final List<String> names;

    /** @param wholeCall as in {@link NeedFacts} */
    ActionCheck(Actor actor, Reader rows, Bucket bucket, BucketFacts facts, Supplier<NativeResult> wholeCall) {
        Principal own = actor.principal();
        List<String> s3Names = facts.s3Names();
        this.actor = actor;
        this.rows = rows;
        this.bucket = bucket;
        this.facts = facts;
        this.wholeCall = wholeCall;
        // Identity policies are about the names in S3, so not even a star reaches a bucket without one.
        this.principal = s3Names.isEmpty()
                ? new Principal(own.rights().withoutPolicies(), own.sessionPolicy(), own.signIn())
                : own;
        this.sender = actor.sender(own.rights());
        boolean oneWillDo = facts.rules().unified() && own.limits().isEmpty();
        this.names = s3Names.isEmpty() ? List.of(bucket.getName()) : oneWillDo ? s3Names.subList(0, 1) : s3Names;
    }

    /** Whether only ACLs and native rules can decide. */
    boolean hasNoPolicies() {
        return principal.rights().grants().isEmpty() && facts.rules().policy() == null;
    }

    Outcome decide(Need need) {
        return decide(need, null);
    }

    /** Allows what S3 would allow under any of the bucket's names. */
    Outcome decide(Need need, @Nullable Assumption assumption) {
        Outcome first = null;
        for (String name : names) {
            NeedFacts resource = factsOf(need);
            Request request = request(need, name, resource, assumption);
            Outcome outcome = new Outcome(
                    Access.decide(principal, request, resource, actor.options().hasAcls()), request, resource);
            if (outcome.allows()) {
                return outcome;
            }
            first = first == null ? outcome : first;
        }
        return Objects.requireNonNull(first);
    }

    /** Whether a Deny applies under any name. */
    boolean isDenied(Need need) {
        return names.stream()
                .anyMatch(name -> Access.isDenied(principal, request(need, name, factsOf(need), null), facts.rules()));
    }

    /** The names that the policies of the caller and of the bucket mention. */
    Stream<NamePattern> patterns() {
        Need any = Need.onBucket(Action.LIST_BUCKET);
        Stream<IdentityPolicy> own = Stream.concat(
                principal.rights().grants().stream().map(Rights.Grant::policy), principal.limits().stream());
        Stream<NamePattern> ofCaller = own.flatMap(policy ->
                facts.s3Names().stream().flatMap(name -> policy.patterns(request(any, name, factsOf(any), null))));
        Stream<NamePattern> ofBucket = Stream.ofNullable(facts.rules().policy())
                .flatMap(policy -> policy.patterns(request(any, bucket.getName(), factsOf(any), null)));
        return Stream.concat(ofCaller, ofBucket).distinct();
    }

    String reason(Outcome outcome) {
        return Reasons.of(outcome.rule, principal.rights(), outcome.request, facts.rules());
    }

    private NeedFacts factsOf(Need need) {
        need.requireBounded();
        return new NeedFacts(actor, rows, bucket, facts.rules(), need, wholeCall);
    }

    private Request request(Need need, String name, NeedFacts resource, @Nullable Assumption assumption) {
        return new Request(sender, need.action.name(), need.resource(name), resource::values) {
            @Override
            public boolean hasOutdatedTags() {
                return resource.hasOutdatedTags();
            }

            @Override
            public boolean isPrefix() {
                return need.isPrefix;
            }

            @Override
            public @Nullable Boolean assumed(ConditionKey key, String tag, boolean allows) {
                if (assumption != null && (OF_OBJECT.contains(key) || !knows(key, tag))) {
                    return allows ? assumption.allows : assumption.denies;
                }
                // Some object below the prefix may have the worst tags.
                return need.isPrefix && OF_OBJECT.contains(key) ? Boolean.valueOf(!allows) : null;
            }
        };
    }
}
