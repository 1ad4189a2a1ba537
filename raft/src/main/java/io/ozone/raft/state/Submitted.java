package io.ozone.raft.state;

import com.google.protobuf.MessageLite;
import org.jspecify.annotations.NullMarked;

/** A command with the call that has submitted it. */
@NullMarked
public record Submitted<C extends MessageLite>(CallId call, C command) {}
