/** What the leader of one OM group does with the others: it moves buckets, reports them, and reads the root's rows. */
@NullMarked
package io.ozone.om.group;

import org.jspecify.annotations.NullMarked;
