/**
 * Users, groups, roles, policies and access keys; see docs/design/access.md. {@link io.ozone.s3.iam.Iam} reads and
 * changes them, for the IAM API and the command line. {@link io.ozone.access.Rights} is what their policies allow.
 */
@NullMarked
package io.ozone.s3.iam;

import org.jspecify.annotations.NullMarked;
