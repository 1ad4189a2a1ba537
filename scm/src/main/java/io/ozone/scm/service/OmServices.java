package io.ozone.scm.service;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.kv.Cursor;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.state.ScmLog;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.raft.Epoch;
import io.ozone.wire.scm.AddDeletedBlocksCommand;
import io.ozone.wire.scm.DeleteBlocksRequest;
import io.ozone.wire.scm.OmClaim;
import io.ozone.wire.scm.OmClaimReply;
import io.ozone.wire.scm.OmServiceRow;
import io.ozone.wire.scm.RestoreStatus;
import io.ozone.wire.scm.ScmCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which OM group is the current one of each service, and so may allocate and delete blocks.
 *
 * <p>SCM stores the latest epoch of each incarnation. A group begins its next epoch only after SCM has accepted the
 * previous one. So a copy of a group gets at most one number beyond what SCM had heard when the copy was made, with a
 * nonce of its own. Once the original has reported that number, the copy is behind for good, however many terms and
 * entries it adds. A higher number is always accepted: SCM itself may have been restored from a backup.
 *
 * <p>A group is known by its incarnation, so its service id may change. A service id belongs to one incarnation, and
 * stays reserved after a change.
 *
 * <p>A namespace of a release before 0.3 has no incarnation, so each of its copies draws another. When SCM knows a
 * service already, such a namespace under an unknown id may be a second service or a backup of the first. It may
 * allocate blocks, but it deletes none until an administrator has confirmed it.
 */
public final class OmServices {
    private static final Logger LOG = LoggerFactory.getLogger(OmServices.class);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final String clusterId;
    private final ScmLog log;
    private final BlockSpace space;
    private final Duration timeout;
    private final Clock clock;
    private long nextWarningNanos;

    public OmServices(String clusterId, ScmLog log, BlockSpace space, Duration timeout, Clock clock) {
        this.clusterId = clusterId;
        this.log = log;
        this.space = space;
        this.timeout = timeout;
        this.clock = clock;
        this.nextWarningNanos = clock.nanos();
    }

    /** What an administrator checks after a restore of SCM. */
    RestoreStatus restoreStatus() {
        return RestoreStatus.newBuilder()
                .setRestoredMillis(space.restoredMillis())
                .addAllOmServices(
                        rows().stream().filter(row -> !row.getReplaced()).toList())
                .build();
    }

    RestoreStatus confirmRestore() {
        if (space.restoredMillis() > 0) {
            space.confirmRestore();
        }
        return restoreStatus();
    }

    /**
     * An OM of a release before 0.3 makes no claim, so SCM can't tell it from an old copy of a service that it knows.
     */
    synchronized void requireCurrent(DeleteBlocksRequest request) {
        if (request.hasClaim()) {
            String refusal = claim(request.getClaim()).getRefusal();
            if (!refusal.isEmpty()) {
                throw ErrorCode.INVALID_STATE.failure("%s", refusal);
            }
            requireConfirmed(request.getClaim());
        } else if (!rows().isEmpty()) {
            throw ErrorCode.NOT_READY.failure(
                    "This OM's release can't prove that it is the current OM of its service. Upgrade it; SCM keeps the"
                            + " blocks of its deleted keys until then");
        }
    }

    /** Returns when an accepted epoch is in the log of a majority. */
    synchronized OmClaimReply claim(OmClaim claim) {
        if (!claim.getClusterId().equals(clusterId)) {
            throw ErrorCode.WRONG_CLUSTER.failure(
                    "SCM is of cluster %s, but OM %s is of cluster %s: start the SCMs of that cluster",
                    clusterId, claim.getOm(), claim.getClusterId());
        }
        List<OmServiceRow> rows = rows();
        Optional<OmServiceRow> named = rows.stream()
                .filter(row -> !row.getReplaced() && idsOf(row).anyMatch(claim.getService()::equals))
                .findFirst();
        Optional<OmServiceRow> own =
                rows.stream().filter(row -> isOf(row, claim)).findFirst();
        Optional<String> refusal = own.flatMap(row -> whyBehind(claim, row))
                .or(() -> named.filter(row -> !isOf(row, claim) && !replaces(claim, row))
                        .map(row -> "SCM knows another group of service %s (%s)"
                                .formatted(claim.getService(), heard(row))));

        if (refusal.isPresent()) {
            warn(claim, refusal.get());
        } else if (claim.hasEpoch()) {
            record(claim, own, rows);
        }
        OmClaimReply.Builder reply = OmClaimReply.newBuilder()
                .setClusterInUse(!rows.isEmpty() || space.containers().size() > 0);
        named.ifPresent(reply::setKnown);
        refusal.ifPresent(reply::setRefusal);
        return reply.build();
    }

    private static boolean isOf(OmServiceRow row, OmClaim claim) {
        return claim.hasEpoch()
                && row.getEpoch().getIncarnation() == claim.getEpoch().getIncarnation();
    }

    private static Stream<String> idsOf(OmServiceRow row) {
        return Stream.concat(Stream.of(row.getService()), row.getFormerServicesList().stream());
    }

    /** Whether an administrator has run {@code ozone om --take-over} while the row had its current epoch. */
    private static boolean isPermitted(OmClaim claim, OmServiceRow row) {
        return claim.hasReplaces() && claim.getReplaces() == row.getEpoch().getNonce();
    }

    /** A restored SCM has the row of a group that was replaced since, unless that group has continued. */
    private static boolean replaces(OmClaim claim, OmServiceRow row) {
        return isPermitted(claim, row)
                || claim.getPredecessorsList().stream()
                        .anyMatch(
                                last -> last.getIncarnation() == row.getEpoch().getIncarnation()
                                        && last.getNumber() >= row.getEpoch().getNumber());
    }

    private void requireConfirmed(OmClaim claim) {
        List<OmServiceRow> rows = rows();
        if (!claim.hasEpoch() && !rows.isEmpty()) {
            throw ErrorCode.NOT_READY.failure(
                    "Service %s has no epoch yet, so SCM keeps the blocks of its deleted keys. Upgrade all of its"
                            + " OMs, and finalize the upgrade",
                    claim.getService());
        }
        if (rows.stream().anyMatch(row -> isOf(row, claim) && row.getUnconfirmed())) {
            throw ErrorCode.INVALID_STATE.failure(
                    "SCM can't tell service %s from a backup of another service, so it keeps the blocks of its deleted"
                            + " keys. If it is a backup, stop it when you have looked. Only if it has never shared a key with"
                            + " another service, stop its OMs, run 'ozone om --take-over' on each, and start them",
                    claim.getService());
        }
    }

    private static Optional<String> whyBehind(OmClaim claim, OmServiceRow row) {
        if (row.getReplaced()) {
            return Optional.of("Another group has taken service %s over".formatted(row.getService()));
        }
        Epoch epoch = claim.getEpoch();
        return epoch.getNumber() > row.getEpoch().getNumber() || epoch.equals(row.getEpoch())
                ? Optional.empty()
                : Optional.of("SCM has heard a newer state of service %s (%s)".formatted(row.getService(), heard(row)));
    }

    private static String heard(OmServiceRow row) {
        return "last from %s at %s".formatted(row.getOm(), Instant.ofEpochMilli(row.getHeardMillis()));
    }

    private void record(OmClaim claim, Optional<OmServiceRow> own, List<OmServiceRow> rows) {
        List<OmServiceRow> replaced = rows.stream()
                .filter(row -> !row.getReplaced() && !isOf(row, claim) && replaces(claim, row))
                .toList();
        List<OmServiceRow> former =
                Stream.concat(own.stream(), replaced.stream()).toList();
        // A group has joined its family without keys, so it is no copy from before release 0.3.
        boolean unconfirmed = own.map(row -> row.getUnconfirmed() && !isPermitted(claim, row))
                .orElse(!rows.isEmpty() && !claim.getEmpty() && claim.getPartners() == 0);
        OmServiceRow.Builder next = OmServiceRow.newBuilder()
                .setService(claim.getService())
                .setEpoch(claim.getEpoch())
                .setOm(claim.getOm())
                .setPartners(claim.getPartners())
                .setHeardMillis(clock.millis())
                .setUnconfirmed(unconfirmed && replaced.isEmpty())
                .addAllFormerServices(former.stream()
                        .flatMap(OmServices::idsOf)
                        .filter(id -> !id.equals(claim.getService()))
                        .distinct()
                        .toList())
                .addAllPredecessors(latest(Stream.of(
                                claim.getPredecessorsList().stream(),
                                former.stream().flatMap(row -> row.getPredecessorsList().stream()),
                                replaced.stream().map(OmServiceRow::getEpoch))
                        .flatMap(epochs -> epochs)));
        if (replaced.isEmpty()
                && own.filter(row ->
                                row.getEpoch().equals(next.getEpoch()) && row.getUnconfirmed() == next.getUnconfirmed())
                        .isPresent()) {
            return;
        }
        AddDeletedBlocksCommand.Builder command =
                AddDeletedBlocksCommand.newBuilder().addOmServices(next);
        replaced.forEach(row -> command.addOmServices(row.toBuilder().setReplaced(true)));
        BlockSpace.check(BlockSpace.await(
                log.submit(ScmCommand.newBuilder().setAddDeletedBlocks(command).build())
                        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)));
        replaced.forEach(
                row -> LOG.warn("OM {} has taken service {} over ({})", claim.getOm(), row.getService(), heard(row)));
    }

    /** The latest epoch of each incarnation. */
    private static Collection<Epoch> latest(Stream<Epoch> epochs) {
        Map<Long, Epoch> latest = new TreeMap<>();
        epochs.forEach(
                epoch -> latest.merge(epoch.getIncarnation(), epoch, (a, b) -> a.getNumber() >= b.getNumber() ? a : b));
        return latest.values();
    }

    private void warn(OmClaim claim, String refusal) {
        if (clock.nanos() - nextWarningNanos >= 0) {
            nextWarningNanos = clock.nanos() + BETWEEN_WARNINGS.toNanos();
            LOG.warn("OM {} may neither allocate nor delete blocks: {}", claim.getOm(), refusal);
        }
    }

    List<OmServiceRow> rows() {
        List<OmServiceRow> rows = new ArrayList<>();
        try (Cursor<Long, OmServiceRow> cursor = log.reader().scan(ScmTables.OM_SERVICES, null, null)) {
            while (cursor.next()) {
                rows.add(cursor.value());
            }
        }
        return rows;
    }
}
