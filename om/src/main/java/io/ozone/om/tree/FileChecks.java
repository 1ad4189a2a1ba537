package io.ozone.om.tree;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.FileCreation;

/** Whether a file can be created at a path. */
public final class FileChecks {
    private FileChecks() {}

    /**
     * @param stored the rows as they are stored
     * @return the parent directory, or with {@code createParents} the nearest one above the file that exists
     */
    public static PathEntry check(Reader stored, Bucket bucket, String path, FileCreation file) {
        PathEntry there = PathEntry.find(stored, bucket, path);
        if (there != null && there.isDirectory()) {
            throw new Refusal(ErrorCode.NOT_A_FILE, "'" + path + "' is a directory, not a file");
        }
        if (there != null && !file.getReplace()) {
            throw new Refusal(ErrorCode.KEY_ALREADY_EXISTS, "There is already a file '" + path + "'");
        }
        if (file.getLease() != 0
                && !file.getReplace()
                && !FileClaims.find(stored, bucket, path).isEmpty()) {
            throw new Refusal(
                    ErrorCode.KEY_ALREADY_EXISTS,
                    "Another writer is creating the file '" + path
                            + "'. If it has died, wait for its lease to expire, or delete the file");
        }
        if (!file.getCreateParents()) {
            return PathEntry.requireParent(stored, bucket, path);
        }
        PathEntry above = null;
        for (String parent = path; above == null; ) {
            parent = PathEntry.parentOf(parent);
            above = PathEntry.find(stored, bucket, parent);
        }
        return above.requireDirectory();
    }
}
