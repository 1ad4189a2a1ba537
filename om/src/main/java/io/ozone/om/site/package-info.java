/**
 * Shows a bucket's rows and settings in the form in which a second site copies and compares them. Start with {@link
 * io.ozone.om.site.RowListing}.
 */
@NullMarked
package io.ozone.om.site;

import org.jspecify.annotations.NullMarked;
