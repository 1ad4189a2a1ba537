/** Clusters with several OM groups. */
package io.ozone.integration.group;
