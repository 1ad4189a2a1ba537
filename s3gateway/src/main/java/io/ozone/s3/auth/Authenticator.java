package io.ozone.s3.auth;

import io.ozone.access.Rights;
import io.ozone.client.S3Secret;
import io.ozone.common.time.Clock;
import io.ozone.s3.S3Settings;
import io.ozone.s3.auth.Credentials.Credential;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.ActionRequest;
import io.ozone.s3.http.Parameter;
import io.ozone.s3.http.QueryHeaders;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IamProvider;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.security.IamGrant;
import io.ozone.wire.security.KeyLoginRequest;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.crypto.SecretKey;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;

/**
 * Verifies the signature of each request, in its headers or its query, without reading the body. Requests without any
 * part of a signature are anonymous; an incomplete signature is refused. A session token means that the session's
 * secret signed.
 */
public final class Authenticator {
    private static final long MAX_SKEW_MILLIS = Duration.ofMinutes(15).toMillis();

    /** Headers that browsers and CDNs add and that don't change what an operation does. */
    private static final Set<String> MAY_BE_UNSIGNED = Set.of("x-amz-user-agent", "x-amz-cf-id");

    private static final Scope CONSOLE = new Scope("", "", "console");

    private final ObjectStore store;
    private final Credentials credentials;
    private final SessionTokens tokens;
    private final EndedSessions ended;
    private final boolean oldSignatures;
    private final Clock clock;
    private final SigningKeys signingKeys = new SigningKeys();

    /**
     * @param secretCacheTime how long a secret is cached
     * @param oldSignatures whether to accept Signature Version 2
     */
    public Authenticator(
            ObjectStore store, SessionTokens tokens, Duration secretCacheTime, boolean oldSignatures, Clock clock) {
        this.store = store;
        this.tokens = tokens;
        this.credentials = new Credentials(store, secretCacheTime, clock);
        this.ended = new EndedSessions(store, secretCacheTime, clock);
        this.oldSignatures = oldSignatures;
        this.clock = clock;
    }

    /**
     * @param call the request to STS or IAM; null = a request for S3
     * @throws io.ozone.s3.error.S3Exception when the named user did not sign the request
     */
    public Identity authenticate(String method, RequestTarget target, HttpFields headers, ActionRequest call) {
        String token = token(target, headers);
        if (SignatureV2.isInHeader(headers) || SignatureV2.isInQuery(target)) {
            refuseSession(token);
            return authenticateOld(method, target, headers);
        }
        if (isUnsigned(target, headers)) {
            refuseSession(token);
            return Identity.anonymous(store);
        }
        Claim claim = claim(target, headers, call);
        checkTime(claim);
        checkSignedHeaders(claim, headers);
        HttpFields signed = claim.presigned() ? QueryHeaders.added(headers, target, QueryClaim.PARAMETERS) : headers;
        return prove(claim, token, otherHost(headers), secret -> verify(method, target, signed, claim, secret));
    }

    /**
     * @param fields of an upload form, by lower-case name
     * @param headers of its request
     * @throws io.ozone.s3.error.S3Exception when the named user did not sign the policy; a form without policy and
     *     signature is anonymous
     */
    public Identity authenticate(Map<String, String> fields, HttpFields headers) {
        refuseSession(headers.get(Claim.SECURITY_TOKEN));
        String token = fields.get(Claim.SECURITY_TOKEN);
        if (FormClaim.isSigned(fields)) {
            Claim claim = FormClaim.read(fields);
            String policy = FormClaim.required(fields, FormClaim.POLICY);
            return prove(claim, token, secret -> {
                SecretKey key = signingKeys.of(secret, claim.scope());
                return Crypto.same(Crypto.hex(Crypto.hmac(key, policy)), claim.signature()) ? key : null;
            });
        }
        refuseSession(token);
        if (fields.containsKey("awsaccesskeyid") || fields.containsKey("signature")) {
            return proveOld(SignatureV2.ofForm(fields));
        }
        if (fields.containsKey(FormClaim.POLICY)) {
            FormClaim.required(fields, "x-amz-signature");
        }
        return Identity.anonymous(store);
    }

    /**
     * Checks that the credentials of an authenticated request are still valid. The time limits of a signature and a
     * session apply only to the start of a request, as in S3.
     *
     * @throws io.ozone.s3.error.S3Exception when the secret was revoked or replaced
     */
    public void requireValid(Identity caller) {
        if (caller.isSession()) {
            caller.update(credential(caller.session()).rights());
        } else if (!caller.isAnonymous()) {
            String accessId = caller.secret().accessId();
            Rights rights = credentials.find(
                    accessId, credential -> stillProves(credential.secret(), caller) ? credential.rights() : null);
            if (rights == null) {
                throw S3Error.ACCESS_DENIED.failure(
                        "Access Denied: the secret of '%s' was replaced during the request; nothing was done",
                        accessId);
            }
            caller.update(rights);
        }
    }

    /**
     * Checks a key pair that a user has typed in. The result is good only for {@link SessionTokens#issueForConsole}.
     *
     * @throws io.ozone.s3.error.S3Exception InvalidAccessKeyId, SignatureDoesNotMatch
     */
    public Identity signIn(String accessId, String secret) {
        return prove(
                ofConsole(accessId), null, known -> Crypto.same(known, secret) ? signingKeys.of(known, CONSOLE) : null);
    }

    /**
     * The caller who has got this token by signing in to the console.
     *
     * @throws io.ozone.s3.error.S3Exception InvalidToken, ExpiredToken
     */
    public Identity resume(String token) {
        Session session = open(token, true);
        return new Identity(
                credential(session), signingKeys.of(session.secret(), CONSOLE), ofConsole(session.accessId()), session);
    }

    /** Ends a session of the console, also one whose key is inactive. Empty = the token is invalid or has expired. */
    public Optional<SignedOut> signOut(String token) {
        return tokens.find(token)
                .filter(session -> session.console() && clock.millis() < session.expiresMillis())
                .map(ended::end);
    }

    private Claim ofConsole(String accessId) {
        return new Claim(accessId, CONSOLE, List.of(), "", "", clock.millis(), Claim.UNSIGNED_PAYLOAD, false, 0);
    }

    /** Describes an authenticated caller to OM, which checks its key and role again at each native call. */
    public KeyLoginRequest nativeLogin(Identity caller) {
        Session session = caller.session();
        KeyLoginRequest.Builder request = KeyLoginRequest.newBuilder().setUser(caller.user());
        IamGrant.Builder grant = request.getIamBuilder();
        if (session == null || !session.parentId().isEmpty()) {
            S3Secret proved =
                    session == null ? caller.secret() : parent(session).secret();
            grant.setAccessId(proved.accessId());
            request.setSecret(proved.secret());
        }
        if (session != null) {
            grant.setExpiresMillis(session.expiresMillis())
                    .setIssuedMillis(caller.sessionStart().orElseThrow().toEpochMilli())
                    .setSessionName(session.name())
                    .setSessionPolicy(session.policyText());
        }
        caller.role().ifPresent(role -> {
            grant.setRole(role.name()).setRoleId(role.id()).setProvider(role.provider());
            role.claims()
                    .forEach((name, values) ->
                            grant.addClaimsBuilder().setName(name).addAllValues(values));
        });
        return request.build();
    }

    /** The role with this name, as it was a moment ago. */
    public Optional<IdentityRow> role(String name) {
        return credentials.role(name).map(role -> role.rights().principal());
    }

    /** The OpenID Connect provider with exactly this issuer, as it was a moment ago. */
    public Optional<IamProvider> provider(String issuer) {
        return credentials.provider(issuer);
    }

    /** Makes a change of identities take effect at this gateway at once. */
    public void forget() {
        credentials.forget();
    }

    public void forgetRole(String name) {
        credentials.forgetRole(name);
    }

    /**
     * As {@link #requireValid}, but without the cache. The transaction is stored only while the caller's key and
     * policies stay as they are, so a caller whose access was revoked a moment ago can't give itself new access.
     */
    public void requireCurrent(Identity caller, Rows rows) {
        Session session = caller.session();
        String accessId = session == null ? caller.secret().accessId() : session.parentId();
        if (!accessId.isEmpty()) {
            rows.dependOnKey(session == null ? caller.user() : session.user(), accessId);
            credentials.forget(accessId);
        }
        if (caller.isInConsole()) {
            ended.forget(session);
        }
        rows.dependOnPrincipal(
                caller.role().map(role -> Kind.ROLE.row(role.name())).orElse(Kind.USER.row(caller.user())));
        caller.role().ifPresent(role -> credentials.forgetRole(role.name()));
        requireValid(caller);
        if (!accessId.isEmpty() && usesFormerSecret(caller, accessId)) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: the secret of '%s' was replaced; use the new one to change identities", accessId);
        }
    }

    private boolean usesFormerSecret(Identity caller, String accessId) {
        S3Secret used = caller.isSession() ? parent(caller.session()).secret() : caller.secret();
        return !credentials.find(accessId, Credential::secret).secret().equals(used.secret());
    }

    /** The same as {@link #forget()} for a change of one access key. */
    public void forget(String accessId) {
        credentials.forget(accessId);
    }

    private boolean stillProves(S3Secret secret, Identity caller) {
        return secret.user().equals(caller.user())
                && (caller.isSignedWith(secret.secret(), signingKeys)
                        || caller.isSignedWith(secret.former(), signingKeys));
    }

    private static boolean isUnsigned(RequestTarget target, HttpFields headers) {
        return !headers.contains("authorization")
                && target.parameters().stream()
                        .noneMatch(parameter -> QueryClaim.PARAMETERS.contains(parameter.name())
                                || SignatureV2.PARAMETERS.contains(parameter.name()));
    }

    private Identity authenticateOld(String method, RequestTarget target, HttpFields headers) {
        if (!oldSignatures) {
            throw notServed();
        }
        boolean inHeader = headers.contains("authorization");
        if (inHeader && (SignatureV2.isInQuery(target) || QueryClaim.isPresigned(target))) {
            throw signedTwice();
        }
        SignatureV2 signature = inHeader
                ? SignatureV2.ofHeader(method, target, headers)
                : SignatureV2.ofQuery(method, target, QueryHeaders.added(headers, target, Set.of()));
        long now = clock.millis();
        if (signature.presigned() && now > signature.millis()) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Request has expired: it was good until %s seconds after 1970",
                    target.parameter(SignatureV2.EXPIRES));
        }
        if (!signature.presigned() && Math.abs(now - signature.millis()) > MAX_SKEW_MILLIS) {
            throw tooSkewed(Instant.ofEpochMilli(signature.millis()).toString(), now);
        }
        return proveOld(signature);
    }

    private Identity proveOld(SignatureV2 signature) {
        if (!oldSignatures) {
            throw notServed();
        }
        // A Version 2 signature covers no payload, and its key signs no chunks.
        Claim claim = new Claim(
                signature.accessId(),
                Scope.NONE,
                List.of(),
                signature.signature(),
                "",
                signature.millis(),
                Claim.UNSIGNED_PAYLOAD,
                signature.presigned(),
                0);
        return prove(claim, null, secret -> signature.isMadeWith(secret) ? signingKeys.of(secret, Scope.NONE) : null);
    }

    /** Hint at a proxy that changed the Host header; empty = none. */
    private static String otherHost(HttpFields headers) {
        String host = headers.get("host");
        String forwarded = headers.get("x-forwarded-host");
        return forwarded == null || forwarded.equalsIgnoreCase(host)
                ? ""
                : String.format(
                        ". It covers the host, which a proxy seems to have changed from '%s' to '%s': have it keep the"
                                + " Host header",
                        forwarded, host);
    }

    private Identity prove(Claim claim, String token, Function<String, SecretKey> check) {
        return prove(claim, token, "", check);
    }

    /**
     * @param token null = no session
     * @param hint for the message when the signature is wrong
     * @param check returns the signing key when the secret made the signature, else null
     */
    private Identity prove(Claim claim, String token, String hint, Function<String, SecretKey> check) {
        Identity identity = token == null ? proveUser(claim, check) : proveSession(claim, token, check);
        if (identity == null) {
            throw S3Error.SIGNATURE_DOES_NOT_MATCH.failure(
                    "The signature calculated for this request is not the one you sent;"
                            + " check the secret of '%s', the clock and what is signed%s",
                    claim.accessId(), hint);
        }
        return identity;
    }

    private Identity proveUser(Claim claim, Function<String, SecretKey> check) {
        return credentials.find(claim.accessId(), credential -> {
            S3Secret secret = credential.secret();
            SecretKey key = check.apply(secret.secret());
            if (key != null) {
                return new Identity(credential, key, claim, null);
            }
            key = secret.former().isEmpty() ? null : check.apply(secret.former());
            return key == null ? null : new Identity(credential.asFormer(), key, claim, null);
        });
    }

    private Identity proveSession(Claim claim, String token, Function<String, SecretKey> check) {
        if (!tokens.open(token).accessId().equals(claim.accessId())) {
            throw SessionTokens.invalid();
        }
        Session session = open(token, false);
        Credential credential = credential(session);
        SecretKey key = check.apply(session.secret());
        return key == null ? null : new Identity(credential, key, claim, session);
    }

    private Session open(String token, boolean console) {
        Session session = tokens.open(token);
        if (session.console() != console) {
            throw SessionTokens.invalid();
        }
        if (clock.millis() >= session.expiresMillis()) {
            throw S3Error.EXPIRED_TOKEN.failure("The provided token has expired.");
        }
        return session;
    }

    /** The user or role whose permissions the session has. */
    private Credential credential(Session session) {
        if (session.console()) {
            ended.requireOpen(session);
        }
        AssumedRole assumed = session.role();
        if (assumed == null) {
            return parent(session);
        }
        IamAccessKey key = session.parentId().isEmpty()
                ? IamAccessKey.getDefaultInstance()
                : parent(session).key().getKey();
        return credentials
                .role(assumed.name())
                .filter(role -> role.rights().principal().getId().equals(assumed.id()))
                .map(role -> role.through(key))
                .orElseThrow(() -> S3Error.INVALID_TOKEN.failure("The session has ended: its role was deleted"));
    }

    private Credential parent(Session session) {
        try {
            Credential parent = credentials.find(
                    session.parentId(), credential -> session.isOf(credential.secret()) ? credential : null);
            if (parent != null) {
                boolean ofFormer = !parent.secret().former().isEmpty()
                        && session.isOf(parent.asFormer().secret());
                return ofFormer ? parent.asFormer() : parent;
            }
        } catch (S3Exception e) {
            if (!e.code().equals(S3Error.INVALID_ACCESS_KEY_ID.code())) {
                throw e;
            }
        }
        throw S3Error.INVALID_TOKEN.failure("The session has ended: the secret that it was begun with is no more");
    }

    /** The session token; null = none. The signature covers it as a header or a parameter. */
    private static String token(RequestTarget target, HttpFields headers) {
        List<String> tokens = new ArrayList<>(1);
        for (HttpField field : headers) {
            if (field.getLowerCaseName().equals(Claim.SECURITY_TOKEN)) {
                tokens.add(field.getValue() == null ? "" : field.getValue());
            }
        }
        for (Parameter parameter : target.parameters()) {
            if (parameter.name().equalsIgnoreCase(Claim.SECURITY_TOKEN)) {
                tokens.add(parameter.value());
            }
        }
        if (tokens.size() > 1) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "The request has %s more than once; send it once", Claim.SECURITY_TOKEN);
        }
        return tokens.isEmpty() ? null : tokens.get(0);
    }

    /** Ignoring a token would ignore the restrictions of its session. */
    private static void refuseSession(String token) {
        if (token != null) {
            throw S3Error.INVALID_TOKEN.failure(
                    "The session token is not covered by a signature with %s; sign it so, or leave it out",
                    Claim.ALGORITHM);
        }
    }

    private static Claim claim(RequestTarget target, HttpFields headers, ActionRequest call) {
        boolean inHeader = headers.contains("authorization");
        if (QueryClaim.isPresigned(target)) {
            if (inHeader) {
                throw signedTwice();
            }
            return QueryClaim.read(target, headers, call);
        }
        if (!inHeader) {
            throw S3Error.ACCESS_DENIED.failure("The request has a part of a signature; sign it whole, or not at all");
        }
        return call == null ? HeaderClaim.read(headers) : HeaderClaim.ofCall(headers, call);
    }

    private void checkTime(Claim claim) {
        long now = clock.millis();
        if (!claim.presigned()) {
            if (Math.abs(now - claim.timestampMillis()) > MAX_SKEW_MILLIS) {
                throw tooSkewed(claim.timestamp(), now);
            }
        } else if (claim.timestampMillis() - now > MAX_SKEW_MILLIS) {
            throw S3Error.ACCESS_DENIED.failure("Request is not valid yet: it is dated %s", claim.timestamp());
        } else if (now - claim.timestampMillis() > claim.expiresSeconds() * 1000) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Request has expired: it is dated %s and was good for %d seconds",
                    claim.timestamp(), claim.expiresSeconds());
        }
    }

    /** Someone on the network could have added an unsigned x-amz header, which changes what the operation does. */
    private static void checkSignedHeaders(Claim claim, HttpFields headers) {
        List<String> signed = claim.signedHeaders();
        if (!signed.contains("host")) {
            throw S3Error.ACCESS_DENIED.failure("The host header is not among the signed headers; sign it");
        }
        for (HttpField field : headers) {
            String name = field.getLowerCaseName();
            if (name.startsWith("x-amz-")
                    && !signed.contains(name)
                    && !MAY_BE_UNSIGNED.contains(name)
                    && !(claim.presigned() && name.equals(Claim.CONTENT_SHA256))) {
                throw S3Error.ACCESS_DENIED.failure("The header %s is there but not signed; sign it", name);
            }
        }
    }

    /** The signing key when the signature is valid, else null. */
    private SecretKey verify(String method, RequestTarget target, HttpFields headers, Claim claim, String secret) {
        SecretKey key = signingKeys.of(secret, claim.scope());
        for (Charset charset : CanonicalRequest.charsets(headers)) {
            for (String path : CanonicalRequest.paths(target)) {
                String toSign = Claim.ALGORITHM
                        + '\n'
                        + claim.timestamp()
                        + '\n'
                        + claim.scope().text()
                        + '\n'
                        + CanonicalRequest.hash(method, path, target, headers, claim, charset);
                if (Crypto.same(Crypto.hex(Crypto.hmac(key, toSign)), claim.signature())) {
                    return key;
                }
            }
        }
        return null;
    }

    private static RuntimeException signedTwice() {
        return S3Error.INVALID_ARGUMENT.failure(
                "Only one auth mechanism allowed: the request is signed in its header and in its query;"
                        + " leave one of them out");
    }

    private static RuntimeException tooSkewed(String time, long now) {
        return S3Error.REQUEST_TIME_TOO_SKEWED
                .failure(
                        "The request's time %s and that of the server differ by more than 15 minutes; set the clock",
                        time)
                .with("RequestTime", time)
                .with("ServerTime", Instant.ofEpochMilli(now))
                .with("MaxAllowedSkewMilliseconds", MAX_SKEW_MILLIS);
    }

    private static RuntimeException notServed() {
        return S3Error.INVALID_REQUEST.failure(
                "The authorization mechanism you have provided is not supported: the request is signed with Signature"
                        + " Version 2. Sign with Version 4 (%s): 'aws configure set s3.signature_version s3v4' for awscli,"
                        + " Config(signature_version='s3v4') for boto3. Version 2 is served where the gateway has %s=true",
                Claim.ALGORITHM, S3Settings.OLD_SIGNATURES.name());
    }
}
