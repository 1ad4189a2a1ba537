/** Recon's copy of OM's store, which follows OM's log. Start at {@link io.ozone.recon.copy.Copies}. */
package io.ozone.recon.copy;
