package io.ozone.om.service;

import com.google.protobuf.ByteString;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.wire.security.AccessGrant;
import io.ozone.wire.security.UserAccess;
import java.time.Duration;

/** Makes the access tokens that users get when they have proved who they are. */
public final class AccessTokens {
    private final SecretKeys keys;
    private final Credentials credentials;
    private final long lifetimeMillis;
    private final Clock clock;

    /** @param credentials of this OM */
    public AccessTokens(SecretKeys keys, Credentials credentials, Duration lifetime, Clock clock) {
        this.keys = keys;
        this.credentials = credentials;
        this.lifetimeMillis = lifetime.toMillis();
        this.clock = clock;
    }

    /**
     * @param grant says who the user is; its time is set here
     * @param longestMillis the token is valid no longer than this
     */
    UserAccess issue(AccessGrant.Builder grant, long longestMillis) {
        long lifetime = Math.min(lifetimeMillis, longestMillis);
        return UserAccess.newBuilder()
                .setToken(keys.sign(
                        Purpose.ofAccess(grant),
                        grant.setExpiresMillis(clock.millis() + lifetime).build()))
                .setLifetimeMillis(lifetime)
                .setUser(grant.getUser())
                .setRootFingerprint(rootFingerprint())
                .build();
    }

    ByteString rootFingerprint() {
        return ByteString.copyFrom(
                Credentials.fingerprint(credentials.trust().roots().get(0)));
    }
}
