/**
 * Backups of OM and SCM. {@link io.ozone.backup.Backup} writes one, {@link io.ozone.backup.Restore} restores it, and
 * {@link io.ozone.backup.Archive} has the format. See docs/design/backups.md.
 */
@NullMarked
package io.ozone.backup;

import org.jspecify.annotations.NullMarked;
