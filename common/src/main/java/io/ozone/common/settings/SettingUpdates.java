package io.ozone.common.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Values that a process learns while it runs, such as the peers of a node. They reach only the code that asks for them
 * with {@link Settings#follow} or {@link Settings#onUpdate}.
 */
@NullMarked
public final class SettingUpdates {
    private final List<Runnable> listeners = new ArrayList<>();
    private volatile Map<String, String> values = Map.of();

    /** Replaces all earlier updates. The listeners run in the calling thread. */
    public synchronized void set(Map<String, String> latest) {
        if (!latest.equals(values)) {
            values = Map.copyOf(latest);
            listeners.forEach(Runnable::run);
        }
    }

    Map<String, String> values() {
        return values;
    }

    /** Also runs the listener at once if there are updates already. */
    synchronized AutoCloseable listen(Runnable listener) {
        listeners.add(listener);
        if (!values.isEmpty()) {
            listener.run();
        }
        return () -> remove(listener);
    }

    private synchronized void remove(Runnable listener) {
        listeners.remove(listener);
    }
}
