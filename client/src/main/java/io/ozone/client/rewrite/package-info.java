/** The part of the rewriter that runs in gateways: it copies blocks and proves the copies. */
@NullMarked
package io.ozone.client.rewrite;

import org.jspecify.annotations.NullMarked;
