/**
 * Which buckets this group serves, and the layers that keep commands and background tasks away from the rows of all
 * others.
 */
@NullMarked
package io.ozone.om.home;

import org.jspecify.annotations.NullMarked;
