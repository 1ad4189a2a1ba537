/** Small erasure codes, their fallback to three replicas, and the rewriter, in whole clusters. */
package io.ozone.integration.rewrite;
