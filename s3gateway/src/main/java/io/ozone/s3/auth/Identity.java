package io.ozone.s3.auth;

import io.ozone.access.Principal;
import io.ozone.access.Rights;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.Question;
import io.ozone.client.RequestOrigin;
import io.ozone.client.S3Secret;
import io.ozone.s3.auth.Credentials.Credential;
import io.ozone.s3.http.AccessBasis;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.iam.Paths;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.IdentityRow;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.SecretKey;

/** The verified sender of a request, or an anonymous one. */
public final class Identity {
    /** Name of anonymous callers in logs and as owner of objects. A user of this name is not anonymous. */
    private static final String ANONYMOUS = "anonymous";

    private final String user;
    private final ObjectStore store;
    private final SecretKey signingKey;
    private final Claim claim;
    private final S3Secret secret;
    private final IdentityRow key;
    private final Session session;
    /** Shared by the copies for one request, so that all see the rights that are read again after its body. */
    private final AtomicReference<Rights> rights;

    private Identity(Identity other, ObjectStore store) {
        this.user = other.user;
        this.store = store;
        this.signingKey = other.signingKey;
        this.claim = other.claim;
        this.secret = other.secret;
        this.key = other.key;
        this.session = other.session;
        this.rights = other.rights;
    }

    /** @param session null = none */
    Identity(Credential credential, SecretKey signingKey, Claim claim, Session session) {
        this.user = credential.user();
        this.store = credential.store();
        this.signingKey = signingKey;
        this.claim = claim;
        this.secret = credential.secret();
        this.key = credential.key();
        this.session = session;
        this.rights = new AtomicReference<>(credential.rights());
    }

    /** The sender of an unsigned request. @param store with the gateway's own permissions */
    static Identity anonymous(ObjectStore store) {
        Claim nothing = new Claim("", Scope.NONE, List.of(), "", "", 0, Claim.UNSIGNED_PAYLOAD, false, 0);
        Credential nobody =
                new Credential(ANONYMOUS, null, IdentityRow.getDefaultInstance(), Rights.NONE, store.as(ANONYMOUS), 0);
        return new Identity(nobody, null, nothing, null);
    }

    /** The same sender, with the store bound to one request. */
    public Identity forRequest(RequestOrigin request) {
        return new Identity(this, store.forRequest(request));
    }

    /** The same sender, whose store acts only on the buckets for which the request was authorized. */
    public Identity boundTo(AccessBasis basis) {
        return new Identity(this, store.boundTo(basis::bucketId).expectingSnapshots(basis::expectsSnapshots));
    }

    /** The policies of the user or role, without the session policy. */
    public Rights rights() {
        return rights.get();
    }

    void update(Rights current) {
        rights.set(current);
    }

    /** The row of the user's access key; empty for roles. */
    public IdentityRow key() {
        return key;
    }

    public Optional<AssumedRole> role() {
        return Optional.ofNullable(session == null ? null : session.role());
    }

    /** Whether the caller has signed in to the console. */
    public boolean isInConsole() {
        return session != null && session.console();
    }

    /** When the session began; empty = the caller uses an access key, or has signed in to the console with one. */
    public Optional<Instant> sessionStart() {
        return Optional.ofNullable(session)
                .filter(known -> known.role() != null || !known.console())
                .map(known -> Instant.ofEpochMilli(
                        known.role() == null
                                ? known.issuedMillis()
                                : known.role().issuedMillis()));
    }

    /** When the session ends; empty = the caller uses an access key. */
    public Optional<Instant> sessionEnd() {
        return Optional.ofNullable(session).map(known -> Instant.ofEpochMilli(known.expiresMillis()));
    }

    /**
     * Whether a bucket of this owner is in the account that the caller expects. A user with default rights is a tenant,
     * so its account has only its own buckets.
     */
    public boolean findsInAccount(String owner, String account) {
        return account.equals(owner)
                || (account.equals(Arns.ACCOUNT) && (!rights().hasDefaultRights() || owner.equals(user())));
    }

    /** Whether the request is not signed. */
    public boolean isAnonymous() {
        return signingKey == null;
    }

    /** Whether the request is signed with temporary credentials. */
    public boolean isSession() {
        return session != null;
    }

    /** Name of the session; empty = none. */
    public String sessionName() {
        return session == null ? "" : session.name();
    }

    public Principal asPrincipal() {
        return new Principal(rights(), session == null ? null : session.policy());
    }

    /** Whether the session's and the key's policy allow it. The user's own permissions are checked elsewhere. */
    public boolean isWithinSession(Question question) {
        return asPrincipal().isWithinSession(question);
    }

    /** Whether a Deny statement of the caller's own policies or of the session policy applies. */
    public boolean isDenied(Question question) {
        return asPrincipal().isDenied(question);
    }

    /** The user's secret; for a session, the one that created it. Null for roles. */
    S3Secret secret() {
        return secret;
    }

    /** Null = the request is not signed with temporary credentials. */
    Session session() {
        return session;
    }

    /** Whether this secret made the request's signature. */
    boolean isSignedWith(String candidate, SigningKeys keys) {
        return !candidate.isEmpty() && keys.of(candidate, claim.scope()).equals(signingKey);
    }

    /** Whether the signature is in the query. */
    public boolean isPresigned() {
        return claim.presigned();
    }

    /** Value of {@code s3:signatureversion}; null = not signed. */
    public String signatureVersion() {
        if (isAnonymous()) {
            return null;
        }
        return claim.scope().equals(Scope.NONE) ? "AWS" : Claim.ALGORITHM;
    }

    /** Time of the signature; 0 = unknown, as with Signature Version 2 in a query. */
    public long signedMillis() {
        return claim.scope().equals(Scope.NONE) && claim.presigned() ? 0 : claim.timestampMillis();
    }

    /** The user's name, or the role's ARN. */
    public String user() {
        return user;
    }

    /** The ARN of the user or role with its path, and without the account. */
    public String arn() {
        IdentityRow principal = rights().principal();
        return principal.getName().isEmpty() ? Arns.user(user) : Paths.principalArn(principal);
    }

    /** The secret that the client has signed with, which also encrypts the bodies of MinIO's admin API. */
    public String clientSecret() {
        return session == null ? secret.secret() : session.secret();
    }

    /** The region that the request was signed for. */
    public String region() {
        return claim.scope().region();
    }

    /** The store with this user's permissions. */
    public ObjectStore store() {
        return store;
    }

    /** Removes signature parameters from the query and turns others into headers. Call it once. */
    public void readQuery(Exchange exchange) {
        if (isAnonymous()) {
            return;
        }
        if (claim.scope().equals(Scope.NONE)) {
            // Version 2 covers only the parameters that stand for headers, and none in the URL of a form.
            if (claim.presigned() && exchange.form() == null) {
                exchange.takeHeadersFromQuery(Set.of());
            }
            exchange.target(exchange.target().without(SignatureV2.PARAMETERS));
        } else if (claim.presigned()) {
            exchange.takeHeadersFromQuery(QueryClaim.PARAMETERS);
        }
    }

    /** The signed payload hash in hex, or a constant such as UNSIGNED-PAYLOAD. */
    public String payloadHash() {
        return claim.payloadHash();
    }

    /** Verifies the chunks of this request's body; one for each body. */
    public ChunkSigner chunkSigner() {
        return new ChunkSigner(signingKey, claim);
    }
}
