/** The commands that form a family of OM groups, and move buckets between them. They write rows as they are stored. */
@NullMarked
package io.ozone.om.command.group;

import org.jspecify.annotations.NullMarked;
