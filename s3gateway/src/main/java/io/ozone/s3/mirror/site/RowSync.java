package io.ozone.s3.mirror.site;

import com.google.common.base.Utf8;
import io.ozone.client.DeleteOptions;
import io.ozone.client.VersionName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.PortableKeys;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.NotCopied;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.PortableRow;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes one name equal to the source's. The source's rows are those of a snapshot, so what they lack is proof of a
 * deletion.
 *
 * @param wasEqual whether the last round has left this name equal to the source's
 */
record RowSync(SiteTarget target, RowCopy copies, boolean hasDirectories, Predicate<String> wasEqual, Clock clock)
        implements RowStep {
    /** The names of a request are in its URL, which proxies limit to 8 KB. */
    private static final int SHORT_NAME_BYTES = 256;

    private static final int FEW_VERSIONS = 20;

    /** These are about one version. Any other failure would also meet the next keys. */
    private static final Set<ErrorCode> OF_VERSION = Set.of(
            ErrorCode.INVALID_KEY_NAME,
            ErrorCode.KEY_NAME_TOO_LONG,
            ErrorCode.INVALID_ARGUMENT,
            ErrorCode.ENTITY_TOO_LARGE,
            ErrorCode.OBJECT_LOCKED);

    @Override
    public boolean isNeeded(Name name) {
        return !name.isEqual() || holdsData(name);
    }

    @Override
    public boolean isDirectory(Name name) {
        return hasDirectories && name.name().endsWith("/");
    }

    @Override
    public boolean isSmall(Name name) {
        return !name.source().isEmpty()
                && name.versions() <= FEW_VERSIONS
                && name.bytes() <= SiteService.SHORT_READ_BYTES
                && Utf8.encodedLength(name.name()) <= SHORT_NAME_BYTES;
    }

    /** Reads the newest versions that the mirror lacks. */
    @Override
    public RowStep prepare(List<Name> names) {
        Map<String, Name> listed = new HashMap<>();
        List<PortableRow> missing = new ArrayList<>();
        for (Name name : names) {
            List<PortableRow> local = name.local().orElseGet(() -> target.find(name.name()));
            listed.put(name.name(), new Name(name.name(), name.source(), Optional.of(local)));
            name.source().reversed().stream()
                    .limit(1)
                    .filter(newest -> newest.getRow().getLength() > 0)
                    .filter(newest -> local.stream().map(RowSync::content).noneMatch(content(newest)::equals))
                    .forEach(missing::add);
        }
        RowSync sync = missing.size() < 2
                ? this
                : new RowSync(target, copies.fetching(missing), hasDirectories, wasEqual, clock);
        return (name, counts) -> sync.run(listed.getOrDefault(name.name(), name), counts);
    }

    /** Releases before 0.3 could store bytes in the row of a directory. */
    private boolean holdsData(Name name) {
        return isDirectory(name)
                && name.source().stream().anyMatch(one -> one.getRow().getLength() > 0);
    }

    @Override
    public void run(Name name, MirrorPass.Builder counts) throws IOException {
        List<PortableRow> wanted = name.source();
        if (isDirectory(name)) {
            target.portable().copyRow(wanted.isEmpty() ? absent(name.name()) : wanted.getFirst());
            if (holdsData(name)) {
                counts.addFindings(RowStep.finding(wanted.getFirst(), "The bytes of a directory are not copied"));
            }
            return;
        }
        List<PortableRow> local = name.local().orElseGet(() -> target.find(name.name()));
        if (Math.max(wanted.size(), local.size()) > RowPages.MOST_VERSIONS) {
            counts.addFindingsBuilder()
                    .setKey(name.name())
                    .setReason("It has more than %,d versions".formatted(RowPages.MOST_VERSIONS));
            return;
        }
        Map<Key, PortableRow> byContent = new HashMap<>();
        wanted.forEach(one -> byContent.put(content(one), one));
        boolean getsNull = wanted.stream().anyMatch(RowSync::isNull);
        Deque<PortableRow> copied = new ArrayDeque<>();
        for (PortableRow one : local) {
            if (byContent.containsKey(content(one))) {
                copied.add(one);
            } else if (!isNull(one) || !getsNull) {
                // A null version stays until its successor replaces it, so that readers always find one.
                attempt(one, counts, () -> delete(one, counts));
            }
        }
        addMissing(wanted, copied, counts);
        // Another newest version changes the ACL, or the age, of the one before it.
        boolean hasChanged = counts.getDeletedVersions() > 0 || (counts.getCopiedVersions() > 0 && wanted.size() > 1);
        for (PortableRow one : hasChanged && !wanted.isEmpty() ? target.find(name.name()) : local) {
            PortableRow original = byContent.get(content(one));
            if (original != null
                    && !PortableKeys.attributes(original.getRow()).equals(PortableKeys.attributes(one.getRow()))) {
                attempt(one, counts, () -> target.portable().copyRow(original));
            }
        }
    }

    /** A version can only be added as the newest. If a restore has brought an older one back, the others follow it. */
    private void addMissing(List<PortableRow> wanted, Deque<PortableRow> copied, MirrorPass.Builder counts)
            throws IOException {
        for (PortableRow version : wanted) {
            if (!copied.isEmpty() && content(copied.getFirst()).equals(content(version))) {
                copied.removeFirst();
                continue;
            }
            boolean isCopied = attempt(version, counts, () -> {
                makeRoom(version, copied, counts);
                copy(version);
            });
            if (isCopied) {
                counts.setCopiedVersions(counts.getCopiedVersions() + 1)
                        .setCopiedBytes(
                                counts.getCopiedBytes() + version.getRow().getLength());
            }
        }
    }

    /** Newer versions are given up only if the source can still send this one and them. */
    private void makeRoom(PortableRow version, Deque<PortableRow> newer, MirrorPass.Builder counts) {
        if (newer.isEmpty()) {
            return;
        }
        if (newer.stream().anyMatch(this::isLocked)) {
            throw new NotCopied("A newer version is copied already, and is locked", null);
        }
        copies.requireReadable(version);
        newer.forEach(copies::requireReadable);
        while (!newer.isEmpty()) {
            delete(newer.getLast(), counts);
            newer.removeLast();
        }
    }

    private void copy(PortableRow version) throws IOException {
        try {
            copies.copy(version);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.NOT_A_FILE) {
                throw e;
            }
            // The directory that the file replaces comes later in the order of names.
            target.portable().copyRow(absent(version.getName() + "/"));
            copies.copy(version);
        }
    }

    /**
     * The source has lifted the lock of a version that it has deleted. It may never have seen a version of this site,
     * unless a round has found it there.
     */
    private void delete(PortableRow version, MirrorPass.Builder counts) {
        String id = version.getRow().getVersionId();
        boolean liftsLock = !version.getIssuedHere() || wasEqual.test(version.getName());
        if (liftsLock && version.getRow().getLock().getLegalHold()) {
            KeyLock lifted = KeyLock.newBuilder().setLegalHold(false).build();
            target.keys().setLock(version.getName(), id, lifted, true);
        }
        target.keys()
                .delete(
                        version.getName(),
                        DeleteOptions.DEFAULT.withVersionId(id).withBypassGovernance(liftsLock));
        counts.setDeletedVersions(counts.getDeletedVersions() + 1);
    }

    private boolean isLocked(PortableRow version) {
        KeyLock lock = version.getRow().getLock();
        return lock.getLegalHold() || lock.getRetention().getUntilMillis() > clock.millis();
    }

    private static boolean isNull(PortableRow version) {
        return version.getRow().getVersionId().equals(VersionName.NULL_ID);
    }

    private static Key content(PortableRow version) {
        return PortableKeys.content(version.getRow());
    }

    private static PortableRow absent(String name) {
        return PortableRow.newBuilder().setName(name).build();
    }

    private interface Change {
        void run() throws IOException;
    }

    private static boolean attempt(PortableRow version, MirrorPass.Builder counts, Change change) throws IOException {
        try {
            change.run();
            return true;
        } catch (NotCopied e) {
            counts.addFindings(RowStep.finding(version, Failures.describe(e)));
        } catch (OzoneException e) {
            if (!OF_VERSION.contains(e.code())) {
                throw e;
            }
            counts.addFindings(RowStep.finding(version, Failures.describe(e)));
        }
        return false;
    }
}
