/**
 * What the leader knows about files that are being written: their leases, their lengths at the datanodes, and their
 * recovery. Start with {@link io.ozone.om.openfile.FileRecovery}.
 */
package io.ozone.om.openfile;
