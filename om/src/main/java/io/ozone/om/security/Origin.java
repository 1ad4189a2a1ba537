package io.ozone.om.security;

import io.ozone.access.policy.ConditionKey;
import io.ozone.server.audit.AuditedCalls;
import io.ozone.server.security.Identity;
import io.ozone.wire.security.IamGrant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a call has reached OM.
 *
 * @param iam null = the caller has no access key
 * @param address of the client; empty = not known
 */
@NullMarked
public record Origin(@Nullable IamGrant iam, Supplier<String> address, boolean encrypted) {
    private static final String AUTH_TYPE = "OZONE-RPC";

    /** Of the call that this thread serves. */
    public static Origin ofCall() {
        Optional<Identity> proven = Identity.ofCall();
        return new Origin(
                proven.filter(Identity::hasAccessKey)
                        .map(caller -> caller.grant().getIam())
                        .orElse(null),
                AuditedCalls.addressOfCall(),
                proven.isPresent());
    }

    /** As {@link io.ozone.access.Sender.Values}. */
    @Nullable
    List<String> values(ConditionKey key, String name) {
        return switch (key) {
            case SOURCE_IP ->
                address.get().isEmpty() ? List.of() : List.of(address.get().replaceFirst("%.*", ""));
            case SECURE_TRANSPORT -> List.of(Boolean.toString(encrypted));
            case AUTH_TYPE -> List.of(AUTH_TYPE);
            default -> null;
        };
    }
}
