/**
 * The cluster version: one number that says which formats and rules the daemons use. Start with
 * {@link io.ozone.common.version.ClusterVersion}.
 */
@NullMarked
package io.ozone.common.version;

import org.jspecify.annotations.NullMarked;
