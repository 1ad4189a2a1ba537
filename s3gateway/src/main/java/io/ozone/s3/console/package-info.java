/**
 * The web console at {@code /console/} of the gateway's console port; see docs/design/console.md. {@link
 * io.ozone.s3.console.Console} routes the requests. The pages are in the resources of this package.
 */
@NullMarked
package io.ozone.s3.console;

import org.jspecify.annotations.NullMarked;
