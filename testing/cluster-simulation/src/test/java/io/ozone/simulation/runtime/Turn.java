package io.ozone.simulation.runtime;

/** What the {@link Scheduler} can run next. */
sealed interface Turn permits SimulatedThread, Turn.Task {
    SimulatedProcess process();

    /** It has no thread yet: see {@link Workers}. */
    record Task(SimulatedProcess process, Runnable action) implements Turn {
        @Override
        public String toString() {
            return process.machine.name() + "/" + action;
        }
    }
}
