package io.ozone.cluster.fetch;

import io.ozone.client.BucketFiles;
import io.ozone.client.FileEntry;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.Optional;

/**
 * Creates missing directories with their owners and modes, before a write of a key would create them with defaults.
 * A directory that exists keeps its properties.
 */
final class Directories {
    private final BucketFiles source;
    private final BucketFiles target;
    private final Selection selection;
    private final String user;
    /** This directory of the backup exists in the target, with all above it. */
    private String prepared = "";

    /** @param user who owns what this process creates */
    Directories(BucketFiles source, BucketFiles target, Selection selection, String user) {
        this.source = source;
        this.target = target;
        this.selection = selection;
        this.user = user;
    }

    /**
     * Prepares the directories on the way to a key of the backup. Keys must come in the order of their names.
     *
     * @return whether the key itself is a directory, and was created now
     */
    boolean prepare(String name) {
        boolean created = false;
        for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            String directory = name.substring(0, slash + 1);
            String live = selection.targetName(directory);
            if (!prepared.startsWith(directory) && !live.isEmpty()) {
                String path = name.substring(0, slash);
                Optional<FileProperties> properties = FileProperties.find(source, path);
                created =
                        properties.isPresent() && create(path, live.substring(0, live.length() - 1), properties.get());
                prepared = directory;
            }
        }
        return created && name.equals(prepared);
    }

    private boolean create(String sourcePath, String path, FileProperties properties) {
        Optional<FileEntry> existing = find(path).filter(FileEntry::isDirectory);
        if (existing.isPresent() && !isUnfinished(existing.get(), sourcePath, path, properties)) {
            return false;
        }
        properties.creating(target).createDirectory(path);
        properties.apply(target.attributes(path)::change);
        return true;
    }

    /** Whether a fetch was interrupted between the directory's creation and the change of its owner. */
    private boolean isUnfinished(FileEntry live, String sourcePath, String path, FileProperties properties) {
        return live.owner().equals(user)
                && !properties.owner().equals(user)
                && live.createdMillis() > source.get(sourcePath).createdMillis()
                && target.list(path, "", 1).entries().isEmpty();
    }

    private Optional<FileEntry> find(String path) {
        try {
            return Optional.of(target.get(path));
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.KEY_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
