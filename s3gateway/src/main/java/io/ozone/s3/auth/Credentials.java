package io.ozone.s3.auth;

import io.ozone.access.Rights;
import io.ozone.client.Identities;
import io.ozone.client.S3Secret;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.RecentAnswers;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IamProvider;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.PrincipalRows;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A short-lived cache of secrets and rights, by access id or role. When a signature does not match, the secret is
 * loaded again before the request is refused, so a new secret works at once. A revoked one works until its cache entry
 * expires.
 */
final class Credentials {
    private static final int MAX_KEPT = 100_000;
    private static final int MAX_ROLES = 10_000;
    private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /**
     * @param user a user's name or a role's ARN
     * @param secret null for a role
     * @param store with the permissions of that user
     */
    record Credential(
            String user, S3Secret secret, IdentityRow key, Rights rights, ObjectStore store, long loadedNanos) {

        /** For the session of a role that this key has assumed. */
        Credential through(IamAccessKey parent) {
            return new Credential(user, secret, key, rights.through(parent), store, loadedNanos);
        }

        /** For a caller who knows only the former secret. What it signs or requests must end with that secret. */
        Credential asFormer() {
            return new Credential(
                    user, new S3Secret(secret.accessId(), secret.former(), user), key, rights, store, loadedNanos);
        }
    }

    private final ObjectStore store;
    private final Clock clock;
    private final KeyUses uses;
    private final RecentAnswers<Credential> keys;
    private final RecentAnswers<Optional<Credential>> roles;
    /** One entry with all providers, so that tokens with invented issuers cost OM nothing. */
    private final RecentAnswers<Map<String, IamProvider>> providers;

    Credentials(ObjectStore store, Duration keepTime, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.uses = new KeyUses(clock);
        this.keys = new RecentAnswers<>(MAX_KEPT, keepTime, clock, this::load);
        this.roles = new RecentAnswers<>(MAX_ROLES, keepTime, clock, this::loadRole);
        this.providers = new RecentAnswers<>(1, keepTime, clock, all -> loadProviders());
    }

    void forget() {
        keys.forgetAll();
        roles.forgetAll();
        providers.forgetAll();
    }

    void forgetRole(String name) {
        roles.forget(name);
    }

    void forget(String accessId) {
        keys.forget(accessId);
    }

    /**
     * What the check makes of the secret; null when it makes nothing of any.
     *
     * @param check asked once more, with a newer secret, before that is said
     * @throws io.ozone.s3.error.S3Exception InvalidAccessKeyId, also for a key that is inactive or has expired
     */
    <T> T find(String accessId, Function<Credential, T> check) {
        Credential credential = keys.get(accessId);
        T found = check.apply(credential);
        if (found == null && clock.nanos() - credential.loadedNanos() >= FRESH_NANOS) {
            keys.forget(accessId);
            credential = keys.get(accessId);
            found = check.apply(credential);
        }
        if (found != null) {
            requireActive(credential.key());
            uses.record(credential.key(), credential.store());
        }
        return found;
    }

    private void requireActive(IdentityRow row) {
        IamAccessKey key = row.getKey();
        if (key.getInactive()) {
            throw S3Error.INVALID_ACCESS_KEY_ID.failure(
                    "The access key '%s' is inactive; an administrator can activate it", row.getName());
        }
        if (key.getExpiresMillis() != 0 && clock.millis() >= key.getExpiresMillis()) {
            throw S3Error.INVALID_ACCESS_KEY_ID.failure(
                    "The access key '%s' expired at %s; ask an administrator for a new one",
                    row.getName(), Instant.ofEpochMilli(key.getExpiresMillis()));
        }
    }

    private Credential load(String accessId) {
        Identities.Signer signer;
        try {
            signer = store.identities().signer(accessId);
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.ACCESS_ID_NOT_FOUND) {
                throw S3Error.INVALID_ACCESS_KEY_ID.failure(
                        "The access key id '%s' is not known; get a key from an administrator, or with"
                                + " 'ozone s3 getsecret'",
                        accessId);
            }
            throw e;
        }
        String user = signer.secret().user();
        PrincipalRows rows = signer.principal();
        return new Credential(user, signer.secret(), rows.getKey(), Rights.of(rows), store.as(user), clock.nanos());
    }

    Optional<IamProvider> provider(String issuer) {
        return Optional.ofNullable(providers.get("").get(issuer));
    }

    private Map<String, IamProvider> loadProviders() {
        return new Iam(store.identities(), clock)
                .run(rows -> rows.all(Kind.PROVIDER)).stream()
                        .map(IdentityRow::getProvider)
                        .collect(Collectors.toMap(IamProvider::getIssuer, provider -> provider));
    }

    Optional<Credential> role(String name) {
        return roles.get(name);
    }

    private Optional<Credential> loadRole(String name) {
        PrincipalRows rows = store.identities().principal(Kind.ROLE.row(name));
        String arn = Kind.ROLE.arn(name);
        return rows.hasPrincipal()
                ? Optional.of(new Credential(arn, null, rows.getKey(), Rights.of(rows), store.as(arn), clock.nanos()))
                : Optional.empty();
    }
}
