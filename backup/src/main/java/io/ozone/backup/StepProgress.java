package io.ozone.backup;

/** Adds up the work of several threads in one step, and reports it from one thread at a time. */
final class StepProgress {
    private final Steps steps;
    private final String step;
    private final long total;
    private long done;

    StepProgress(Steps steps, String step, long total) {
        this.steps = steps;
        this.step = step;
        this.total = total;
    }

    synchronized void add(long amount) {
        done += amount;
        steps.progress(step, done, total);
    }
}
