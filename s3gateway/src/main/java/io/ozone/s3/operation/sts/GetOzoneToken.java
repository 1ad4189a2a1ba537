package io.ozone.s3.operation.sts;

import io.ozone.common.login.SealedLogin;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.xml.XmlWriter;
import io.ozone.wire.security.KeyLoginReply;
import org.jspecify.annotations.NullMarked;

/** Turns a signed request into an access token for native calls, which only the holder of the secret can read. */
@NullMarked
public final class GetOzoneToken implements Operation {
    private static final int MIN_NONCE = 16;
    private static final int MAX_NONCE = 128;
    private static final Match MATCH =
            Match.call(SealedLogin.ACTION).parameters(TokenService.VERSION, SealedLogin.NONCE);

    private final Authenticator authenticator;
    private final boolean isSecure;

    public GetOzoneToken(Authenticator authenticator, boolean isSecure) {
        this.authenticator = authenticator;
        this.isSecure = isSecure;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        TokenService.checkVersion(exchange.target());
        String nonce = TokenService.needed(exchange.target(), SealedLogin.NONCE);
        TokenService.checkLength(SealedLogin.NONCE, nonce, MIN_NONCE, MAX_NONCE);
        if (caller.isInConsole()) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: a session of the console works only in the console");
        }
        if (!isSecure) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "This cluster has no security, so native calls need no sign-in. Unset OZONE_S3_ENDPOINT and %s",
                    SecuritySettings.S3_ENDPOINT.name());
        }
        KeyLoginReply reply = caller.store().logIn(authenticator.nativeLogin(caller));
        XmlWriter xml = TokenService.begin(SealedLogin.ACTION)
                .element(SealedLogin.ELEMENT, SealedLogin.seal(reply, caller.clientSecret(), nonce));
        TokenService.answer(exchange, SealedLogin.ACTION, xml);
    }
}
