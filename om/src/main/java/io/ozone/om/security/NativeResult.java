package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.access.BucketRules;
import io.ozone.access.Rule;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Refusal;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What native entries and owners say about some demands.
 *
 * @param decision null = ACLs are off
 * @param refusal null = they allow all
 */
@NullMarked
record NativeResult(@Nullable Decision decision, @Nullable Refusal refusal) {
    static final NativeResult NO_GRANT =
            new NativeResult(null, new Refusal(ErrorCode.PERMISSION_DENIED, "No native entry allows it"));

    static NativeResult of(
            Actor actor, Reader rows, Message message, @Nullable BucketRules rules, List<Demand> demands) {
        if (!actor.options().hasAcls()) {
            return actor.isNative() ? new NativeResult(null, null) : NO_GRANT;
        }
        Decision decision = new Decision(actor, rows, message, rules);
        try {
            demands.forEach(decision::require);
            return new NativeResult(decision, null);
        } catch (Refusal refusal) {
            return new NativeResult(decision, refusal);
        }
    }

    boolean allows() {
        return refusal == null;
    }

    boolean allowsOnlyNew() {
        return decision != null && decision.allowsOnlyNew();
    }

    boolean allowsOnlyOwn() {
        return decision != null && decision.allowsOnlyOwn();
    }

    void require() {
        if (refusal != null) {
            throw refusal;
        }
    }

    Rule rule() {
        return !allows() ? Rule.NO_GRANT : allowsOnlyNew() ? Rule.NATIVE_CREATE : Rule.NATIVE_GRANT;
    }

    String reason() {
        if (refusal != null) {
            return refusal.code() == ErrorCode.KEY_NOT_FOUND
                    ? "The key does not exist, and the user would inherit no right to it"
                    : String.valueOf(refusal.getMessage());
        }
        return decision == null
                ? "ozone.acl.enabled is off, so OM checks no permissions"
                : decision.ground() + (allowsOnlyNew() ? ". The user may create this key, but not replace it" : "");
    }
}
