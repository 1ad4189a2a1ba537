/**
 * The commands for remotes and mirrors. {@link io.ozone.om.command.mirror.MirroredTx} decides who may write to a
 * mirror, and gives copied versions their source's ids and times.
 */
@NullMarked
package io.ozone.om.command.mirror;

import org.jspecify.annotations.NullMarked;
