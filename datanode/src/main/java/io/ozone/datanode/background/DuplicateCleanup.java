package io.ozone.datanode.background;

import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.Duplicates;
import io.ozone.datanode.scan.DiskReader;
import io.ozone.datanode.scan.ReplicaScan;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.scm.ContainerReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes {@link Duplicates} that hold nothing of their own. The proof is that the replica in use has their blocks or
 * has deleted them, and that all its data has just been read and matched its checksums.
 */
public final class DuplicateCleanup implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(DuplicateCleanup.class);

    private final Containers containers;
    private final Predicate<Container> detach;
    private final DiskPace pace;
    /** The report of the replica in use when it could not replace the duplicate. A merge may complete it later. */
    private final Map<Container, ContainerReport> compared = new HashMap<>();

    /** @param detach returns false while a pipeline's log needs the replica */
    public DuplicateCleanup(Containers containers, Predicate<Container> detach, DiskPace pace) {
        this.detach = detach;
        this.containers = containers;
        this.pace = pace;
    }

    @Override
    public void run() {
        for (Container duplicate : containers.duplicates()) {
            Optional<Container> used = containers.find(duplicate.id());
            ContainerReport before = used.map(Container::report).orElse(null);
            if (before == null || before.equals(compared.get(duplicate))) {
                continue;
            }
            try {
                if (Duplicates.hasLaterDeletions(duplicate, used.get())) {
                    if (!detach.test(used.get())) {
                        continue;
                    }
                    Duplicates.passOnDeletions(duplicate, used.get());
                    containers.changed(duplicate.id());
                }
                if (!Duplicates.isRedundant(duplicate, used.get())) {
                    compared.put(duplicate, before);
                } else if (isIntact(used.get())) {
                    containers.deleteDuplicate(duplicate, used.get());
                    compared.remove(duplicate);
                }
            } catch (IOException | OzoneException e) {
                LOG.warn("The two replicas of container {} can't be compared now: {}", duplicate.id(), e.toString());
            }
        }
    }

    private boolean isIntact(Container replica) throws IOException {
        try (DiskReader disk = new DiskReader()) {
            if (new ReplicaScan(replica, pace, disk).findDamage(1).isEmpty()) {
                return true;
            }
        }
        // The next start prefers the duplicate.
        replica.damage("its data does not match its checksums; another disk of this datanode has a second replica");
        containers.changed(replica.id());
        return false;
    }
}
