package io.ozone.s3.operation.sts;

import io.ozone.common.time.Clock;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.oidc.WebIdentities;
import io.ozone.s3.oidc.WebIdentities.Admission;
import io.ozone.s3.oidc.WebIdentity;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.xml.XmlWriter;

/** Issues temporary credentials of a role for the token of an OpenID Connect provider. Needs no signature. */
public final class AssumeRoleWithWebIdentity implements Operation {
    private static final int MIN_TOKEN = 4;
    private static final int MAX_TOKEN = 20_000;
    private static final String TOKEN = "WebIdentityToken";
    private static final String NAME = "AssumeRoleWithWebIdentity";
    private static final Match MATCH = RoleRequest.match(NAME).withParameters(TOKEN);

    private final WebIdentities identities;
    private final SessionTokens tokens;
    private final Clock clock;

    public AssumeRoleWithWebIdentity(WebIdentities identities, SessionTokens tokens, Clock clock) {
        this.identities = identities;
        this.tokens = tokens;
        this.clock = clock;
    }

    /** Its callers have no signature, and must still learn that a parameter is not implemented. */
    public static boolean isCalled(Exchange exchange) {
        return exchange.api() == Api.STS && NAME.equals(exchange.target().parameter("Action"));
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        RoleRequest request = RoleRequest.read(exchange.target());
        // Some clients send a token's file with its final line break.
        String token = TokenService.needed(exchange.target(), TOKEN).strip();
        TokenService.checkLength(TOKEN, token, MIN_TOKEN, MAX_TOKEN);
        WebIdentity identity = identities.verify(token);
        exchange.context().webIdentity(identity.issuer(), identity.subject());

        ActionContext keys = new ActionContext(exchange, caller, WebIdentities.ACTION, request.arn(), clock.millis());
        Admission admission = identities
                .admit(identity, request.arn(), keys::values)
                .orElseThrow(() -> S3Error.ACCESS_DENIED.failure(
                        "Not authorized to perform %s: the role does not exist, or its trust policy does not admit"
                                + " this token",
                        WebIdentities.ACTION));
        request.requireWithin(admission.longest());
        AssumedRole role = admission.role();

        XmlWriter xml = TokenService.begin(NAME);
        TokenService.credentials(
                xml, tokens.issueForWebIdentity(role, request.time(), request.session(), request.policy(), false));
        request.describe(xml, role.name(), role.id());
        xml.element("SubjectFromWebIdentityToken", identity.subject())
                .element("Provider", identity.issuer())
                .element("Audience", identity.audiences().get(0));
        TokenService.answer(exchange, NAME, xml);
    }
}
