package io.ozone.s3.operation.sts;

import io.ozone.access.policy.Arns;
import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.xml.XmlWriter;
import java.util.Objects;

/** Returns the user or role that signed the request. */
public final class GetCallerIdentity implements Operation {
    private static final String NAME = "GetCallerIdentity";
    private static final Match MATCH = Match.call(NAME).parameters(TokenService.VERSION);

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        TokenService.checkVersion(exchange.target());
        String user = caller.user();
        String session = caller.sessionName();
        String role = caller.role().map(AssumedRole::name).orElse(user);
        String id = caller.role().map(AssumedRole::id).orElse(user);
        String arn = session.isEmpty() ? Arns.withAccount(caller.arn()) : Arns.session(role, session);
        XmlWriter xml = TokenService.begin(NAME)
                .element("Arn", isTerraform(exchange) ? Arns.local(arn) : arn)
                .element("UserId", session.isEmpty() ? user : id + ':' + session)
                .element("Account", Arns.ACCOUNT);
        TokenService.answer(exchange, NAME, xml);
    }

    /**
     * Terraform's provider for AWS takes its account from this ARN. With one, it reads the tags of buckets from the
     * host ACCOUNT.ENDPOINT, which does not resolve. Without one, it asks S3.
     */
    private static boolean isTerraform(Exchange exchange) {
        return Objects.requireNonNullElse(exchange.header("user-agent"), "").contains("terraform-provider-aws");
    }
}
