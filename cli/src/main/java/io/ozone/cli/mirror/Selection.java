package io.ozone.cli.mirror;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.MirrorNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** One mirror, or all mirrors of a remote. */
final class Selection {
    @Parameters(arity = "0..1", paramLabel = "BUCKET", description = "The mirror; VOLUME/BUCKET outside S3's volume.")
    private String bucket = "";

    @Option(names = "--all", paramLabel = "REMOTE", description = "All mirrors of this remote.")
    private String remote = "";

    boolean isAll() {
        return !remote.isEmpty();
    }

    /** Fails unless there is one. The row for all buckets comes first. */
    List<String> names(Mirrors mirrors) {
        if (bucket.isEmpty() == remote.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("Name either a BUCKET, or --all REMOTE");
        }
        if (!isAll()) {
            return List.of(mirrors.nameOf(MirrorAction.require(mirrors, bucket)));
        }
        List<String> names = remaining(mirrors);
        if (names.isEmpty()) {
            throw ErrorCode.BUCKET_NOT_FOUND.failure(
                    "No mirror follows the remote '%s'; 'ozone mirror status' lists the mirrors", remote);
        }
        return names;
    }

    /** The remote's mirrors, which may be none. */
    List<String> remaining(Mirrors mirrors) {
        return mirrors.list().stream()
                .filter(mirror -> mirror.getRemote().equals(remote))
                .sorted(Comparator.comparing(mirror -> !MirrorNames.isOfAllBuckets(mirror)))
                .map(mirrors::nameOf)
                .toList();
    }

    /** For messages, as in "Mirror photos is". */
    String subject() {
        return isAll() ? "All mirrors of " + remote + " are" : "Mirror " + bucket + " is";
    }

    Map<String, String> fields() {
        return isAll() ? Map.of("remote", remote) : Map.of("bucket", bucket);
    }

    /** Whether the name is that of the row for all buckets. */
    static boolean isOfAllBuckets(String name) {
        return name.endsWith(MirrorNames.ofAllBuckets(""));
    }
}
