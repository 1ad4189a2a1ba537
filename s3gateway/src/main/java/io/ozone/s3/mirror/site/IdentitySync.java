package io.ozone.s3.mirror.site;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Makes the identities that have come from another site equal to that site's. It leaves this cluster's own ones alone.
 * A unit that would get rights from one of these, in place of its source's of the same name, is not copied.
 *
 * @param requireSameHistory fails if the source has returned to a backup
 * @param copier the gateway's own client, with the lease
 * @param mirrors of the same client
 */
record IdentitySync(
        SiteSource source,
        Runnable requireSameHistory,
        OzoneClient copier,
        Mirrors mirrors,
        PassRun pass,
        Clock clock) {
    private static final int READINGS = 5;

    /** After a switch, the identities that the other site has got from this one follow that site. */
    void adoptReturning() {
        IdentityUnits local = readLocal();
        IdentityUnits returning = readSource();
        Set<String> notCopied = returning.notCopied();
        for (String unit : returning.marked()) {
            if (local.markOf(unit).isEmpty() && !notCopied.contains(unit)) {
                change(withMark(ChangeIdentitiesCommand.newBuilder(), unit, ""));
            }
        }
    }

    /** @param comparesSecrets also those whose rows say that they have not changed */
    void run(boolean comparesSecrets) {
        IdentityUnits local = readLocal();
        IdentityUnits wanted = readSource();
        // The real ones are here, and may have marks of an earlier switch.
        wanted.notCopied().forEach(local::takeForOwn);
        Set<String> copied = choose(wanted, local);
        // Half of the changes could give rights that nobody has had, so the source's death must not interrupt them.
        Map<String, Map<String, S3Secret>> changed = new LinkedHashMap<>();
        for (String unit : copied) {
            if (comparesSecrets || !isCurrent(unit, wanted, local)) {
                changed.put(unit, readNewSecrets(wanted.rowsOf(unit), local.rowsOf(unit)));
            }
        }
        requireSameHistory.run();
        List<String> gone = findGone(copied, wanted, local);
        // A group or policy can deny, so it stays until its holders have changed.
        gone.stream().filter(unit -> !isReferable(unit)).forEach(unit -> remove(unit, wanted, local));
        changed.forEach((unit, secrets) -> {
            try {
                if (!secrets.isEmpty() || !isCurrent(unit, wanted, local)) {
                    copy(unit, secrets, wanted, local);
                }
            } catch (OzoneException e) {
                if (e.code() != ErrorCode.INVALID_ARGUMENT && e.code() != ErrorCode.ATOMIC_WRITE_CONFLICT) {
                    throw e;
                }
                addFinding(unit, Failures.describe(e));
            }
        });
        gone.stream().filter(IdentitySync::isReferable).forEach(unit -> remove(unit, wanted, local));
        wanted.records().forEach((name, row) -> {
            if (FollowedNames.travels(name) && !local.records().containsKey(name)) {
                ChangeIdentitiesCommand.Builder change = ChangeIdentitiesCommand.newBuilder();
                change.addIdentitiesBuilder().setName(name).setRow(row);
                change(change);
            }
        });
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

    /** In the order in which they are copied. */
    private Set<String> choose(IdentityUnits wanted, IdentityUnits local) {
        Set<String> copied = new LinkedHashSet<>();
        for (String unit : inOrder(wanted.units().keySet())) {
            Optional<String> missing = wanted.referencesOf(unit).stream()
                    .filter(other -> !copied.contains(other))
                    .filter(other -> !wanted.rowsOf(other).isEmpty() || isOwn(other, local))
                    .findFirst();
            if (isOwn(unit, local)) {
                if (wanted.isNotCopied(unit)) {
                    addFinding(unit, "The source has only a stand-in for it, so it stays as it is here");
                } else if (!local.isFirstAdministrator(unit)) {
                    addFinding(unit, "This cluster has its own of this name. Delete that to follow the source's");
                }
            } else if (missing.isPresent()) {
                addFinding(unit, "It may do nothing here, because " + missing.get() + " is not copied");
                if (wanted.lockOut(unit)) {
                    copied.add(unit);
                }
            } else {
                copied.add(unit);
            }
        }
        return copied;
    }

    /** Holders come first. A group or policy can deny, so it stays while one of this cluster's own units has it. */
    private List<String> findGone(Set<String> copied, IdentityUnits wanted, IdentityUnits local) {
        Map<String, String> holders = new HashMap<>();
        Consumer<String> keep = unit -> local.referencesOf(unit).forEach(held -> holders.put(held, unit));
        local.units().keySet().stream().filter(unit -> isOwn(unit, local)).forEach(keep);
        List<String> gone = new ArrayList<>();
        for (String unit : inOrder(
                        Sets.union(new TreeSet<>(local.marked()), wanted.units().keySet()))
                .reversed()) {
            if (copied.contains(unit) || isOwn(unit, local)) {
                continue;
            }
            if (holders.containsKey(unit) && !local.rowsOf(unit).isEmpty()) {
                addFinding(unit, "It stays as it was, until you take it from " + holders.get(unit));
                keep.accept(unit);
            } else {
                gone.add(unit);
            }
        }
        return gone;
    }

    private static boolean isOwn(String unit, IdentityUnits local) {
        return local.rowsOf(unit).containsKey(unit) && local.markOf(unit).isEmpty();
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
    private static boolean isCurrent(String unit, IdentityUnits wanted, IdentityUnits local) {
        return local.markOf(unit)
                .filter(mark -> mark.getId().equals(wanted.digestOf(unit)))
                .filter(mark ->
                        local.rowsOf(unit).values().stream().allMatch(row -> row.getRevision() <= mark.getRevision()))
                .filter(mark -> withoutRevisions(local.rowsOf(unit)).equals(withoutRevisions(wanted.rowsOf(unit))))
                .isPresent();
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

    private void copy(String unit, Map<String, S3Secret> secrets, IdentityUnits wanted, IdentityUnits local) {
        Map<String, IdentityRow> rows = wanted.rowsOf(unit);
        Map<String, IdentityRow> old = local.rowsOf(unit);
        ChangeIdentitiesCommand.Builder change = withMark(ChangeIdentitiesCommand.newBuilder(), unit, "");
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
        change(withMark(ChangeIdentitiesCommand.newBuilder(), unit, wanted.digestOf(unit)));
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

    /**
     * A mark without rows says that the source has deleted the unit. If the source returns to a backup and then follows
     * this cluster, it deletes the unit again. So the mark of a unit that only can't be copied says that.
     */
    private void remove(String unit, IdentityUnits wanted, IdentityUnits local) {
        String digest = wanted.rowsOf(unit).isEmpty() ? "" : IdentityUnits.NOT_COPIED;
        if (!local.rowsOf(unit).isEmpty()
                || !local.markOf(unit).map(IdentityRow::getId).equals(Optional.of(digest))) {
            change(withMark(ChangeIdentitiesCommand.newBuilder(), unit, digest)
                    .addAllRemovedIdentities(local.rowsOf(unit).keySet()));
        }
    }

    /** @param digest empty = the unit is not complete yet */
    private static ChangeIdentitiesCommand.Builder withMark(
            ChangeIdentitiesCommand.Builder change, String unit, String digest) {
        change.addIdentitiesBuilder()
                .setName(FollowedNames.mark(unit))
                .getRowBuilder()
                .setName(unit)
                .setId(digest)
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
