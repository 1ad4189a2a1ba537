/**
 * {@code ozone backup fetch}: copies keys from an opened backup into the live cluster, through the client's API. Start
 * with {@code Fetch}; {@code KeyPlan} decides what is written.
 */
@NullMarked
package io.ozone.cluster.fetch;

import org.jspecify.annotations.NullMarked;
