package io.ozone.s3.operation.sts;

import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import io.ozone.access.policy.TrustPolicy;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.auth.SessionTokens.Issued;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.ListParameters;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Roles;
import io.ozone.s3.iam.Tags;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.xml.XmlWriter;
import io.ozone.wire.om.IdentityRow;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Issues temporary credentials with the permissions of a role, restricted by the session policy. A user with default
 * rights who names a role that never existed gets its own permissions.
 */
public final class AssumeRole implements Operation {
    private static final String EXTERNAL_ID = "ExternalId";

    private static final String NAME = "AssumeRole";
    private static final Match MATCH = RoleRequest.match(NAME)
            .withParameters(
                    EXTERNAL_ID,
                    "Tags",
                    "Tags.member.N.Key",
                    "Tags.member.N.Value",
                    "TransitiveTagKeys",
                    "TransitiveTagKeys.member.N");

    private final SessionTokens tokens;
    private final Authenticator authenticator;
    private final Clock clock;

    public AssumeRole(SessionTokens tokens, Authenticator authenticator, Clock clock) {
        this.authenticator = authenticator;
        this.clock = clock;
        this.tokens = tokens;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        RoleRequest request = RoleRequest.read(exchange.target());
        Optional<AssumedRole> role = admit(exchange, caller, request);
        Issued issued = role.map(assumed ->
                        tokens.issueForRole(caller, assumed, request.time(), request.session(), request.policy()))
                .orElseGet(() -> tokens.issue(caller, request.time(), request.session(), request.policy()));

        XmlWriter xml = TokenService.begin(NAME);
        TokenService.credentials(xml, issued);
        request.describe(
                xml,
                role.map(AssumedRole::name).orElse(caller.user()),
                role.map(AssumedRole::id).orElse(caller.user()));
        TokenService.answer(exchange, NAME, xml);
    }

    /** Empty = the session has the user's own permissions. */
    private Optional<AssumedRole> admit(Exchange exchange, Identity caller, RoleRequest request) {
        RequestTarget target = exchange.target();
        String arn = request.arn();
        Optional<String> name = Roles.nameIn(arn);
        // A role that was created a moment ago must not pass for a missing one.
        name.ifPresent(authenticator::forgetRole);
        Optional<IdentityRow> found = name.flatMap(authenticator::role)
                .filter(row -> Kind.ROLE.arn(row).equals(arn));
        Map<String, String> ofRole =
                found.map(row -> Tags.ignoringCase(row.getTagsList())).orElse(Map.of());
        Map<String, String> tags = ListParameters.tags(target);
        Function<String, ActionContext> asking = action -> new ActionContext(
                exchange, caller, action, arn, name.map(Kind.ROLE::arn).orElse(arn), clock.millis(), target, ofRole);
        Question question = asking.apply("sts:AssumeRole");
        Verdict own = caller.rights().decide(question);
        if (found.isEmpty()
                && caller.rights().hasDefaultRights()
                && own != Verdict.DENIED
                && name.filter(role -> isOrWasRole(caller, role)).isEmpty()) {
            if (target.has(EXTERNAL_ID) || !tags.isEmpty()) {
                throw S3Error.NOT_IMPLEMENTED.failure(
                        "The parameter '%s' is not implemented without a role, and %s is none",
                        tags.isEmpty() ? EXTERNAL_ID : "Tags", arn);
            }
            return Optional.empty();
        }
        IdentityRow role = found.filter(row ->
                        caller.isWithinSession(question) && Roles.trustOf(row).admitsUser(question, own))
                .orElseThrow(() -> S3Error.ACCESS_DENIED.failure(
                        "Access Denied: %s is not allowed sts:AssumeRole on %s", caller.user(), arn));
        if (!tags.isEmpty()) {
            requireTagging(role, asking.apply(TrustPolicy.TAG_SESSION));
        }
        request.requireWithin(Duration.ofSeconds(role.getRole().getMaxSessionSeconds()));
        return Optional.of(new AssumedRole(role.getName(), role.getId(), clock.millis(), "", Map.of()).withTags(tags));
    }

    private static void requireTagging(IdentityRow role, ActionContext question) {
        TrustPolicy trust = Roles.trustOf(role);
        if (!trust.admitsUser(question, question.caller().rights().decide(question))) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: %s is not allowed %s on %s. The trust policy must name that action. If it is from before 0.4, store it again with 'ozone iam role update'",
                    question.caller().user(), question.action(), question.resource());
        }
    }

    /** Deleting a role must not give its sessions the wider permissions of the user who requests them. */
    private boolean isOrWasRole(Identity caller, String name) {
        return new Iam(caller.store().identities(), clock).run(rows -> Roles.isOrWas(rows, name));
    }
}
