/** {@code ozone status}, and the commands for whole nodes, which decide by the same observations. */
@NullMarked
package io.ozone.cli.status;

import org.jspecify.annotations.NullMarked;
