package io.ozone.s3.mirror.site;

import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.PortableRights;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.MirrorLease;
import io.ozone.s3.mirror.PassRun;
import io.ozone.wire.om.BeginRound;
import io.ozone.wire.om.BegunRound;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.BucketSettings;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorPass.Kind;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.PortableSettings;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the next round of a mirror that follows another Ozone cluster. A round makes the mirror equal to a hidden
 * snapshot of its source, by copying the names that have changed since the <i>base</i>, or by comparing all names.
 *
 * <p>A round is recorded before its first change, and is then never given up. A key that a half-done round has changed
 * may be in no later diff, so the loss of a round's snapshot costs the base too.
 *
 * <p>A verification takes turns with the rounds. After each round it compares further names with that round's
 * snapshot, so it holds no snapshot of its own, and adds little to the lag.
 */
public final class SiteJob {
    private static final Logger LOG = LoggerFactory.getLogger(SiteJob.class);

    static final String ACCEPT_SOURCE =
            "'ozone mirror promote NAME --force' keeps what is here. 'ozone mirror resume NAME"
                    + " --accept-source' follows that source, and deletes what it lacks";

    private static final Duration VERIFICATIONS = Duration.ofDays(7);

    /** A round and the verification's turn after it share this time, since the next round waits for both. */
    private static final Duration ROUND_AND_TURN = Duration.ofSeconds(6);

    private static final Duration SHORTEST_TURN = Duration.ofSeconds(1);
    private static final long TURN_BYTES = 1L << 30;

    /**
     * @param gateway the gateway's own client
     * @param pieceBytes a longer version resumes at its next piece
     */
    public record Means(OzoneClient gateway, DataKeys keys, Clock clock, long pieceBytes) {}

    private final Means means;
    private final MirrorLease lease;
    private final SiteSource source;
    private final SiteTarget target;
    private final Executor workers;
    private final RightsWatch rights;

    public SiteJob(Means means, MirrorLease lease, Function<SiteRequest, SiteReply> calls, Executor workers) {
        Mirror mirror = lease.mirror();
        this.means = means;
        this.lease = lease;
        this.source = new SiteSource(calls, mirror.getSourceBucket());
        this.target = new SiteTarget(means.gateway(), mirror.getVolume(), mirror.getBucket(), lease.number());
        this.workers = workers;
        this.rights = new RightsWatch(source, target, means.clock());
    }

    public void run() throws InterruptedException {
        try {
            if (lease.state().hasRunning()) {
                rights.compare();
                finishRound();
            }
            if (lease.isAskedFor(Kind.LAST) || lease.isAskedFor(Kind.COPY)) {
                runLastRound();
                return;
            }
            long begunNanos = means.clock().nanos();
            beginRound(Kind.COPY);
            finishRound();
            continueVerification(
                    begunNanos + ROUND_AND_TURN.toNanos() - means.clock().nanos());
        } catch (SiteSource.RoundLost e) {
            lease.leavePass(state -> state.clearRunning().clearBase());
            throw e;
        } catch (SiteSource.BucketGone e) {
            // The source may give the name, and the rights to it, to other users. A waiting mirror has its own keys.
            if (lease.state().getKnown() != 0) {
                target.portable().closeToReaders();
            }
            throw e;
        }
    }

    private boolean watchRights(long bytes) {
        rights.compareIfDue();
        return false;
    }

    /** A request for a copy gets the losses that a promotion would have. */
    private void runLastRound() throws InterruptedException {
        boolean isFrozen = beginRound(Kind.LAST).getFrozen();
        PassRun answer = lease.continuePass(finishRound(), (_, _) -> {});
        if (!isFrozen) {
            // Only the answer has it, because the next round replaces all else before the command may have looked.
            answer.addFinding(MirrorFinding.newBuilder()
                    .setReason(
                            "later writes: the source still takes them. 'ozone mirror create --reverse' there stops them")
                    .build());
        }
        MirrorPass last =
                answer.progress().toBuilder().setRequest(lease.request()).build();
        if (!lease.isAskedFor(Kind.LAST) || !lease.mayPromote(last)) {
            lease.change(state -> state.setAnswered(last));
            return;
        }
        String follower = target.portable().settings().getIdSuffix();
        target.abortUploads();
        lease.promote();
        try {
            source.release(follower);
        } catch (RuntimeException e) {
            LOG.info("The source of {} drops its snapshots later: {}", lease.name(), Failures.describe(e));
        }
    }

    private BegunRound beginRound(Kind purpose) {
        MirrorState before = lease.state();
        MirrorPass.Builder pass = lease.newPass(before.hasLatest() || purpose == Kind.LAST ? Kind.COPY : Kind.SURVEY);
        BucketSettings own = target.portable().settings();
        PortableSettings earlier = source.settings().getSettings();
        if (before.getKnown() != 0) {
            rights.compare(earlier, own.getSettings());
        }
        BegunRound round = source.begin(BeginRound.newBuilder()
                .setFollower(own.getIdSuffix())
                .setBase(before.getBase())
                .setKnown(before.getKnown()));
        // These are read after the snapshot, so the bucket's versioning fits all its rows.
        BucketSettings wanted = source.settings();
        if (!PortableRights.areEqual(earlier, wanted.getSettings())) {
            // Neither reading need be the one of the snapshot's moment.
            throw ErrorCode.BUSY.failure("The source's rights have changed while the round began");
        }
        boolean endsWait = lease.mirror().getWaiting() && before.getKnown() == 0;
        if (endsWait) {
            requireSuccessor(round, own, wanted, before);
        }
        List<String> lost = endsWait || !own.getSettings().equals(wanted.getSettings())
                ? copySettings(wanted.getSettings())
                : List.of();
        rights.forget();
        lease.change(state -> state.clearObstacle()
                .clearAcceptsStranger()
                .clearLostSettings()
                .addAllLostSettings(lost)
                .setKnown(round.getSnapshot())
                .setBase(round.getHasBase() ? before.getBase() : 0)
                .setRunning(pass.setSnapshot(round.getSnapshot())));
        lease.report(ReportMirrorCommand.newBuilder());
        return round;
    }

    /** A reverse mirror replaces the keys of a bucket that was in use. */
    private static void requireSuccessor(
            BegunRound round, BucketSettings own, BucketSettings wanted, MirrorState state) {
        if (round.getFrozen()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Each site waits for the other. Run 'ozone mirror promote --force' at the one whose keys count");
        }
        if (!own.getFollowersList().contains(wanted.getIdSuffix()) && !state.getAcceptsStranger()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The source has never been a mirror of this bucket, so it may be another one. %s", ACCEPT_SOURCE);
        }
    }

    /** Returns what this cluster can't keep. */
    private List<String> copySettings(PortableSettings wanted) {
        target.portable().copySettings(wanted);
        PortableSettings kept = target.portable().settings().getSettings();
        List<String> lost = new ArrayList<>();
        if (!kept.getConfigurationsList().containsAll(wanted.getConfigurationsList())) {
            lost.add("notifications: the OMs of this cluster lack one of their targets");
        }
        if (kept.getBucket().getObjectLock() && !wanted.getBucket().getObjectLock()) {
            lost.add("object lock: only this bucket has it, and it can't be turned off");
        }
        return lost;
    }

    private MirrorPass finishRound() throws InterruptedException {
        MirrorState state = lease.state();
        MirrorPass begun = state.getRunning();
        if (begun.getKind() == Kind.SURVEY) {
            survey(begun);
            return finishRound();
        }
        long snapshot = begun.getSnapshot();
        boolean hasDirectories =
                target.portable().settings().getSettings().getBucket().getLayout()
                        == BucketLayout.FILE_SYSTEM_OPTIMIZED;
        PassRun pass = lease.continuePass(begun, MirrorState.Builder::setRunning);
        Predicate<String> wasEqual = name ->
                state.hasCopied() && PassRun.namesAllKeys(state.getCopied()) && !hasFinding(state.getCopied(), name);
        RowSync sync = new RowSync(target, copies(snapshot), hasDirectories, wasEqual, means.clock());
        RowWalk names = new RowWalk(pass, sync, workers);
        RowPages changes = listSource(begun, snapshot, state.getBase());
        lease.change(MirrorState.Builder::clearObstacle);
        names.walk(changes, state.getBase() == 0 ? listMirror(begun) : Optional.empty(), this::watchRights);
        String end = pass.finish().getPosition();
        for (String name : state.getBase() == 0 ? List.<String>of() : state.getRetriesList()) {
            if (!hasFinding(pass.progress(), name)) {
                names.add(new RowStep.Name(name, RowPages.find(source::rows, snapshot, name), Optional.empty()), end);
            }
        }
        MirrorPass done = pass.finish();
        // Any later report says that the round is complete, so a forced promotion must return to it by then.
        lease.report(ReportMirrorCommand.newBuilder().setEndsRound(true).setStaysClosed(rights.differ()));
        lease.leavePass(next -> {
            if (next.getBase() == 0) {
                next.setLatest(done.toBuilder().clearFindings());
            }
            retry(next.clearRunning().clearRetries().setCopied(done).setBase(snapshot), done);
        });
        lease.report(ReportMirrorCommand.newBuilder());
        return done;
    }

    private static boolean hasFinding(MirrorPass pass, String name) {
        return pass.getFindingsList().stream().anyMatch(one -> one.getKey().equals(name));
    }

    /** Counts the source once, for the time left. */
    private void survey(MirrorPass begun) throws InterruptedException {
        PassRun pass = lease.continuePass(begun, MirrorState.Builder::setRunning);
        new RowWalk(pass, RowStep.NONE, workers)
                .walk(listSource(begun, begun.getSnapshot(), 0), Optional.empty(), bytes -> false);
        MirrorPass counted = pass.finish();
        lease.leavePass(state -> state.setLatest(counted)
                .setRunning(MirrorPass.newBuilder()
                        .setBegunMillis(begun.getBegunMillis())
                        .setSnapshot(begun.getSnapshot())));
    }

    /** The next round copies the keys of the findings. If they are too many, it compares all keys. */
    private static void retry(MirrorState.Builder state, MirrorPass pass) {
        if (!PassRun.namesAllKeys(pass)) {
            state.clearBase();
            return;
        }
        Set<String> names = new TreeSet<>(RowPages.ORDER);
        names.addAll(state.getRetriesList());
        pass.getFindingsList().stream()
                .map(MirrorFinding::getKey)
                .filter(name -> !name.isEmpty())
                .forEach(names::add);
        state.clearRetries().addAllRetries(names);
    }

    private void continueVerification(long leftNanos) throws InterruptedException {
        MirrorState state = lease.state();
        MirrorPass begun = chooseVerification(state).orElse(null);
        if (begun == null) {
            return;
        }
        long snapshot = state.getKnown();
        PassRun pass = lease.continuePass(begun, MirrorState.Builder::setVerifying);
        boolean readsBytes = begun.getKind() == Kind.VERIFY_BYTES;
        RowStep step = new RowComparison(target, copies(snapshot), means.keys(), readsBytes);
        long endNanos = means.clock().nanos() + Math.max(leftNanos, SHORTEST_TURN.toNanos());
        boolean hasEnded = new RowWalk(pass, step, workers)
                .walk(
                        listSource(begun, snapshot, 0),
                        listMirror(begun),
                        bytes -> means.clock().nanos() - endNanos >= 0 || (readsBytes && bytes > TURN_BYTES));
        pass.finish();
        if (hasEnded) {
            state.getLostSettingsList()
                    .forEach(lost -> pass.addFinding(
                            MirrorFinding.newBuilder().setReason(lost).build()));
        }
        MirrorPass done = pass.progress();
        lease.leavePass(next -> {
            if (hasEnded) {
                retry(next.clearVerifying().setAnswered(done), done);
                next.setLatest(done.toBuilder().clearFindings());
            }
        });
    }

    private Optional<MirrorPass> chooseVerification(MirrorState state) {
        long request = lease.request();
        if (state.hasVerifying()
                && state.getVerifying().getRequest()
                        >= Math.max(request, state.getAnswered().getRequest())) {
            return Optional.of(state.getVerifying());
        }
        if (request != 0) {
            return Optional.of(lease.newPass(lease.mirror().getRequest().getKind())
                    .setRequest(request)
                    .build());
        }
        MirrorPass last = state.getAnswered();
        // A comparison of rows would hide bad bytes again.
        boolean isDue = means.clock().millis() - last.getBegunMillis() > VERIFICATIONS.toMillis()
                && (last.getKind() != Kind.VERIFY_BYTES || last.getFindingCount() == 0);
        return Optional.of(lease.newPass(Kind.VERIFY)
                        .setRequest(state.getAnswered().getRequest())
                        .build())
                .filter(any -> isDue);
    }

    private RowPages listSource(MirrorPass begun, long snapshot, long since) {
        return new RowPages(
                source::rows,
                RowPages.behind(begun.getPosition()).setSnapshot(snapshot).setSince(since));
    }

    private Optional<RowPages> listMirror(MirrorPass begun) {
        return Optional.of(new RowPages(target.portable()::rows, RowPages.behind(begun.getPosition())));
    }

    private RowCopy copies(long snapshot) {
        IntConsumer pace = lease.pace().andThen(bytes -> rights.compareIfDue());
        return new RowCopy(source, snapshot, target, means.keys(), pace, means.pieceBytes(), Map.of());
    }
}
