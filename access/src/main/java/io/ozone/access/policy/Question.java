package io.ozone.access.policy;

import java.util.List;

/** One action on one resource, for a policy to decide. */
public interface Question {
    /** Principal of the log delivery service. */
    String LOGGING_SERVICE = "logging.s3.amazonaws.com";

    /** A user's name or a role's ARN; null = the caller is anonymous or a service. */
    String user();

    /** Principal of the calling service, or the ARN of the provider of a web identity; null = neither. */
    default String service() {
        return null;
    }

    /** Such as {@code s3:GetObject}. */
    String action();

    /** {@code bucket}, {@code bucket/key} for an object, or an ARN for the actions of IAM and STS. */
    String resource();

    /** For a user, group, role or policy, the ARN without its path. */
    default String resourceByName() {
        return resource();
    }

    /**
     * The request's values of a condition key; empty = none.
     *
     * @param name of the tag or claim, for condition keys that include one; else empty
     */
    List<String> values(ConditionKey key, String name);

    /** Whether the object's tags were set for earlier content. May be false until a tag was asked for. */
    default boolean hasOutdatedTags() {
        return false;
    }

    /** Whether the resource stands for all names that begin with it. An Allow must cover each, and a Deny any. */
    default boolean isPrefix() {
        return false;
    }

    /**
     * Whether a condition on a key with an unknown value is taken to hold; null = its values decide.
     *
     * @param allows whether the condition's statement is an Allow
     */
    default Boolean assumed(ConditionKey key, String name, boolean allows) {
        return null;
    }
}
