package io.ozone.access.policy;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Names in one bucket that a policy treats alike: those of a resource, or of a condition on {@code s3:prefix}. */
@NullMarked
public final class NamePattern {
    /** What the pattern has before the name of a key. */
    private final String bucket;

    private final Glob pattern;

    NamePattern(String bucket, Glob pattern) {
        this.bucket = bucket;
        this.pattern = pattern;
    }

    public boolean matches(String name) {
        return pattern.matches(bucket + name);
    }

    /** A name that matches, unless a wildcard spans the name of the bucket. */
    public String example() {
        String whole = pattern.example();
        return bucket.isEmpty() ? whole : whole.substring(whole.indexOf('/') + 1);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NamePattern names && bucket.equals(names.bucket) && pattern.equals(names.pattern);
    }

    @Override
    public int hashCode() {
        return pattern.hashCode();
    }
}
