/**
 * Policies in JSON: {@link io.ozone.access.policy.BucketPolicy} for buckets,
 * {@link io.ozone.access.policy.IdentityPolicy} for users, roles and sessions, and
 * {@link io.ozone.access.policy.TrustPolicy} for those who may assume a role.
 */
package io.ozone.access.policy;
