/** Calls to other S3 stores, with the AWS SDK. A module that uses this package must itself depend on the SDK. */
@NullMarked
package io.ozone.server.s3;

import org.jspecify.annotations.NullMarked;
