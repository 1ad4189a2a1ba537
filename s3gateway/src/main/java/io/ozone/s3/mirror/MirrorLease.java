package io.ozone.s3.mirror;

import com.google.common.util.concurrent.RateLimiter;
import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A mirror whose lease this gateway holds, with the state that it reports. Thread-safe. */
public final class MirrorLease {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorLease.class);

    private final Mirrors mirrors;
    private final Mirror mirror;
    private final long number;
    private final Clock clock;
    private final IntConsumer pace;

    // Guarded by this.
    private final MirrorState.Builder state;
    private Runnable addProgress = () -> {};
    private boolean ended;

    private MirrorLease(Mirrors mirrors, Mirror mirror, long number, Clock clock) {
        this.mirrors = mirrors;
        this.mirror = mirror;
        this.number = number;
        this.clock = clock;
        this.state = mirror.getState().toBuilder();
        this.pace = mirror.getBytesPerSecond() == 0
                ? bytes -> {}
                : RateLimiter.create((double) mirror.getBytesPerSecond())::acquire;
    }

    /**
     * @param number random, and not 0
     * @throws OzoneException SESSION_NOT_FOUND when the row has changed since it was read
     */
    public static MirrorLease take(Mirrors mirrors, Mirror mirror, long number, Clock clock) {
        mirrors.report(
                mirrors.nameOf(mirror),
                ReportMirrorCommand.newBuilder()
                        .setStep(Step.TAKE)
                        .setLease(number)
                        .setChanges(mirror.getChanges()));
        return new MirrorLease(mirrors, mirror, number, clock);
    }

    /** The row as it was before the lease was taken. */
    public Mirror mirror() {
        return mirror;
    }

    public String name() {
        return mirrors.nameOf(mirror);
    }

    public long number() {
        return number;
    }

    /** Waits for the bandwidth of so many bytes. */
    public IntConsumer pace() {
        return pace;
    }

    public synchronized MirrorState state() {
        addProgress.run();
        return state.build();
    }

    public synchronized void change(Consumer<MirrorState.Builder> change) {
        addProgress.run();
        change.accept(state);
    }

    /** The number of the administrator's request; 0 = none waits for its answer. */
    public synchronized long request() {
        long asked = mirror.getRequest().getNumber();
        return asked > state.getAnswered().getRequest() ? asked : 0;
    }

    public boolean isAskedFor(MirrorPass.Kind kind) {
        return request() != 0 && mirror.getRequest().getKind() == kind;
    }

    /** Whether clients wait for the last pass. Those of a bucket that reads through are switched over already. */
    private boolean holdsClientsBack() {
        return isAskedFor(MirrorPass.Kind.LAST) && mirror.getSwitchedMillis() == 0;
    }

    public MirrorPass.Builder newPass(MirrorPass.Kind kind) {
        return MirrorPass.newBuilder().setKind(kind).setBegunMillis(clock.millis());
    }

    /** Until {@link #leavePass}, each report has the pass's progress in this place of the state. */
    public synchronized PassRun continuePass(MirrorPass begun, BiConsumer<MirrorState.Builder, MirrorPass> place) {
        PassRun pass = new PassRun(name(), begun, clock);
        addProgress = () -> place.accept(state, pass.progress());
        return pass;
    }

    /** Changes the state in the same step, so that no report has only one of the two. */
    public synchronized void leavePass(Consumer<MirrorState.Builder> change) {
        change(change);
        addProgress = () -> {};
    }

    /** Whether a last pass has lost nothing but what the administrator has accepted. */
    public synchronized boolean mayPromote(MirrorPass last) {
        String losses = Losses.code(last, state.getLostSettingsList());
        return losses.isEmpty() || losses.equals(mirror.getRequest().getAcceptedLosses());
    }

    /** Runs a job, and then gives the lease back. The state names what has stopped the job. */
    public void run(Work job) {
        try {
            if (holdsClientsBack() && mirror.getLease() != 0) {
                throw ErrorCode.NOT_READY.failure("The gateway that ran the last pass has stopped");
            }
            job.run();
            tryReport(Step.RELEASE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                stopFor(e);
            }
        }
    }

    /** What is done under a lease. */
    public interface Work {
        void run() throws InterruptedException;
    }

    private synchronized void stopFor(RuntimeException failure) {
        String obstacle = Failures.describe(failure);
        LOG.debug("Mirror {} has stopped", name(), failure);
        // Each command of an administrator ends the lease.
        boolean hasLostLease = failure instanceof OzoneException e && e.code() == ErrorCode.SESSION_NOT_FOUND;
        if (!hasLostLease && !mirror.getState().getObstacle().equals(obstacle)) {
            LOG.warn("Mirror {} is tried again later: {}", name(), obstacle);
        }
        leavePass(stopped -> stopped.setObstacle(obstacle));
        // Clients may write to the source again after this, so the promotion must not continue by itself.
        if (holdsClientsBack()) {
            state.setAnswered(
                    newPass(MirrorPass.Kind.LAST).setRequest(request()).setFailure(obstacle));
            if (state.getRunning().getKind() == MirrorPass.Kind.LAST) {
                state.clearRunning();
            }
        }
        tryReport(Step.RELEASE);
    }

    /** Returns false when the lease is lost. A failure to reach OM counts as that, since others may take it then. */
    public boolean tryReport(Step step) {
        try {
            report(ReportMirrorCommand.newBuilder().setStep(step));
            return true;
        } catch (OzoneException e) {
            LOG.info("This gateway gives up the mirror {}: {}", name(), e.getMessage());
            return false;
        }
    }

    /** Returns when OM has stored the state. */
    public synchronized void report(ReportMirrorCommand.Builder report) {
        if (!ended) {
            mirrors.report(name(), report.setLease(number).setState(state()));
            ended = report.getStep() != Step.CONTINUE;
        }
    }

    public void promote() {
        report(ReportMirrorCommand.newBuilder().setStep(Step.PROMOTE));
    }
}
