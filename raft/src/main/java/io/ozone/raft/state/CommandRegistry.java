package io.ozone.raft.state;

import com.google.protobuf.MessageLite;
import io.ozone.kv.Tx;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Maps each {@code oneof} case of a command to its handler; {@link ReplicatedState#apply} dispatches through it.
 * Construction fails when a case has no handler or two, so one test that builds the registry proves it complete.
 *
 * @param <C> the command message with the oneof
 * @param <E> the generated enum of its cases; the case number 0 ({@code …_NOT_SET}) has no handler
 * @param <R> the reply message
 */
public final class CommandRegistry<C extends MessageLite, E extends Enum<E>, R extends MessageLite> {
    private final Function<C, E> caseOf;
    private final Map<E, Handler<C, R>> handlers;

    private CommandRegistry(Function<C, E> caseOf, Map<E, Handler<C, R>> handlers) {
        this.caseOf = caseOf;
        this.handlers = handlers;
    }

    /** Applies one kind of command. The rules of {@link ReplicatedState#apply} hold. */
    @FunctionalInterface
    public interface Handler<C, R> {
        R apply(Tx tx, Stamp stamp, C command);
    }

    public static <C extends MessageLite, E extends Enum<E>, R extends MessageLite> Builder<C, E, R> of(
            Class<E> cases, Function<C, E> caseOf) {
        return new Builder<>(cases, caseOf);
    }

    /** @throws IllegalArgumentException when the command has no case set, or one this version does not know */
    public R apply(Tx tx, Stamp stamp, C command) {
        E which = caseOf.apply(command);
        Handler<C, R> handler = handlers.get(which);
        if (handler == null) {
            throw new IllegalArgumentException(
                    "command at index %d has case %s, which no handler serves".formatted(stamp.index(), which));
        }
        return handler.apply(tx, stamp, command);
    }

    /**
     * Whether {@link #apply} has a handler for the command. Leaders check this before they submit a client's command.
     */
    public boolean serves(C command) {
        return handlers.containsKey(caseOf.apply(command));
    }

    /** Collects the handlers of a {@link CommandRegistry}. */
    public static final class Builder<C extends MessageLite, E extends Enum<E>, R extends MessageLite> {
        private final Class<E> cases;
        private final Function<C, E> caseOf;
        private final Map<E, Handler<C, R>> handlers;

        private Builder(Class<E> cases, Function<C, E> caseOf) {
            this.cases = cases;
            this.caseOf = caseOf;
            this.handlers = new EnumMap<>(cases);
        }

        /** Adds a handler that gets the whole command, with the fields beside the oneof. */
        public Builder<C, E, R> on(E which, Handler<C, R> handler) {
            if (handlers.putIfAbsent(which, handler) != null) {
                throw new IllegalArgumentException("case %s has two handlers".formatted(which));
            }
            return this;
        }

        /** Adds a handler that gets only the case's own message. */
        public <A> Builder<C, E, R> on(E which, Function<C, A> arguments, Handler<A, R> handler) {
            return on(which, (tx, stamp, command) -> handler.apply(tx, stamp, arguments.apply(command)));
        }

        /** @throws IllegalStateException naming the cases that have no handler */
        public CommandRegistry<C, E, R> build() {
            List<E> missing = new ArrayList<>();
            for (E which : cases.getEnumConstants()) {
                boolean notSet = which.name().endsWith("_NOT_SET");
                if (!notSet && !handlers.containsKey(which)) {
                    missing.add(which);
                }
            }
            if (!missing.isEmpty()) {
                throw new IllegalStateException(
                        "no handler for the cases %s of %s".formatted(missing, cases.getName()));
            }
            return new CommandRegistry<>(caseOf, new EnumMap<>(handlers));
        }
    }
}
