/**
 * Parts that all daemons share: settings, metrics, periodic tasks, durable files, and the identity file of a storage
 * directory. The packages {@code rpc} and {@code console} have the servers. Each daemon creates its own instances, and
 * nothing here is static, so a whole cluster can run in one process.
 */
package io.ozone.server;
