package io.ozone.om.state;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Versioning;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How the versions of a key are named, ordered and found.
 *
 * <p>{@link OmTables#KEYS} has the newest version, unless that is a delete marker; {@link OmTables#VERSIONS} has all
 * others, newest first. A key without a row in {@code KEYS} has no value. An overwriting PUT moves one row.
 *
 * <p>A version that was made while its bucket kept versions is named by the number of the command that made it. What
 * was made otherwise is the null version, of which a key has one at most. Its row has a fixed name and stores its place
 * among the others. So a bucket with suspended versioning finds the version to replace with one read, and lists hold
 * the null version back until its turn.
 *
 * <p>Every version counts for the quotas. A delete marker does not, so no deletion is refused for a quota. Keys can't
 * be renamed where versions are kept.
 */
public final class Versions {
    public static final String NULL_ID = "null";

    /** Keeps clients from parsing an id as a number, which would drop its leading zeros. */
    private static final String VERSION = "v";

    private static final int ID_DIGITS = 16;

    /** S3's limit. An id becomes a header. */
    private static final Pattern FOREIGN_ID = Pattern.compile("[!-~]{1,1024}");

    private Versions() {}

    /** Whether the bucket keeps versions, or kept them earlier. */
    public static boolean areIn(Bucket bucket) {
        return bucket.getVersioning() != Versioning.UNVERSIONED;
    }

    /** Whether the bucket is or was a mirror. Its versions then store their ids, which can be any text. */
    public static boolean storesIds(Bucket bucket) {
        return !bucket.getIdSuffix().isEmpty();
    }

    public static boolean isForeignId(String id) {
        return FOREIGN_ID.matcher(id).matches();
    }

    public static String id(Key version) {
        if (version.getVersion() == 0) {
            return NULL_ID;
        }
        return version.getVersionId().isEmpty() ? idOf(version.getVersion()) : version.getVersionId();
    }

    private static String idOf(long number) {
        return VERSION + HexFormat.of().toHexDigits(number);
    }

    /** Makes a row the version of this number. The suffix keeps its id apart from those of any other store. */
    public static Key.Builder numbered(Bucket bucket, Key.Builder version, long number) {
        return version.setVersion(number).setVersionId(storesIds(bucket) ? idOf(number) + bucket.getIdSuffix() : "");
    }

    /** Where a listing continues. Unlike a foreign id, this still tells the place after the version's deletion. */
    public static String marker(Bucket bucket, Key version) {
        return version.getVersion() == 0 ? NULL_ID : idOf(version.getVersion()) + bucket.getIdSuffix();
    }

    /** As {@link #number(Reader, Bucket, String, String)}, also for a {@link #marker}. */
    public static long numberOfMarker(Reader reader, Bucket bucket, String key, String marker) {
        return marker.endsWith(bucket.getIdSuffix())
                ? number(marker.substring(
                        0, marker.length() - bucket.getIdSuffix().length()))
                : number(reader, bucket, key, marker);
    }

    /** Refuses a text that can't be the id of a version in this bucket. */
    public static void checkId(Reader reader, String volume, String bucket, String id) {
        if (!isForeignId(id)
                || reader.get(OmTables.BUCKETS, Rows.bucket(volume, bucket))
                        .filter(Versions::storesIds)
                        .isEmpty()) {
            number(id);
        }
    }

    /** The version's number; 0 = the null version. An unknown id gets a number that is above those of all versions. */
    public static long number(Reader reader, Bucket bucket, String key, String id) {
        if (!storesIds(bucket) || id.equals(NULL_ID) || !isForeignId(id)) {
            return number(id);
        }
        String row = Rows.key(bucket.getVolume(), bucket.getName(), key);
        return reader.get(OmTables.KEYS, row)
                .filter(current -> current.getVersionId().equals(id))
                .map(Key::getVersion)
                .or(() -> reader.get(OmTables.VERSION_IDS, Rows.versionId(row, id)))
                .or(() -> numberOfEarlier(reader, bucket, key, id))
                .orElse(Long.MAX_VALUE);
    }

    /** The versions that a bucket had before it became a mirror store no ids. */
    private static Optional<Long> numberOfEarlier(Reader reader, Bucket bucket, String key, String id) {
        return Optional.of(parse(id))
                .filter(number -> number > 0)
                .map(number -> find(reader, bucket, key, number))
                .filter(version -> version.getVersionId().isEmpty())
                .map(Key::getVersion);
    }

    /** As {@link #find(Reader, Bucket, String, long)}. */
    public static Key find(Reader reader, Bucket bucket, String key, String id) {
        return find(reader, bucket, key, number(reader, bucket, key, id));
    }

    /** As {@link #id}; empty in a bucket that never kept versions. */
    public static String idIn(Bucket bucket, Key version) {
        return areIn(bucket) ? id(version) : "";
    }

    /** For a bucket that stores no ids. */
    public static long number(String id) {
        if (id.equals(NULL_ID)) {
            return 0;
        }
        long number = parse(id);
        if (number <= 0) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "Invalid version id specified: '" + id + "'");
        }
        return number;
    }

    private static long parse(String id) {
        String digits = id.startsWith(VERSION) ? id.substring(VERSION.length()) : "";
        return isHex(digits) ? HexFormat.fromHexDigitsToLong(digits) : 0;
    }

    /** Lower case only, so that a version has one id. */
    private static boolean isHex(String digits) {
        return digits.length() == ID_DIGITS
                && digits.chars().allMatch(c -> HexFormat.isHexDigit(c) && !Character.isUpperCase(c));
    }

    /**
     * The place of a version among those of its key; newer versions have higher places. The null version has a place in
     * its row only while it is noncurrent. As the key's value, its place is the index of its last change, which is
     * later than that of all other versions.
     */
    public static long place(Key version) {
        if (version.getVersion() != 0) {
            return version.getVersion();
        }
        return version.getNullPlace() != 0 ? version.getNullPlace() : version.getUpdateId();
    }

    /** The version of that number; null = none. Needs a snapshot, because versions move between tables. */
    public static Key find(Reader reader, Bucket bucket, String key, long number) {
        String row = Rows.key(bucket.getVolume(), bucket.getName(), key);
        return reader.get(OmTables.KEYS, row)
                .filter(current -> current.getVersion() == number)
                .or(() -> reader.get(OmTables.VERSIONS, Rows.version(row, number)))
                .orElse(null);
    }

    /** The newest noncurrent version or delete marker; null = there is none. */
    public static Key newestOther(Reader reader, Bucket bucket, String key) {
        String prefix = Rows.versionsOf(Rows.key(bucket.getVolume(), bucket.getName(), key));
        try (Cursor<String, Key> rows = reader.scan(OmTables.VERSIONS, prefix, null)) {
            if (!rows.next()) {
                return null;
            }
            Key first = rows.value();
            if (first.getVersion() != 0 || !rows.next()) {
                return first;
            }
            return place(first) > place(rows.value()) ? first : rows.value();
        }
    }

    /**
     * Whether a noncurrent version has at least {@code count} newer versions, besides the newest of all. Delete markers
     * count as versions.
     */
    public static boolean hasNewerNoncurrent(Reader reader, Bucket bucket, String key, long number, int count) {
        String row = Rows.key(bucket.getVolume(), bucket.getName(), key);
        Key version = reader.get(OmTables.VERSIONS, Rows.version(row, number)).orElse(null);
        if (version == null) {
            return false;
        }
        int missing = reader.contains(OmTables.KEYS, row) ? count : count + 1;
        try (Cursor<String, Key> others = reader.scan(OmTables.VERSIONS, Rows.versionsOf(row), null)) {
            while (missing > 0 && others.next()) {
                if (place(others.value()) > place(version)) {
                    missing--;
                } else if (others.value().getVersion() != 0) {
                    return false;
                }
            }
        }
        return missing == 0;
    }

    /** Whether the key has a delete marker and no other version. */
    public static boolean isLoneMarker(Reader reader, Bucket bucket, String key) {
        String row = Rows.key(bucket.getVolume(), bucket.getName(), key);
        if (reader.contains(OmTables.KEYS, row)) {
            return false;
        }
        try (Cursor<String, Key> others = reader.scan(OmTables.VERSIONS, Rows.versionsOf(row), null)) {
            return others.next() && others.value().getDeleteMarker() && !others.next();
        }
    }

    /**
     * The version that a new version of the key replaces; null = none. Versions that are not replaced become
     * noncurrent.
     */
    public static Key replaced(Reader reader, Bucket bucket, String key, Key current) {
        return switch (bucket.getVersioning()) {
            case ENABLED -> null;
            case SUSPENDED ->
                current != null && current.getVersion() == 0
                        ? current
                        : reader.get(
                                        OmTables.VERSIONS,
                                        Rows.version(Rows.key(bucket.getVolume(), bucket.getName(), key), 0))
                                .orElse(null);
            default -> current;
        };
    }
}
