package io.ozone.datanode.volume;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a datanode has at one directory. During a replacement, that is both a working disk and a lost one.
 *
 * @param failed the volumes that have failed since the start
 * @param lostIds the storage ids of the failed and the missing disks. A disk that has never told its id has a stand-in
 * @param failedPaths under which these are reported
 */
@NullMarked
public record DiskPlace(
        Path root,
        Optional<Volume> working,
        List<Volume> failed,
        List<String> lostIds,
        List<String> failedPaths,
        boolean retired) {
    static final String STAND_IN = "unknown-";

    boolean mayHaveLost(String storageId) {
        return lostIds.stream().anyMatch(id -> id.equals(storageId) || id.startsWith(STAND_IN));
    }

    public boolean hasLostDisk() {
        return !lostIds.isEmpty();
    }

    /** Empty when no disk works there. */
    public String workingId() {
        return working.map(Volume::storageId).orElse("");
    }
}
