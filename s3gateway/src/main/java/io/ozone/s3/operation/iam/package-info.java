/** AWS' IAM API. {@link io.ozone.s3.operation.iam.IamOperations} lists its operations. */
@NullMarked
package io.ozone.s3.operation.iam;

import org.jspecify.annotations.NullMarked;
