/**
 * Policies in JSON: {@link io.ozone.s3.policy.BucketPolicy} for buckets, {@link io.ozone.s3.policy.IdentityPolicy} for
 * temporary credentials, and {@link io.ozone.s3.policy.PostPolicy} for upload forms. {@link io.ozone.s3.policy.Json}
 * parses all of them.
 */
package io.ozone.s3.policy;
