/** The part of the rewriter that runs in gateways: it copies blocks, and proves the copies. See docs/design/rewriting.md. */
@NullMarked
package io.ozone.client.rewrite;

import org.jspecify.annotations.NullMarked;
