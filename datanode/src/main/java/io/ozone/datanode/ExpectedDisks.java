package io.ozone.datanode;

import io.ozone.datanode.volume.DiskList;
import io.ozone.datanode.volume.KnownDisks;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The disks that a datanode will look for, read from its records before it starts. */
@NullMarked
public final class ExpectedDisks {
    private final DiskList list;

    ExpectedDisks(DiskList list) {
        this.list = list;
    }

    /** @param identity the directory of {@code datanode.id} */
    public static ExpectedDisks read(Path identity, List<Path> configured) {
        String uuid = DatanodeIdentity.readOrCreate(identity).uuid();
        return new ExpectedDisks(new DiskList(configured, DataDirectories.inventory(identity, uuid)));
    }

    /** With the added disks, and without the retired ones. */
    public List<Path> directories() {
        return list.roots();
    }

    /** The directories whose disks are not there. */
    public List<Path> absent() {
        return list.absent();
    }

    /** @param daemon what the operator has started */
    public List<String> warnings(String daemon) {
        return absent().stream()
                .map(root -> "This %s starts without the disk %s: it is not mounted, or is empty. %s"
                        .formatted(daemon, root, KnownDisks.nextStep(root.toString())))
                .toList();
    }
}
