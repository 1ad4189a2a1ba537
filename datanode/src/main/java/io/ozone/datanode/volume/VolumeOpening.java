package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.server.DaemonThreads;
import io.ozone.server.DurableFiles;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the volumes, each in a thread of its own.
 *
 * <p>Used directories open first. Empty ones are formatted only when no known disk is missing: an empty directory may
 * stand in for that disk, after a wrong setting or a failed mount. Data written there would be hidden again when the
 * disk returns.
 */
final class VolumeOpening {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeOpening.class);
    private static final DiskTimeLimit LIMIT = DiskTimeLimit.DEFAULT;

    private final KnownDisks known;
    private final String clusterId;
    private final String nodeUuid;
    private final Function<Path, Volume> open;

    private final List<Volume> opened = new ArrayList<>();
    private final Map<Path, OzoneException> failures = new LinkedHashMap<>();
    /** Directories that can be read and are not used, with the reason. They don't keep the datanode from starting. */
    private final Map<Path, String> unused = new ConcurrentSkipListMap<>();

    private final Set<Path> empty = ConcurrentHashMap.newKeySet();
    /** The first name of each directory, by the file system's key of the directory. */
    private final Map<Object, Path> names = new ConcurrentHashMap<>();

    /** @param failed what is reported of volumes that are missing or can't be opened */
    record Result(List<Volume> opened, List<VolumeReport> failed) {}

    VolumeOpening(KnownDisks known, String clusterId, String nodeUuid, Function<Path, Volume> open) {
        this.known = known;
        this.clusterId = clusterId;
        this.nodeUuid = nodeUuid;
        this.open = open;
    }

    /** Whether the failure is one of this disk, with which the others can work. */
    static boolean isOfDisk(OzoneException failure) {
        return switch (failure.code()) {
            case IO_ERROR, CORRUPT, DISK_OUT_OF_SPACE, NOT_READY -> true;
            default -> false;
        };
    }

    /** @throws OzoneException when one has been set up wrongly, or errors keep all from opening */
    Result run(List<Path> roots) {
        openAll(roots, this::openUsed);
        List<String> missing = known.missing(opened);
        List<Path> fresh = roots.stream().filter(empty::contains).toList();
        try {
            requireSetUpRightly();
            if (missing.isEmpty()) {
                openAll(fresh, this::openOnce);
                requireSetUpRightly();
            } else {
                fresh.forEach(root -> unused.put(
                        root,
                        "The directory %s is empty, and is not used while the disk of %s is missing"
                                .formatted(root, missing.get(0))));
            }
            if (opened.isEmpty() && !failures.isEmpty()) {
                throw failures.values().iterator().next();
            }
        } catch (OzoneException e) {
            opened.forEach(Volume::close);
            throw e;
        }
        opened.sort(Comparator.comparing(volume -> roots.indexOf(volume.root())));
        known.remember(opened);
        return new Result(List.copyOf(opened), report(missing));
    }

    private Optional<Volume> openUsed(Path root) throws IOException {
        boolean formatted = !Files.notExists(Volume.versionFile(root));
        if (!formatted) {
            known.mounts().findMissing(root).ifPresent(reason -> {
                throw ErrorCode.IO_ERROR.failure("%s", reason);
            });
        }
        Optional<String> loss = Volume.findLoss(root, clusterId, nodeUuid);
        if (loss.isPresent()) {
            unused.put(root, loss.get());
        } else if (formatted) {
            return openOnce(root);
        } else {
            empty.add(root);
        }
        return Optional.empty();
    }

    /** Skips a second name of a directory. Symbolic links and bind mounts lead to the same device and inode. */
    private Optional<Volume> openOnce(Path root) throws IOException {
        Path top = Volume.versionFile(root).getParent();
        DurableFiles.createDirectories(top);
        Object key = Files.readAttributes(top, BasicFileAttributes.class).fileKey();
        Path first = names.putIfAbsent(key != null ? key : top.toRealPath(), root);
        if (first != null) {
            LOG.warn(
                    "hdds.datanode.dir names one directory twice, as {} and as {}. It is used once; correct the setting",
                    first,
                    root);
            return Optional.empty();
        }
        return Optional.of(open.apply(root));
    }

    private interface Step {
        Optional<Volume> open(Path root) throws IOException;
    }

    private void openAll(List<Path> roots, Step step) {
        if (roots.isEmpty()) {
            return;
        }
        ExecutorService threads = DaemonThreads.pool("volume-opening", roots.size());
        Map<Path, CompletableFuture<Optional<Volume>>> opening = new LinkedHashMap<>();
        for (Path root : roots) {
            opening.computeIfAbsent(root, any -> CompletableFuture.supplyAsync(() -> open(root, step), threads));
        }
        threads.shutdown();
        if (opened.isEmpty()) {
            awaitFirst(opening.values());
        }
        opening.replaceAll((root, volume) -> LIMIT.limit(volume, late -> late.ifPresent(Volume::close)));
        opening.forEach((root, volume) -> {
            try {
                volume.join().ifPresent(opened::add);
            } catch (CompletionException e) {
                failures.put(root, LIMIT.failure(root, e));
            }
        });
    }

    private static Optional<Volume> open(Path root, Step step) {
        try {
            return step.open(root);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("The volume %s can't be prepared: %s", root, IoReason.of(e));
        }
    }

    private void requireSetUpRightly() {
        if (!failures.isEmpty() && !FileHandles.areFree()) {
            throw FileHandles.none();
        }
        for (OzoneException failure : failures.values()) {
            if (!isOfDisk(failure)) {
                throw failure;
            }
        }
        Map<String, Volume> byId = new HashMap<>();
        for (Volume volume : opened) {
            Volume other = byId.put(volume.storageId(), volume);
            if (other != null) {
                throw ErrorCode.CONFIGURATION.failure(
                        "The volumes %s and %s are copies of one disk (%s). Keep only the one that this datanode used"
                                + " last in hdds.datanode.dir",
                        other.root(), volume.root(), volume.storageId());
            }
        }
    }

    /** Returns when one volume is open, or none can be. */
    private static void awaitFirst(Collection<CompletableFuture<Optional<Volume>>> opening) {
        CompletableFuture<Void> first = new CompletableFuture<>();
        opening.forEach(volume -> volume.thenAccept(found -> found.ifPresent(any -> first.complete(null))));
        CompletableFuture.allOf(opening.toArray(CompletableFuture[]::new))
                .whenComplete((done, failure) -> first.complete(null));
        first.join();
    }

    /** One report for each path, so that a missing disk and the directory in its place count once. */
    private List<VolumeReport> report(List<String> missing) {
        Map<String, String> reasons = new LinkedHashMap<>();
        failures.forEach((root, failure) -> reasons.put(root.toString(), failure.getMessage()));
        unused.forEach((root, reason) -> reasons.putIfAbsent(root.toString(), reason));
        for (String path : new LinkedHashSet<>(missing)) {
            String reason = reasons.getOrDefault(
                    path,
                    "The disk that was at " + path + " is missing"
                            + (opened.stream()
                                            .anyMatch(other ->
                                                    other.root().toString().equals(path))
                                    ? ", and another disk of this node is mounted there; check /etc/fstab"
                                    : ""));
            reasons.put(path, reason + ". " + KnownDisks.nextStep(path));
        }
        List<VolumeReport> reports = new ArrayList<>();
        reasons.forEach((path, reason) -> {
            LOG.error("The volume {} has failed and is not used; its containers are replaced: {}", path, reason);
            reports.add(Volumes.failed(path, reason));
        });
        return reports;
    }
}
