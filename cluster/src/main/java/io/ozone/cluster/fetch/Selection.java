package io.ozone.cluster.fetch;

import io.ozone.cli.sh.Address;
import io.ozone.common.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The keys to fetch, and their names in the live cluster.
 *
 * @param source a bucket, a prefix that ends in a slash, or one key
 * @param target is of the same kind as the source, unless one is a bucket and the other a prefix
 * @param isTargetNamed whether the operator has named the target
 */
public record Selection(Address source, Address target, boolean isTargetNamed) {
    /** @param to null = the keys return to their places */
    public static Selection parse(String from, @Nullable String to) {
        Address source = address(from);
        if (to == null) {
            return new Selection(source, source, false);
        }
        Address target = address(to);
        if (isPrefix(source) && !isPrefix(target)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s stands for many keys, so end --to in /: %s/", from, to);
        }
        if (!isPrefix(source) && isPrefix(target)) {
            target = target.withKey(
                    target.key() + source.key().substring(source.key().lastIndexOf('/') + 1));
        }
        return new Selection(source, target, true);
    }

    private static Address address(String text) {
        Address address = Address.parse(text);
        if (address.bucket().isEmpty() || !address.host().isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' is not VOLUME/BUCKET, VOLUME/BUCKET/PREFIX/ or VOLUME/BUCKET/KEY. The S3 bucket photos is"
                            + " s3v/photos",
                    text);
        }
        return address;
    }

    private static boolean isPrefix(Address address) {
        return address.key().isEmpty() || address.key().endsWith("/");
    }

    boolean includes(String name) {
        return isPrefix(source) ? name.startsWith(source.key()) : name.equals(source.key());
    }

    /**
     * The live name of a selected key, or of a directory above the selection. It is empty when the name has no
     * counterpart in the target, as the prefix itself has none at the top of a bucket.
     */
    String targetName(String name) {
        if (source.key().equals(target.key())) {
            return name;
        }
        return includes(name) ? target.key() + name.substring(source.key().length()) : "";
    }
}
