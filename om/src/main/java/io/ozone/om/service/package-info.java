/**
 * The gRPC services of OM. Start with {@link io.ozone.om.service.OmService}: a command passes the packages
 * {@code admission} and {@code write} on its way to the log, and {@link io.ozone.om.service.BlockLocator} adds the
 * locations of blocks to replies. Nothing here blocks a thread; a call continues on the thread that completes its
 * previous step.
 */
package io.ozone.om.service;
