/** The messages that concurrent calls share. {@code rpc.CallBatcher} fills them. */
@NullMarked
package io.ozone.common.batch;

import org.jspecify.annotations.NullMarked;
