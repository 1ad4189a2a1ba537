/**
 * Follows the buckets of another Ozone cluster by rounds, and serves them to one. Start with {@link
 * io.ozone.s3.mirror.site.SiteJob}, and with {@link io.ozone.s3.mirror.site.SiteService} for the source.
 */
@NullMarked
package io.ozone.s3.mirror.site;

import org.jspecify.annotations.NullMarked;
