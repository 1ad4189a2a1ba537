/**
 * Who may do what with a bucket and its objects: {@link io.ozone.s3.access.BucketAuthorizer} fetches the bucket's
 * owner, policy, ACLs and public access block, with which {@link io.ozone.access.Access} decides.
 */
package io.ozone.s3.access;
