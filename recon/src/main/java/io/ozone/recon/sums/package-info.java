/**
 * Sums and indexes over OM's rows. {@link io.ozone.recon.sums.SummingStore} keeps them current, and
 * {@link io.ozone.recon.sums.NamespaceView} reads them.
 */
package io.ozone.recon.sums;
