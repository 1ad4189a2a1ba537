/**
 * {@code ozone mirror}: remotes, and the buckets that follow them. Start at
 * {@link io.ozone.cli.mirror.MirrorCommands}.
 */
@NullMarked
package io.ozone.cli.mirror;

import org.jspecify.annotations.NullMarked;
