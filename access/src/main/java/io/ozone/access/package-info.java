/** Who may do what. {@link io.ozone.access.Access} decides, from facts that its callers fetch. */
@NullMarked
package io.ozone.access;

import org.jspecify.annotations.NullMarked;
