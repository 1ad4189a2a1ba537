package io.ozone.java8;

import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Replaces {@code java.lang.ref.Cleaner}. */
public final class Cleaner {
    private final ReferenceQueue<Object> unreachable = new ReferenceQueue<>();
    private final Map<Reference<?>, Runnable> actions = new ConcurrentHashMap<>();

    /** Runs the action early. */
    public interface Cleanable {
        void clean();
    }

    private Cleaner() {}

    public static Cleaner create() {
        Cleaner cleaner = new Cleaner();
        BasicMethods.daemon("ozone-cleaner", cleaner::run).start();
        return cleaner;
    }

    public Cleanable register(Object object, Runnable action) {
        Reference<?> reference = new PhantomReference<>(object, unreachable);
        actions.put(reference, action);
        return () -> clean(reference);
    }

    private void run() {
        while (true) {
            try {
                clean(unreachable.remove());
            } catch (InterruptedException | RuntimeException e) {
                // As in the JDK, the remaining actions must still run.
                Logger.getLogger(Cleaner.class.getName()).log(Level.FINE, "A cleaning action has failed", e);
            }
        }
    }

    private void clean(Reference<?> reference) {
        Runnable action = actions.remove(reference);
        if (action != null) {
            action.run();
        }
    }
}
