package io.ozone.datanode.volume;

import io.ozone.wire.scm.VolumeReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a datanode has at one directory. During a replacement, that is both a working disk and a lost one.
 *
 * @param failed the volumes that have failed since the start
 * @param lostIds the storage ids of the failed and the missing disks
 * @param problems what is reported as failed, also of a directory that never was a disk
 */
@NullMarked
public record DiskPlace(
        Path root,
        Optional<Volume> working,
        List<Volume> failed,
        List<String> lostIds,
        List<VolumeReport> problems,
        boolean retired) {}
