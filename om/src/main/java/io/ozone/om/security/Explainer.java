package io.ozone.om.security;

import io.ozone.access.Access;
import io.ozone.access.Reasons;
import io.ozone.access.Request;
import io.ozone.access.Rights;
import io.ozone.access.Rule;
import io.ozone.access.Sender.Values;
import io.ozone.access.action.Action;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.MalformedPolicy;
import io.ozone.common.acl.Right;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.kv.Reader;
import io.ozone.om.query.GetPrincipal;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.AccessVerdict;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import io.ozone.wire.om.NativeOperation;
import io.ozone.wire.om.PrincipalRows;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Answers {@code ozone iam explain}: the rule that decides an action, for each way in which its user could ask. */
@NullMarked
final class Explainer {
    private final AccessOptions options;
    private final Reader rows;
    private final ExplainAccessQuery asked;
    private final ExplainedAccess.Builder answer = ExplainedAccess.newBuilder();
    private final Set<String> missingKeys = new TreeSet<>();

    Explainer(AccessOptions options, Reader rows, ExplainAccessQuery asked) {
        this.options = asked.getS3Volume().isEmpty() ? options : options.with(asked.getS3Volume(), options.keepTime());
        this.rows = rows;
        this.asked = asked;
    }

    /** @throws Refusal when the volume, the bucket or the role does not exist */
    ExplainedAccess explain() {
        answer.setAclsEnabled(options.hasAcls());
        Action action = Action.of(asked.getAction().isEmpty() ? actionOf(asked.getOperation()) : asked.getAction());
        if (action.name().isEmpty()) {
            return answer.build();
        }
        if (!action.isKnown()) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "'" + action.name() + "' is no action on buckets or objects");
        }
        if (SnapshotPath.isReserved(asked.getKey())) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Access to " + asked.getKey() + " in a snapshot is not explained; ask for its original name");
        }
        String user = asked.getUser();
        PrincipalRows principal =
                GetPrincipal.of(rows, asked.getRole() ? IdentityNames.role(user) : IdentityNames.user(user));
        if (asked.getRole() && !principal.hasPrincipal()) {
            throw new Refusal(
                    ErrorCode.IDENTITY_NOT_FOUND,
                    "There is no role " + user + "; 'ozone iam role list' shows the names");
        }
        Rights rights = user.isEmpty() ? Rights.NONE : Rights.of(principal);
        Actor withKey = user.isEmpty() || principal.hasPrincipal()
                ? Actor.imagined(options, asked.getRole() ? Arns.role(user) : user, false, rights, context())
                : null;
        Actor signedIn = asked.getRole() ? null : Actor.imagined(options, user, true, rights, context());
        if (withKey == null) {
            answer.getS3Builder().setReason("S3 has no user " + user);
        }
        if (action.isOfNoBucket()) {
            explainWithoutBucket(action.name(), withKey, signedIn);
        } else {
            explainInBucket(Need.of(action.name(), asked.getKey()), withKey, signedIn);
        }
        return answer.addAllMissingKeys(missingKeys).build();
    }

    private Values context() {
        try {
            return Values.given(asked.getContextList());
        } catch (MalformedPolicy e) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }

    private void explainInBucket(Need need, @Nullable Actor withKey, @Nullable Actor signedIn) {
        ExplainAccessQuery named = (ExplainAccessQuery) BucketLinks.follow(rows, asked);
        Bucket bucket = Namespace.bucket(rows, named.getVolume(), named.getBucket());
        BucketFacts facts = BucketFacts.of(rows, bucket, options.s3Volume(), bucket.getUnified());
        answer.setUnified(bucket.getUnified());
        if (withKey != null) {
            boolean byS3Name = asked.getVolume().equals(options.s3Volume());
            if (byS3Name && options.hasAcls()) {
                new LinkCheck(options, rows).requireExposed(asked.getVolume(), asked.getBucket());
            }
            answer.setS3(
                    verdict(withKey, bucket, byS3Name ? facts.named(asked.getBucket(), bucket) : facts, need, true));
            boolean reaches = bucket.getVolume().equals(options.s3Volume()) || !BucketActions.needsOwnName(need.action);
            if (!withKey.name().isEmpty() && reaches && BucketActions.isGrantable(need.action)) {
                answer.setNativeWithKey(verdict(withKey, bucket, facts, need, false));
            }
        }
        if (signedIn != null && need.action.ofEntry() != null) {
            AccessVerdict verdict = verdict(signedIn, bucket, facts, need, false);
            answer.setAllowed(verdict.getAllowed()).setReason(verdict.getReason());
        }
    }

    private AccessVerdict verdict(Actor actor, Bucket bucket, BucketFacts facts, Need need, boolean throughS3) {
        Answers.Answer found = new Answers(actor, rows, bucket, facts).of(need, throughS3, null);
        missingKeys.addAll(found.missingKeys());
        if (found.allowed()
                && !throughS3
                && !actor.isNative()
                && facts.encrypts()
                && need.action.name().equals(Action.PUT_OBJECT)) {
            return AccessVerdict.newBuilder()
                    .setReason("The bucket has a default encryption, and only S3 gateways encrypt")
                    .build();
        }
        return found.verdict();
    }

    private void explainWithoutBucket(String action, @Nullable Actor withKey, @Nullable Actor signedIn) {
        boolean creates = action.equals(Action.CREATE_BUCKET);
        if (withKey != null) {
            Rights rights = withKey.principal().rights();
            Request request =
                    new Request(withKey.sender(rights), action, creates ? asked.getBucket() : "*", Values.NONE);
            Rule rule = Access.decideWithoutBucket(withKey.principal(), request);
            answer.getS3Builder()
                    .setAllowed(rule.allows())
                    .setLacksGrant(rule == Rule.NO_GRANT)
                    .setReason(Reasons.withoutBucket(rule, rights, request));
            missingKeys.addAll(request.missingKeys());
        }
        if (signedIn != null && signedIn.isAdministrator()) {
            answer.setAllowed(true).setReason(signedIn.subject(false) + " is an administrator of OM");
        } else if (signedIn != null) {
            NativeResult result = NativeResult.of(
                    signedIn, rows, asked, null, List.of(Demand.volume(creates ? Right.CREATE : Right.LIST)));
            answer.setAllowed(result.allows()).setReason(result.reason());
        }
    }

    private static String actionOf(NativeOperation operation) {
        return switch (operation) {
            case NO_OPERATION -> "";
            case NATIVE_READ_KEY -> Action.GET_OBJECT;
            case NATIVE_WRITE_KEY -> Action.PUT_OBJECT;
            case NATIVE_DELETE_KEY -> Action.DELETE_OBJECT;
            case NATIVE_TAG_KEY -> Action.PUT_OBJECT_TAGGING;
            case NATIVE_LIST_KEYS -> Action.LIST_BUCKET;
            case NATIVE_LIST_BUCKETS -> Action.LIST_BUCKETS;
            case NATIVE_CREATE_BUCKET -> Action.CREATE_BUCKET;
            case NATIVE_DELETE_BUCKET -> "s3:DeleteBucket";
            case NATIVE_READ_CONFIGURATION -> "s3:GetBucketAcl";
            case NATIVE_CHANGE_CONFIGURATION -> "s3:PutBucketAcl";
            case UNRECOGNIZED -> throw new Refusal(ErrorCode.NOT_IMPLEMENTED, "This OM can't explain that operation");
        };
    }
}
