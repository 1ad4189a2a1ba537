/**
 * The leader's checks and preparation of a command before it enters the log. Start with
 * {@link io.ozone.om.admission.Admission}.
 */
package io.ozone.om.admission;
