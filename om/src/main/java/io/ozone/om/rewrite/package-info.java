/**
 * What the rewriter does to rows; see docs/design/rewriting.md. Passes mark blocks, {@link
 * io.ozone.om.rewrite.RewriteQueue} lists the marked rows, and {@link io.ozone.om.rewrite.Rewrite} says what a marked
 * block needs. The leader and {@code apply} use the same functions.
 */
@NullMarked
package io.ozone.om.rewrite;

import org.jspecify.annotations.NullMarked;
