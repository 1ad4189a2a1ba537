package io.ozone.cli.sh.key;

import io.ozone.client.BucketFiles;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.FileAttributes;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Creates the copies of files and directories with their modes, so that a private one is never open to all. */
@NullMarked
final class ModeCopy {
    private static final int MODE_OF_PARENTS = 0755;
    /** The user must be able to fill the copy of a read-only directory. */
    private static final int ALL_FOR_OWNER = 0700;

    private final OzoneBucket source;
    private final OzoneBucket target;
    private final String from;
    private final String to;
    private final boolean hasModes;
    /** This directory of the source has its copy, as have all between it and the prefix. */
    private String prepared = "";

    /** Takes the two prefixes. */
    ModeCopy(OzoneBucket source, String from, OzoneBucket target, String to) {
        this.source = source;
        this.target = target;
        this.from = from;
        this.to = to;
        this.hasModes = mayHaveDirectories(source, from) && mayHaveDirectories(target, to);
    }

    /** Asks by a listing, because the user may have rights only below the prefix. */
    private static boolean mayHaveDirectories(OzoneBucket bucket, String prefix) {
        try {
            bucket.files().list(prefix.replaceFirst("/$", ""), "", 1);
            return true;
        } catch (OzoneException e) {
            return !lacksModes(e);
        }
    }

    /**
     * Creates the directories on the way to the copy of a key. One that exists keeps its mode. Only one thread may call
     * this, with the keys in the order of their names.
     *
     * @return whether the key itself is a directory, and is done
     */
    boolean prepare(String name) {
        boolean done = false;
        for (int slash = name.indexOf('/', from.length() - 1); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            String directory = name.substring(0, slash + 1);
            String copy = to + directory.substring(from.length());
            if (!prepared.startsWith(directory) && !copy.isEmpty()) {
                String path = copy.substring(0, copy.length() - 1);
                done = create(name.substring(0, slash), ALL_FOR_OWNER, files -> files.createDirectory(path))
                        .isPresent();
                prepared = directory;
            }
        }
        return done && name.equals(prepared);
    }

    /** Begins to write the copy of a key. Thread-safe. */
    KeyOutputStream open(String name, String copy, PutOptions options) {
        boolean replace = !options.condition().getAbsent();
        Optional<KeyOutputStream> file = name.endsWith("/")
                ? Optional.empty()
                : create(name, 0, files -> files.create(copy, options, true, replace));
        return file.orElseGet(() -> target.put(copy, options));
    }

    /** Empty if the source has no mode, or the target can't have one. */
    private <T> Optional<T> create(String path, int moreBits, Function<BucketFiles, T> creation) {
        FileAttributes attributes =
                hasModes ? source.files().get(path).attributes() : FileAttributes.getDefaultInstance();
        if (!attributes.hasMode()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    creation.apply(target.files().withModes(attributes.getMode() | moreBits, MODE_OF_PARENTS)));
        } catch (OzoneException e) {
            if (!lacksModes(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A bucket without directories is in the wrong state for all calls about files. */
    private static boolean lacksModes(OzoneException failure) {
        return failure.code() == ErrorCode.INVALID_BUCKET_STATE || BucketFiles.needsUpgrade(failure);
    }
}
