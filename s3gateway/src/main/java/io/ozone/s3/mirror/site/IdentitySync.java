package io.ozone.s3.mirror.site;

import com.google.common.collect.Maps;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.identity.FollowedNames;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.PassRun;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SiteState;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Makes the identities that have come from another site equal to that site's. It leaves this cluster's own ones alone.
 *
 * @param sourceState has the cluster and the history that each new mark names
 * @param requireSameHistory fails if the source has returned to a backup
 * @param copier the gateway's own client, with the lease
 * @param mirrors of the same client
 */
record IdentitySync(
        SiteSource source,
        SiteState sourceState,
        Runnable requireSameHistory,
        OzoneClient copier,
        Mirrors mirrors,
        PassRun pass,
        Clock clock) {
    private static final int READINGS = 5;

    /** An earlier cluster or history has brought these units, so their absence at this source is no deletion. */
    void forgetOtherSources() {
        IdentityUnits local = readLocal();
        for (String unit : local.marked()) {
            if (!isOfSource(local.markOf(unit).orElseThrow())) {
                change(ChangeIdentitiesCommand.newBuilder().addRemovedIdentities(FollowedNames.mark(unit)));
            }
        }
    }

    /**
     * After a switch, the identities that the other site has got from this one follow that site, and so do the records
     * of their deletions.
     */
    void adoptReturning() {
        IdentityUnits local = readLocal();
        IdentityUnits wanted = readSource();
        for (String unit : wanted.markedFrom(mirrors.cluster().getClusterId())) {
            long createdMillis = wanted.markOf(unit).orElseThrow().getCreatedMillis();
            // A mark without rows records a deletion. So a unit that a restore has lost gets no mark before its rows.
            boolean isMeant = wanted.lacks(unit) ? local.createdMillisOf(unit) <= createdMillis : !local.lacks(unit);
            if (isMeant && local.markOf(unit).isEmpty()) {
                change(marking(unit, createdMillis, ""));
            }
        }
        for (String unit : local.marked()) {
            // Marks outlast their units, so one from an earlier switch may stand beside a unit that never travelled.
            boolean isLater = Stream.of(local, wanted)
                    .flatMap(site -> site.markOf(unit).stream())
                    .allMatch(mark -> mark.getCreatedMillis() < local.createdMillisOf(unit));
            if (isLater && wanted.lacks(unit)) {
                change(ChangeIdentitiesCommand.newBuilder().addRemovedIdentities(FollowedNames.mark(unit)));
            }
        }
    }

    /**
     * @param comparesSecrets also those whose rows say that they have not changed
     * @return why the identities can't follow; empty = they do
     */
    Optional<String> run(boolean comparesSecrets) {
        IdentityUnits local = readLocal();
        IdentityUnits wanted = readSource();
        Optional<String> conflict = findConflict(wanted, local);
        if (conflict.isPresent()) {
            return conflict;
        }
        // Half of the changes could give rights that nobody has had, so the source's death must not interrupt them.
        Map<String, Map<String, S3Secret>> changed = new LinkedHashMap<>();
        for (String unit : inOrder(wanted.units().keySet())) {
            if (local.isOwn(unit)) {
                if (!local.isFirstAdministrator(unit) && !wanted.lacks(unit)) {
                    addFinding(unit, "This cluster has its own of this name. Delete that to follow the source's");
                }
            } else if (comparesSecrets || !isCurrent(unit, wanted, local)) {
                changed.put(unit, readNewSecrets(wanted.rowsOf(unit), local.rowsOf(unit)));
            }
        }
        requireSameHistory.run();
        List<String> gone = findGone(wanted, local);
        // A group or policy can deny, so it stays until its holders have changed.
        gone.stream().filter(unit -> !isReferable(unit)).forEach(unit -> remove(unit, local));
        for (String unit : changed.keySet()) {
            Optional<String> refusal = tryCopy(unit, Objects.requireNonNull(changed.get(unit)), wanted, local);
            if (refusal.isPresent() && isReferable(unit)) {
                return Optional.of(unit + " can't be copied: " + refusal.get());
            }
            refusal.ifPresent(reason -> addFinding(unit, reason));
        }
        gone.stream().filter(IdentitySync::isReferable).forEach(unit -> remove(unit, local));
        wanted.records().forEach((name, row) -> {
            if (FollowedNames.travels(name) && !local.records().containsKey(name)) {
                ChangeIdentitiesCommand.Builder change = ChangeIdentitiesCommand.newBuilder();
                change.addIdentitiesBuilder().setName(name).setRow(row);
                change(change);
            }
        });
        return Optional.empty();
    }

    private IdentityUnits readLocal() {
        return IdentityUnits.read(after -> IdentityUnits.page(copier.identities(), after));
    }

    /** Pages of different moments could combine to rights that nobody has had. */
    private IdentityUnits readSource() {
        IdentityUnits earlier = null;
        for (int reading = 0; reading < READINGS; reading++) {
            AtomicInteger pages = new AtomicInteger();
            IdentityUnits now = IdentityUnits.read(after -> {
                pages.incrementAndGet();
                return source.identitiesAfter(after);
            });
            if (pages.get() == 1 || (earlier != null && earlier.units().equals(now.units()))) {
                return now;
            }
            earlier = now;
        }
        throw ErrorCode.BUSY.failure("The source's identities have changed during each of %d readings", READINGS);
    }

    /** A holder would get the rights of the wrong group or policy, or lose a Deny. */
    private static Optional<String> findConflict(IdentityUnits wanted, IdentityUnits local) {
        Optional<String> twin = wanted.units().keySet().stream()
                .flatMap(unit -> Stream.concat(Stream.of(unit), wanted.referencesOf(unit).stream()))
                .filter(unit -> isReferable(unit) && local.isOwn(unit))
                .map(unit -> "both sites have their own " + unit + ". Delete it at one of them")
                .findFirst();
        Set<String> gone = Set.copyOf(findGone(wanted, local));
        return twin.or(() -> local.units().keySet().stream()
                .filter(local::isOwn)
                .flatMap(holder -> local.referencesOf(holder).stream()
                        .filter(gone::contains)
                        .map(unit ->
                                "the source has deleted %s. Take it from this cluster's %s".formatted(unit, holder)))
                .findFirst());
    }

    /** Holders come first. */
    private static List<String> findGone(IdentityUnits wanted, IdentityUnits local) {
        return inOrder(local.marked()).reversed().stream()
                .filter(unit ->
                        wanted.rowsOf(unit).isEmpty() && !local.rowsOf(unit).isEmpty())
                .toList();
    }

    private static boolean isReferable(String unit) {
        return unit.startsWith(IdentityNames.policy("")) || unit.startsWith(IdentityNames.group(""));
    }

    private static List<String> inOrder(Collection<String> units) {
        return FollowedNames.KINDS.stream()
                .flatMap(kind -> units.stream().filter(unit -> unit.startsWith(kind)))
                .toList();
    }

    /** The mark is written last, so a later revision shows a change while the unit was this cluster's own. */
    private boolean isCurrent(String unit, IdentityUnits wanted, IdentityUnits local) {
        return local.markOf(unit)
                .filter(this::isOfSource)
                .filter(mark -> mark.getId().equals(wanted.digestOf(unit)))
                .filter(mark ->
                        local.rowsOf(unit).values().stream().allMatch(row -> row.getRevision() <= mark.getRevision()))
                .filter(mark -> withoutRevisions(local.rowsOf(unit)).equals(withoutRevisions(wanted.rowsOf(unit))))
                .isPresent();
    }

    private boolean isOfSource(IdentityRow mark) {
        return mark.getDescription().equals(IdentityUnits.originOf(sourceState));
    }

    private static Map<String, IdentityRow> withoutRevisions(Map<String, IdentityRow> rows) {
        return Maps.transformValues(rows, row -> row.toBuilder().clearRevision().build());
    }

    /** By the rows of their keys. */
    private Map<String, S3Secret> readNewSecrets(Map<String, IdentityRow> rows, Map<String, IdentityRow> old) {
        Map<String, S3Secret> secrets = new LinkedHashMap<>();
        rows.forEach((name, row) -> {
            if (row.hasKey()) {
                S3Secret secret = source.secretOf(row.getName());
                if (!secret.getUser().equals(row.getKey().getUser())) {
                    throw ErrorCode.BUSY.failure("Key %s has just changed its user", row.getName());
                }
                if (!old.containsKey(name) || !isSame(secret, mirrors.secretOf(row.getName()))) {
                    secrets.put(name, secret);
                }
            }
        });
        return secrets;
    }

    /** Returns why OM refuses the unit. */
    private Optional<String> tryCopy(
            String unit, Map<String, S3Secret> secrets, IdentityUnits wanted, IdentityUnits local) {
        try {
            if (!secrets.isEmpty() || !isCurrent(unit, wanted, local)) {
                copy(unit, secrets, wanted, local);
            }
            return Optional.empty();
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.INVALID_ARGUMENT && e.code() != ErrorCode.ATOMIC_WRITE_CONFLICT) {
                throw e;
            }
            return Optional.of(Failures.describe(e));
        }
    }

    private void copy(String unit, Map<String, S3Secret> secrets, IdentityUnits wanted, IdentityUnits local) {
        Map<String, IdentityRow> rows = wanted.rowsOf(unit);
        Map<String, IdentityRow> old = local.rowsOf(unit);
        long createdMillis = wanted.lacks(unit)
                ? Stream.concat(rows.values().stream(), local.markOf(unit).stream())
                        .mapToLong(IdentityRow::getCreatedMillis)
                        .max()
                        .orElse(0)
                : wanted.createdMillisOf(unit);
        ChangeIdentitiesCommand.Builder change = marking(unit, createdMillis, "");
        // Someone may have created a unit of this name, or a key of its user, since the rows were read.
        change.addReadBuilder()
                .setName(unit)
                .setRevision(
                        old.getOrDefault(unit, IdentityRow.getDefaultInstance()).getRevision());
        old.keySet().stream()
                .filter(name -> !rows.containsKey(name) || secrets.containsKey(name))
                .forEach(change::addRemovedIdentities);
        rows.forEach((name, row) -> {
            if (!secrets.containsKey(name)) {
                change.addIdentitiesBuilder().setName(name).setRow(row);
            }
        });
        change(change);
        secrets.forEach((name, secret) -> addKey(name, Objects.requireNonNull(rows.get(name)), secret));
        change(marking(unit, createdMillis, wanted.digestOf(unit)));
    }

    private static boolean isSame(S3Secret one, S3Secret other) {
        return one.getSecret().equals(other.getSecret())
                && one.getFormer().getSecret().equals(other.getFormer().getSecret());
    }

    /** A secret that is being replaced keeps its time of grace. */
    private void addKey(String name, IdentityRow row, S3Secret secret) {
        long graceMillis = secret.getFormer().getUntilMillis() - clock.millis();
        ChangeIdentitiesCommand.Builder change = ChangeIdentitiesCommand.newBuilder()
                .setAccessId(row.getName())
                .setSecret(graceMillis > 0 ? secret.getFormer().getSecret() : secret.getSecret());
        change.addIdentitiesBuilder().setName(name).setRow(row);
        change(change);
        if (graceMillis > 0) {
            copier.setS3Secret(row.getName(), secret.getSecret(), secret.getUser(), Duration.ofMillis(graceMillis));
        }
    }

    /** The mark stays. If the source returns to a backup and then follows this cluster, it deletes the unit again. */
    private void remove(String unit, IdentityUnits local) {
        change(ChangeIdentitiesCommand.newBuilder()
                .addAllRemovedIdentities(local.rowsOf(unit).keySet()));
    }

    /**
     * @param createdMillis tells the unit from a later one of its name
     * @param digest empty = the unit is not complete yet
     */
    private ChangeIdentitiesCommand.Builder marking(String unit, long createdMillis, String digest) {
        ChangeIdentitiesCommand.Builder change = ChangeIdentitiesCommand.newBuilder();
        change.addIdentitiesBuilder()
                .setName(FollowedNames.mark(unit))
                .getRowBuilder()
                .setName(unit)
                .setId(digest)
                .setCreatedMillis(createdMillis)
                .setDescription(IdentityUnits.originOf(sourceState))
                .setLink(unit);
        return change;
    }

    private void change(ChangeIdentitiesCommand.Builder change) {
        copier.identities().change(change.build());
    }

    private void addFinding(String unit, String reason) {
        pass.addFinding(
                MirrorFinding.newBuilder().setKey(unit).setReason(reason).build());
    }
}
