/**
 * Observes a cluster from outside and says what is wrong with it, for {@code ozone status}, the web console and Recon.
 * Start with {@link io.ozone.server.status.ClusterWatch}.
 */
@NullMarked
package io.ozone.server.status;

import org.jspecify.annotations.NullMarked;
