package io.ozone.client;

import java.util.HexFormat;

/** Identifies one version of a key in its bucket. */
public record VersionName(String key, String versionId) {
    /** Id of the version that was written while its bucket kept no versions. */
    public static final String NULL_ID = "null";

    private static final String VERSION = "v";
    private static final int ID_DIGITS = 16;

    /** Whether a text can be a version id in a bucket that is or was a mirror. */
    public static boolean isForeignId(String text) {
        return text.matches("[!-~]{1,1024}");
    }

    /** Whether a text has the form of a version id. Such a version need not exist. */
    public static boolean isId(String text) {
        if (text.equals(NULL_ID)) {
            return true;
        }
        String digits = text.startsWith(VERSION) ? text.substring(VERSION.length()) : "";
        return digits.length() == ID_DIGITS
                && digits.chars().allMatch(c -> c >= '0' && c <= '9' || c >= 'a' && c <= 'f')
                && HexFormat.fromHexDigitsToLong(digits) > 0;
    }
}
