/** The commands that finish an upgrade or a restore. They concern all daemons of a cluster. */
@NullMarked
package io.ozone.cli.upgrade;

import org.jspecify.annotations.NullMarked;
