package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.file.FileSync;
import io.ozone.datanode.file.HolePunch;
import io.ozone.datanode.file.OpenFiles;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.ContainerStats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Locates, opens and checks the files of replicas. */
@NullMarked
public final class ReplicaFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFiles.class);
    private static final int OPEN_FILES = 1024;

    private final Clock clock;
    private final OpenFiles openFiles;
    private final Map<Volume, HolePunch> holePunches = new ConcurrentHashMap<>();

    ReplicaFiles(Clock clock, FileSync.Force force) {
        this.clock = clock;
        this.openFiles = new OpenFiles(OPEN_FILES, force);
    }

    Container open(Descriptor descriptor, Volume volume, Path directory) {
        return open(descriptor, ReplicaState.of(descriptor.state()), volume, directory);
    }

    Container openWithoutDescriptor(long id, String pipelineId, Volume volume, Path directory) {
        Descriptor assumed = new Descriptor(id, ContainerState.CONTAINER_UNHEALTHY, pipelineId, clock.millis());
        return open(assumed, ReplicaState.NO_DESCRIPTOR, volume, directory);
    }

    Container open(Descriptor descriptor, ReplicaState state, Volume volume, Path directory) {
        return new Container(
                descriptor, state, volume, directory, dataFile(volume, directory, descriptor.containerId()));
    }

    DataFile dataFile(Volume volume, Path directory, long id) {
        return new DataFile(
                DataFile.pathIn(directory, id), openFiles, holePunches.computeIfAbsent(volume, any -> new HolePunch()));
    }

    static Path directory(Volume volume, long id) {
        return volume.current().resolve("containerDir" + ((id >> 9) & 0xFF)).resolve(Long.toString(id));
    }

    /** Every replica has a row of statistics from its creation on, so that the row's absence shows lost rows. */
    static void ensureStatistics(Volume volume, long id) {
        if (volume.store().get(VolumeTables.STATS, id).isEmpty()) {
            Batch batch = volume.store().batch();
            batch.put(VolumeTables.STATS, id, ContainerStats.getDefaultInstance());
            volume.store().write(batch);
        }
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

    /**
     * With the disk away, or without a free file handle, all replicas would look damaged. So it looks twice, and in
     * between at a file that can always be read.
     *
     * @throws OzoneException CORRUPT, or IO_ERROR when the volume can't be read now
     */
    static Descriptor readDescriptor(Volume volume, Path directory, long id) {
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
    public static Optional<String> inspect(Container container) {
        readDescriptor(container.volume(), container.directory(), container.id());
        return findFlaw(container);
    }

    /**
     * Checks that the data file and the rows belong together. An open replica's file may be shorter: its pipeline's log
     * has the rest.
     */
    public static Optional<String> findFlaw(Container container) {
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
