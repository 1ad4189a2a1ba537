package io.ozone.access;

import org.jspecify.annotations.Nullable;

/** The facts about a bucket or an object. A decision asks only for those it needs, because each may cost a call. */
public interface Resource {
    /** How a request meets its resource. */
    enum Kind {
        BUCKET,
        OBJECT,
        /** The request writes the object, new or over an existing one. */
        NEW_OBJECT
    }

    /** @param acl as {@link Acl#text}; null = only the owner has access */
    record ObjectRules(String owner, @Nullable String acl) {}

    Kind kind();

    BucketRules bucket();

    /** Null = the object does not exist. */
    @Nullable
    ObjectRules object();

    /** Whether the request names an upload that its caller has begun. */
    boolean isOwnUpload();

    /** What OM's own rules say: {@link Rule#NATIVE_GRANT}, {@link Rule#NATIVE_CREATE} or {@link Rule#NO_GRANT}. */
    Rule byNativeRules();
}
