/**
 * Ends the S3 permissions of former owners and writers. Rows can still name these users, because {@code apply} must
 * write what earlier releases write. Start with {@link io.ozone.om.owner.ObjectOwners}.
 */
@NullMarked
package io.ozone.om.owner;

import org.jspecify.annotations.NullMarked;
