package io.ozone.cluster.fetch;

import io.ozone.client.BucketFiles;
import io.ozone.client.FileEntry;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates missing directories with their owners and modes, before a write of a key would create them with defaults.
 * A directory that exists keeps its properties.
 */
final class Directories {
    /** The bits of a mode that let the group and all others enter a directory. */
    private static final int ENTRY_BITS = 0011;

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

    /**
     * Where modes are enforced, a file that all may read is private in a directory that others can't enter. Refuses a
     * target that would take the files out of such a directory.
     *
     * @param exists whether the target's bucket exists; a new one gets the mode of the bucket in the backup
     */
    void requireProtection(boolean exists) {
        if (!selection.isTargetNamed() || !enforcesModes(source) || (exists && !enforcesModes(target))) {
            return;
        }
        List<FileEntry> guards = exists
                ? directoriesTo(selection.target().key()).stream()
                        .flatMap(path -> find(path).filter(FileEntry::isDirectory).stream())
                        .toList()
                : List.of(source.get(""));
        for (String path : directoriesTo(selection.source().key())) {
            FileEntry above = source.get(path);
            if (entryBits(above) != ENTRY_BITS
                    && guards.stream().noneMatch(guard -> protectsAs(guard, above))
                    && !returns(path, exists)) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "In the backup, %s protects these files with the mode %o, and %s would open them to other"
                                + " users. Fetch them without --to, or into a directory with the mode 700, which"
                                + " 'ozone fs -mkdir' and 'ozone fs -chmod 700' create",
                        selection.source().withKey(path).path(),
                        above.attributes().getMode(),
                        selection.target().path());
            }
        }
    }

    private static boolean enforcesModes(BucketFiles files) {
        return files.get("").attributes().getEnforced();
    }

    /** The paths of the directories on the way to a key or into a prefix, from the bucket itself. */
    private static List<String> directoriesTo(String name) {
        List<String> paths = new ArrayList<>(List.of(""));
        for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            paths.add(name.substring(0, slash));
        }
        return paths;
    }

    private static int entryBits(FileEntry directory) {
        return directory.attributes().hasMode() ? directory.attributes().getMode() & ENTRY_BITS : ENTRY_BITS;
    }

    /** By naming a private directory, the operator has chosen who gets the files. */
    private static boolean protectsAs(FileEntry guard, FileEntry original) {
        return entryBits(guard) == 0
                || (entryBits(guard) == entryBits(original)
                        && guard.owner().equals(original.owner())
                        && FileProperties.groupOf(guard.owner(), guard.attributes())
                                .equals(FileProperties.groupOf(original.owner(), original.attributes())));
    }

    /** Whether {@link #prepare} will create this directory of the backup with its properties. */
    private boolean returns(String sourcePath, boolean exists) {
        String live = sourcePath.isEmpty() ? "" : selection.targetName(sourcePath + "/");
        return !live.isEmpty() && (!exists || isMissing(sourcePath, live.substring(0, live.length() - 1)));
    }

    private boolean create(String sourcePath, String path, FileProperties properties) {
        if (!isMissing(sourcePath, path)) {
            return false;
        }
        properties.creating(target).createDirectory(path);
        properties.apply(target.attributes(path)::change);
        return true;
    }

    private boolean isMissing(String sourcePath, String path) {
        return find(path)
                .filter(live -> live.isDirectory() && !isUnfinished(live, source.get(sourcePath), path))
                .isEmpty();
    }

    /** Whether a fetch was interrupted between the directory's creation and the change of its owner. */
    private boolean isUnfinished(FileEntry live, FileEntry original, String path) {
        return live.owner().equals(user)
                && !original.owner().equals(user)
                && live.createdMillis() > original.createdMillis()
                && (!original.attributes().hasMode() || entryBits(live) == entryBits(original))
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
