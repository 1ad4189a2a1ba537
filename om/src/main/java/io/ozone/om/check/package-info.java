/**
 * The conditions that hold between OM's rows, which simulations and tools check. Start with
 * {@link io.ozone.om.check.Invariants}.
 */
package io.ozone.om.check;
