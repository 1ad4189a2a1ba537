package io.ozone.cluster.fetch;

import io.ozone.client.BucketFiles;
import io.ozone.client.FileEntry;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.ExtendedAttribute;
import io.ozone.wire.om.FileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a file or directory has in a file system, beyond what its key has. */
record FileProperties(String owner, FileAttributes attributes, List<ExtendedAttribute> extended) {
    private static final int MODE_OF_PARENTS = 0755;

    /** Empty for an entry that only writers of keys have touched. */
    static Optional<FileProperties> find(BucketFiles files, String path) {
        FileEntry entry = files.get(path);
        List<ExtendedAttribute> extended = files.attributes(path).extended();
        return entry.attributes().hasMode() || !entry.attributes().getGroup().isEmpty() || !extended.isEmpty()
                ? Optional.of(new FileProperties(entry.owner(), entry.attributes(), extended))
                : Optional.empty();
    }

    /** Creates entries with the mode, so that a private one is never open to all. */
    BucketFiles creating(BucketFiles files) {
        return attributes.hasMode() ? files.withModes(attributes.getMode(), MODE_OF_PARENTS) : files;
    }

    /** The owner comes last, so an entry that has its owner is complete. */
    void apply(Consumer<AttributeChange> change) {
        extended.forEach(one ->
                change.accept(AttributeChange.newBuilder().setSetExtended(one).build()));
        change.accept(AttributeChange.newBuilder()
                .setOwner(owner)
                .setGroup(groupOf(owner, attributes))
                .build());
    }

    /** Whether {@link #apply} would add nothing to the other entry. */
    boolean areIn(FileProperties other) {
        return owner.equals(other.owner)
                && groupOf(owner, attributes).equals(groupOf(other.owner, other.attributes))
                && extended.stream()
                        .allMatch(one -> other.extended.stream()
                                .anyMatch(theirs -> theirs.getName().equals(one.getName())));
    }

    static String groupOf(String owner, FileAttributes attributes) {
        return attributes.getGroup().isEmpty() ? owner : attributes.getGroup();
    }
}
