/** Mirrors, with Ozone and with other stores as their sources. */
package io.ozone.integration.mirror;
