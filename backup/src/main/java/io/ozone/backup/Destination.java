package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Units;
import java.net.ProxySelector;
import java.util.List;
import java.util.Optional;

/** Where a backup's files are stored. All methods throw IO_ERROR when the storage fails. */
interface Destination extends AutoCloseable {
    /** Stores the file durably, completely or not at all. */
    void put(String name, byte[] content);

    /** Empty when there is no such file. */
    Optional<byte[]> get(String name);

    /** The names of all files below a directory, such as {@code om/}. */
    List<String> list(String directory);

    void delete(String name);

    @Override
    default void close() {}

    /** @param text a directory, or the URL of a bucket with a prefix */
    static Destination of(String text, String region, Environment environment) {
        if (text.matches("(?i)https?://.*")) {
            return new S3Destination(text, region, environment, ProxySelector.getDefault());
        }
        if (text.isBlank() || text.matches("(?i)(?!file:)\\w+://.*")) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' is no place for a backup: name a directory, or https://HOST/BUCKET/PREFIX for S3",
                    // A URL may contain a password.
                    text.replaceFirst("://.*", "://..."));
        }
        return new DirectoryDestination(Units.parsePath(text).toAbsolutePath().normalize());
    }
}
