package io.ozone.om.service;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.secret.StoredSecrets;
import io.ozone.om.security.IamGrants;
import io.ozone.om.state.OmTables;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.security.AccessGrant;
import io.ozone.wire.security.IamGrant;
import io.ozone.wire.security.KeyLoginRequest;
import io.ozone.wire.security.UserAccess;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives access tokens to the callers whom a gateway has authenticated. */
@NullMarked
public final class KeyLogins {
    /** The token is a header of each call, and gRPC takes 8 KB of headers in base64. */
    private static final int MAX_GRANT_BYTES = 5 << 10;

    private final CommandLog<?, ?> node;
    private final StoredSecrets secrets;
    private final AccessTokens access;

    public KeyLogins(CommandLog<?, ?> node, StoredSecrets secrets, AccessTokens access) {
        this.node = node;
        this.secrets = secrets;
        this.access = access;
    }

    CompletableFuture<UserAccess> logIn(KeyLoginRequest request) {
        ClusterVersion.requireActive("Signing in with an access key", ClusterVersion.ONE_ACCESS_MODEL, node.version());
        if (request.getIam().getSerializedSize() > MAX_GRANT_BYTES) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The policy, tags and claims of the session have %d bytes, and native calls take %d; use fewer",
                    request.getIam().getSerializedSize(), MAX_GRANT_BYTES);
        }
        return node.readBarrier().thenApply(current -> {
            try (Snapshot rows = node.store().snapshot()) {
                long now = Clock.SYSTEM.millis();
                IamGrant grant = request.getIam().toBuilder()
                        .setSecretDigest(digest(rows, request))
                        .build();
                IamGrants.requireValid(rows, request.getUser(), grant, now);
                return access.issue(
                        AccessGrant.newBuilder().setUser(request.getUser()).setIam(grant), millisLeft(grant, now));
            }
        });
    }

    /** Until the session expires. */
    static long millisLeft(IamGrant grant, long nowMillis) {
        return grant.getExpiresMillis() == 0 ? Long.MAX_VALUE : grant.getExpiresMillis() - nowMillis;
    }

    /** Empty = the secret is not the key's, or there is no key. */
    private ByteString digest(Reader rows, KeyLoginRequest request) {
        S3Secret row =
                rows.get(OmTables.S3_SECRETS, request.getIam().getAccessId()).orElse(null);
        if (row != null && row.getSealed().isEmpty()) {
            throw ErrorCode.NOT_READY.failure("OM has not encrypted the secrets of this cluster yet");
        }
        return Stream.ofNullable(row)
                .flatMap(stored ->
                        Stream.of(stored.getSealed(), stored.getFormer().getSealed()))
                .filter(bytes -> secrets.isSecret(request.getIam().getAccessId(), bytes, request.getSecret()))
                .findFirst()
                .map(IamGrants::digest)
                .orElse(ByteString.EMPTY);
    }
}
