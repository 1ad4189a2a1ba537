/**
 * {@code ozone iam}. The commands call OM as its administrator, and use the gateway's package {@code io.ozone.s3.iam}
 * as a library. Start with {@code IamCommands}.
 */
@NullMarked
package io.ozone.cli.iam;

import org.jspecify.annotations.NullMarked;
