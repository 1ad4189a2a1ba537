package io.ozone.simulation.runtime;

import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Waits for one {@link SimulatedSocket}, which is always writable. */
final class SimulatedSelector extends AbstractSelector {
    private SimulatedSocket socket;
    private SimulatedThread waiter;
    private int interest;
    private boolean woken;

    SimulatedSelector() {
        super(null);
    }

    @Override
    public int select(Consumer<SelectionKey> action, long millis) {
        waiter = Scheduler.current();
        waiter.awaitUntil(
                () -> isReady() || woken || !isOpen() || waiter.thread.isInterrupted(),
                Math.max(
                        TimeUnit.MILLISECONDS.toNanos(millis),
                        waiter.quietUntil - Scheduler.get().now()));
        waiter = null;
        woken = false;
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
        return isReady() ? 1 : 0;
    }

    private boolean isReady() {
        return interest == SelectionKey.OP_WRITE || socket.isReadable();
    }

    @Override
    public Selector wakeup() {
        woken = true;
        recheck();
        return this;
    }

    private void recheck() {
        if (waiter != null) {
            waiter.wake();
        }
    }

    @Override
    protected void implCloseSelector() {
        recheck();
    }

    /** The JDK's own registration accepts only its own selectors. */
    SelectionKey watch(SimulatedSocket watched) {
        socket = watched;
        socket.onReadable = this::recheck;
        return new AbstractSelectionKey() {
            @Override
            public SelectionKey interestOps(int operations) {
                interest = operations;
                return this;
            }

            @Override
            public int interestOps() {
                return interest;
            }

            @Override
            public SelectableChannel channel() {
                return socket;
            }

            @Override
            public Selector selector() {
                return SimulatedSelector.this;
            }

            @Override
            public int readyOps() {
                return isReady() ? interest : 0;
            }
        };
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int operations, Object attachment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SelectionKey> keys() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int selectNow() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int select(long millis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int select() {
        throw new UnsupportedOperationException();
    }
}
