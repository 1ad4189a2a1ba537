/**
 * Keeps a write from taking effect when what it was based on has changed. Start with
 * {@link io.ozone.om.write.StaleWrites}; {@code WriteBasis} has the rules.
 */
package io.ozone.om.write;
