/** Recon: what is wrong in a cluster, and where its space is. It only reads. Start at {@link io.ozone.recon.Recon}. */
package io.ozone.recon;
