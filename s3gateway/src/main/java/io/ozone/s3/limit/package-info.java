/**
 * Limits on the requests and bytes a second of users, roles and buckets; see docs/operating/rate-limits.md. Start with
 * {@link io.ozone.s3.limit.Throttle}, which applies them to one request.
 */
@NullMarked
package io.ozone.s3.limit;

import org.jspecify.annotations.NullMarked;
