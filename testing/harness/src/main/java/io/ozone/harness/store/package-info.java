/** Runs other S3 stores on loopback, as sources of imports. {@code testing/install-programs} installs them. */
@NullMarked
package io.ozone.harness.store;

import org.jspecify.annotations.NullMarked;
