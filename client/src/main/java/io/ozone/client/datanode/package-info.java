/**
 * What reads and writes share: the calls to datanodes with hints about their state
 * ({@link io.ozone.client.datanode.Datanodes}), options, and the budget of memory. Programs must not use this package.
 */
package io.ozone.client.datanode;
