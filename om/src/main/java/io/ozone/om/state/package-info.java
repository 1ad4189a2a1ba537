/**
 * OM's replicated state: all tables ({@link io.ozone.om.state.OmTables}), row keys ({@link io.ozone.om.state.Rows}),
 * valid names ({@link io.ozone.om.state.Names}), usage and quotas ({@link io.ozone.om.state.Quotas}), and the kinds of
 * write session ({@link io.ozone.om.state.SessionKind}).
 *
 * <p>Commands and queries pass in their transaction or reader; nothing here holds state of its own.
 */
package io.ozone.om.state;
