/** The commands of the rewriter. They write below the snapshots, keep generations, and send no events. */
@NullMarked
package io.ozone.om.command.rewrite;

import org.jspecify.annotations.NullMarked;
