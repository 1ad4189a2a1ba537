/**
 * {@link io.ozone.common.storage.PrivateDirectories} keeps the directories of daemons private.
 * {@link io.ozone.common.storage.Space} adds up the space of disks.
 */
package io.ozone.common.storage;
