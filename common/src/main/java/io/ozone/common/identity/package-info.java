/** What OM and the S3 gateway must agree on about users, groups, roles and policies. */
@NullMarked
package io.ozone.common.identity;

import org.jspecify.annotations.NullMarked;
