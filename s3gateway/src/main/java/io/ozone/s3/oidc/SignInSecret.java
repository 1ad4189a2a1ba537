package io.ozone.s3.oidc;

import io.ozone.s3.auth.Crypto;
import io.ozone.s3.keys.Sealed;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The random value that a browser keeps during one sign-in. State, nonce and PKCE verifier are hashes of it, so any
 * gateway can finish the sign-in, and nobody who sees only the URLs can.
 */
public final class SignInSecret {
    private static final int BYTES = 32;
    private static final Pattern FORM = Pattern.compile("[\\w-]{43}");

    private final String text;

    private SignInSecret(String text) {
        this.text = text;
    }

    public static SignInSecret random() {
        return new SignInSecret(encode(Sealed.random(BYTES)));
    }

    public static Optional<SignInSecret> parse(String text) {
        return FORM.matcher(text).matches() ? Optional.of(new SignInSecret(text)) : Optional.empty();
    }

    public String text() {
        return text;
    }

    /** Whether the provider's answer belongs to this sign-in. */
    public boolean hasState(String state) {
        return MessageDigest.isEqual(state().getBytes(StandardCharsets.UTF_8), state.getBytes(StandardCharsets.UTF_8));
    }

    String state() {
        return hash("state " + text);
    }

    String nonce() {
        return hash("nonce " + text);
    }

    String verifier() {
        return hash("verifier " + text);
    }

    /** PKCE's method S256. */
    String challenge() {
        return hash(verifier());
    }

    private static String hash(String value) {
        return encode(Crypto.digest("SHA-256").digest(value.getBytes(StandardCharsets.US_ASCII)));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
