/** Runs other S3 stores on loopback, as sources of imports. {@code testing/install-programs} installs them. */
package io.ozone.harness.store;
