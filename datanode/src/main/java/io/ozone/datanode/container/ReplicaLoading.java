package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.volume.FileHandles;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.Volumes;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.ContainerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the replicas that the volumes hold, on all volumes side by side. */
final class ReplicaLoading {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLoading.class);
    /** Small files are read much faster when a disk has several requests to order. */
    private static final int THREADS_PER_VOLUME = 4;

    private final ReplicaFiles files;
    private final Consumer<Container> found;
    private final Volumes volumes;
    private final Predicate<String> lacksLog;

    ReplicaLoading(ReplicaFiles files, Volumes volumes, Predicate<String> lacksLog, Consumer<Container> found) {
        this.lacksLog = lacksLog;
        this.files = files;
        this.found = found;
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
        if (ReplicaFiles.isUnfinished(directory, id)) {
            LOG.info("{} is an unfinished container without data; the next write creates it again", directory);
            return;
        }
        found.accept(open(volume, directory, id));
    }

    private Container open(Volume volume, Path directory, long id) {
        try {
            Descriptor descriptor = ReplicaFiles.readDescriptor(volume, directory, id);
            if (descriptor.state() == ContainerState.CONTAINER_OPEN) {
                ReplicaFiles.ensureStatistics(volume, id);
            }
            Container container = files.open(descriptor, volume, directory);
            if (container.isOpen() && lacksLog.test(descriptor.pipelineId())) {
                container.change(ReplicaState.Event.LOSE_LOG);
            } else {
                ReplicaFiles.findFlaw(container).ifPresent(container::damage);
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
            return files.openWithoutDescriptor(id, "", volume, directory);
        }
    }
}
