package io.ozone.om.state;

import io.ozone.wire.om.BucketConfigurationKind;
import java.util.HexFormat;

/**
 * Row keys. Volume and bucket names have no slash, so a key's name always begins after the third slash, whatever
 * characters it has. A session, part number or command number follows the last slash.
 *
 * <p>An upload id or version follows U+0000, which no key's name has and which sorts below all other characters. So
 * uploads and versions are sorted by key, and no row of one key can be mistaken for another's.
 */
public final class Rows {
    private static final int PART_DIGITS = 5;
    private static final char BEHIND_NAME = '\0';
    private static final String UPLOAD = "u";

    private Rows() {}

    public static String user(String user) {
        return "/" + user;
    }

    public static String volume(String volume) {
        return "/" + volume;
    }

    public static String bucket(String volume, String bucket) {
        return "/" + volume + "/" + bucket;
    }

    /** Prefix of all bucket rows of a volume. */
    public static String bucketsOf(String volume) {
        return "/" + volume + "/";
    }

    public static String bucketConfiguration(String volume, String bucket, BucketConfigurationKind kind) {
        return configurationsOf(volume, bucket) + kind.name();
    }

    /** Prefix of all configurations of a bucket. */
    public static String configurationsOf(String volume, String bucket) {
        return bucket(volume, bucket) + "/";
    }

    /** Prefix of all key rows of a bucket. */
    public static String keysOf(String volume, String bucket) {
        return "/" + volume + "/" + bucket + "/";
    }

    public static String key(String volume, String bucket, String key) {
        return "/" + volume + "/" + bucket + "/" + key;
    }

    public static String openKey(String volume, String bucket, String key, long session) {
        return key(volume, bucket, key) + "/" + session;
    }

    /**
     * The id of the upload that command number {@code index} begins; ids of one key sort by age. The letter keeps
     * clients from parsing an id as a number, which would drop its leading zeros.
     */
    public static String uploadId(long index) {
        return UPLOAD + HexFormat.of().toHexDigits(index);
    }

    public static String upload(String volume, String bucket, String key, String uploadId) {
        return key(volume, bucket, key) + BEHIND_NAME + uploadId;
    }

    /** A row key after all uploads or versions of a key, and before those of the next key. */
    public static String behindAllOf(String keyRow) {
        return keyRow + (char) (BEHIND_NAME + 1);
    }

    /** The key's name in the row key of an upload or version. */
    public static String keyName(String row) {
        return row.substring(bucketOf(row).length() + 1, row.indexOf(BEHIND_NAME));
    }

    public static String uploadIdOf(String uploadRow) {
        return uploadRow.substring(uploadRow.indexOf(BEHIND_NAME) + 1);
    }

    /** Prefix of all version rows of a key. */
    public static String versionsOf(String keyRow) {
        return keyRow + BEHIND_NAME;
    }

    /** The row of the key to which a row of a version belongs. */
    public static String keyOfVersion(String row) {
        return row.substring(0, row.indexOf(BEHIND_NAME));
    }

    public static String versionId(String keyRow, String id) {
        return versionsOf(keyRow) + id;
    }

    /** Prefix of all version rows of the same key. */
    public static String versionsBeside(String versionRow) {
        return versionRow.substring(0, versionRow.indexOf(BEHIND_NAME) + 1);
    }

    /**
     * @param number 0 = the null version, whose row comes first. The others follow in descending order, the newest
     *     first
     */
    public static String version(String keyRow, long number) {
        return number == 0
                ? versionsOf(keyRow)
                : versionsOf(keyRow) + HexFormat.of().toHexDigits(~number);
    }

    public static boolean isNullVersion(String versionRow) {
        return versionRow.charAt(versionRow.length() - 1) == BEHIND_NAME;
    }

    /** The first possible row of a version with a lower number. */
    public static String olderVersions(String keyRow, long number) {
        return versionsOf(keyRow) + HexFormat.of().toHexDigits(-number);
    }

    /** Prefix of all part rows of an upload. */
    public static String partsOf(String uploadRow) {
        return uploadRow + "/";
    }

    public static String part(String uploadRow, int number) {
        String digits = Integer.toString(number);
        return partsOf(uploadRow) + "0".repeat(PART_DIGITS - digits.length()) + digits;
    }

    public static int numberOfPart(String partRow) {
        return Integer.parseInt(partRow.substring(partRow.lastIndexOf('/') + 1));
    }

    public static String uploadOfPart(String partRow) {
        return partRow.substring(0, partRow.lastIndexOf('/'));
    }

    /** @param row whose blocks command number {@code index} queues for deletion */
    public static String deleted(String row, long index) {
        return row + "/" + index;
    }

    public static String deletedDirectory(String bucketRow, long directory) {
        return bucketRow + "/" + HexFormat.of().toHexDigits(directory);
    }

    /** The row of a notification target, whose name has no slash. */
    public static String target(String target) {
        return "/" + target;
    }

    /** Prefix of all events queued for a target. */
    public static String notificationsOf(String target) {
        return target(target) + "/";
    }

    /** @param sequence grows with each event of the target; it has a fixed width, so rows are sorted by it */
    public static String notification(String target, long sequence) {
        return notificationsOf(target) + HexFormat.of().toHexDigits(sequence);
    }

    /** The target's name in the row key of an event or target. */
    public static String targetOf(String row) {
        int slash = row.indexOf('/', 1);
        return row.substring(1, slash < 0 ? row.length() : slash);
    }

    /** Compares row keys as tables do: by their UTF-8 bytes, which is the order of code points. */
    public static int compare(String one, String other) {
        int length = Math.min(one.length(), other.length());
        for (int i = 0; i < length; i++) {
            char a = one.charAt(i);
            char b = other.charAt(i);
            if (a != b) {
                // Surrogates encode the highest code points, although U+E000 to U+FFFF have higher UTF-16 values.
                int byPlane = Boolean.compare(Character.isSurrogate(a), Character.isSurrogate(b));
                return byPlane != 0 ? byPlane : Character.compare(a, b);
            }
        }
        return Integer.compare(one.length(), other.length());
    }

    /** The bucket's row key in the row key of a configuration, key, version, session, upload or part. */
    public static String bucketOf(String keyRow) {
        int slash = keyRow.indexOf('/', keyRow.indexOf('/', 1) + 1);
        return keyRow.substring(0, slash);
    }
}
