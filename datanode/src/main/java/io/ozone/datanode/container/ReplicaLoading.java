package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.volume.FileHandles;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.ContainerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the replicas that the volumes hold, on all volumes side by side. */
final class ReplicaLoading {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLoading.class);
    /** Small files are read much faster when a disk has several requests to order. */
    private static final int THREADS_PER_VOLUME = 4;

    private final Containers containers;
    private final Volumes volumes;
    private final Predicate<String> lacksLog;

    ReplicaLoading(Containers containers, Volumes volumes, Predicate<String> lacksLog) {
        this.lacksLog = lacksLog;
        this.containers = containers;
        this.volumes = volumes;
    }

    /** @throws OzoneException IO_ERROR when no volume can be read */
    void run() {
        List<Volume> all = volumes.working();
        if (all.isEmpty()) {
            return;
        }
        ExecutorService threads = DaemonThreads.pool("container-loading", (1 + THREADS_PER_VOLUME) * all.size());
        try {
            all.stream()
                    .map(volume -> CompletableFuture.runAsync(() -> load(volume, threads), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw Rpc.unwrap(e) instanceof OzoneException known ? known : e;
        } finally {
            threads.shutdown();
        }
        if (volumes.working().isEmpty()) {
            throw ErrorCode.IO_ERROR.failure(
                    "No volume can be read: %s", all.get(0).report().getReason());
        }
    }

    private void load(Volume volume, ExecutorService threads) {
        try {
            List<CompletableFuture<Void>> loads = new ArrayList<>();
            for (Path directory : directories(volume)) {
                loads.add(CompletableFuture.runAsync(() -> load(volume, directory), threads));
            }
            CompletableFuture.allOf(loads.toArray(CompletableFuture[]::new)).join();
        } catch (IOException e) {
            fail(volume, "its containers can't be listed: " + IoReason.of(e));
        } catch (CompletionException e) {
            fail(volume, "its containers can't be read: " + Rpc.unwrap(e).getMessage());
        }
    }

    private static void fail(Volume volume, String reason) {
        if (!FileHandles.areFree()) {
            throw FileHandles.none();
        }
        LOG.error("The volume {} has failed and is not used: {}", volume, reason);
        volume.fail(reason);
    }

    private static List<Path> directories(Volume volume) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> groups = Files.list(volume.current())) {
            for (Path group : groups.toList()) {
                try (Stream<Path> directories = Files.list(group)) {
                    directories.forEach(found::add);
                }
            }
        }
        return found;
    }

    private void load(Volume volume, Path directory) {
        long id;
        try {
            id = Long.parseLong(directory.getFileName().toString());
        } catch (NumberFormatException e) {
            LOG.warn("{} is not a container and is ignored", directory);
            return;
        }
        if (isUnfinished(directory, id)) {
            LOG.info("{} is an unfinished container without data; the next write creates it again", directory);
            return;
        }
        containers.found(open(volume, directory, id));
    }

    /** Whether the process was killed while it created the container: no descriptor, and no data. */
    static boolean isUnfinished(Path directory, long id) {
        try {
            Path data = DataFile.pathIn(directory, id);
            return !Files.exists(Descriptor.pathIn(directory, id)) && (!Files.exists(data) || Files.size(data) == 0);
        } catch (IOException e) {
            LOG.warn("{} can't be read", directory, e);
            return false;
        }
    }

    private Container open(Volume volume, Path directory, long id) {
        try {
            Descriptor descriptor = readDescriptor(volume, directory, id);
            if (descriptor.state() == ContainerState.CONTAINER_OPEN) {
                Containers.ensureStatistics(volume, id);
            }
            Container container = containers.open(descriptor, volume, directory);
            if (container.isOpen() && lacksLog.test(descriptor.pipelineId())) {
                container.markAwaitingLog();
            } else {
                findFlaw(container).ifPresent(container::damage);
            }
            return container;
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.IO_ERROR) {
                throw e;
            }
            LOG.error(
                    "Container {} can't be used and is reported as unhealthy; nothing of it is deleted: {}",
                    id,
                    e.getMessage());
            return containers.unhealthy(id, "", volume, directory);
        }
    }

    /**
     * With the disk away, or without a free file handle, all replicas would look damaged. So it looks twice, and in
     * between at a file that can always be read.
     *
     * @throws OzoneException CORRUPT, or IO_ERROR when the volume can't be read now
     */
    private static Descriptor readDescriptor(Volume volume, Path directory, long id) {
        Descriptor descriptor;
        try {
            descriptor = Descriptor.read(Descriptor.pathIn(directory, id));
        } catch (OzoneException e) {
            volume.requireReadable();
            descriptor = Descriptor.read(Descriptor.pathIn(directory, id));
        }
        if (descriptor.containerId() != id) {
            throw ErrorCode.CORRUPT.failure("%s is of container %d", directory, descriptor.containerId());
        }
        return descriptor;
    }

    /**
     * What is wrong with the files of a replica, without a look at its data; empty = nothing.
     *
     * @throws OzoneException CORRUPT when its descriptor can't be used, IO_ERROR when the volume can't be read now
     */
    static Optional<String> inspect(Container container) {
        readDescriptor(container.volume(), container.directory(), container.id());
        return findFlaw(container);
    }

    /**
     * Checks that the data file and the rows belong together. An open replica's file may be shorter: its pipeline's log
     * has the rest.
     */
    static Optional<String> findFlaw(Container container) {
        long end = container.isOpen() ? 0 : container.stats().getEnd();
        try {
            long length = container.data().size();
            if (length > 0
                    && container
                            .volume()
                            .store()
                            .get(VolumeTables.STATS, container.id())
                            .isEmpty()) {
                return Optional.of("container.db has lost the rows of its data");
            }
            return length >= end
                    ? Optional.empty()
                    : Optional.of("its data file has " + length + " of " + end + " bytes");
        } catch (NoSuchFileException e) {
            return Optional.of("its data file is missing");
        } catch (IOException e) {
            return Optional.of("its data file can't be read: " + e);
        }
    }
}
