/** What clients of S3 share: the load generator and backups. */
@NullMarked
package io.ozone.common.s3;

import org.jspecify.annotations.NullMarked;
