package io.ozone.simulation;

import com.google.protobuf.MessageLite;
import io.ozone.raft.state.CallId;

/**
 * An entry of the log.
 *
 * @param call id of the command's call; null when there is no command
 * @param command null in the first entry of a leader's term
 */
public record SimulatedEntry<C extends MessageLite>(long term, long index, CallId call, long timeMillis, C command) {}
