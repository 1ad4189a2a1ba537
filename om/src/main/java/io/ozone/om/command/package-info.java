/**
 * The replicated commands, which change the namespace. Each command is one class with one {@code apply}, in a package
 * for its noun. {@link io.ozone.om.command.OmStateMachine} lists them all.
 *
 * <p>An {@code apply} depends only on rows, its arguments and its {@link io.ozone.raft.state.Stamp}: every replica runs
 * it and must end with the same rows. The leader's admission has put names, limits, owners, replication and blocks into
 * the command. What depends on the order of the log is decided here: existence, quotas and conditions.
 *
 * <p>Ids and sessions are command numbers. A command that can't be done throws a {@link io.ozone.om.state.Refusal}, and
 * its rows are dropped.
 */
package io.ozone.om.command;
