package io.ozone.om.query;

import io.ozone.kv.Cursor;
import io.ozone.om.state.Rows;

/**
 * One page of a bucket's rows, sorted by the UTF-8 bytes of their names. With a delimiter, names that have it after the
 * prefix are grouped into a common prefix, and the cursor skips all of them at once. So a page takes as many seeks as
 * it has entries, however many rows there are.
 */
abstract class NameWalk<V> {

    private final String bucket;
    private final String prefix;
    private final String marker;
    private final String delimiter;
    private final int limit;
    private int count;
    private int bytes;

    /**
     * @param marker last name of the previous page; empty = this is the first page
     * @param delimiter empty = no grouping
     * @param limit most names and common prefixes together
     */
    NameWalk(String volume, String bucket, String prefix, String marker, String delimiter, int limit) {
        this.bucket = Rows.keysOf(volume, bucket);
        this.prefix = prefix;
        this.marker = marker;
        this.delimiter = delimiter;
        this.limit = limit;
    }

    /** The name in a row key. */
    abstract String name(String row);

    /** @return approximate size in the answer, in bytes */
    abstract int add(String name, String row, V value);

    abstract void addPrefix(String commonPrefix);

    /** Common prefix of the rows that may be on the page. */
    String scope() {
        return bucket + prefix;
    }

    /**
     * @param rows of the scope, from the start of the page; this method closes them
     * @return whether there are more than fit the page
     */
    boolean over(Cursor<String, V> rows) {
        try (rows) {
            while (rows.next()) {
                String name = name(rows.key());
                String common = commonPrefix(name);
                // The marker lies in this common prefix, so an earlier page has listed it.
                boolean shown = common != null && marker.startsWith(common);
                if (!shown && isFull()) {
                    return true;
                }
                if (common == null) {
                    bytes += add(name, rows.key(), rows.value());
                    count++;
                } else {
                    if (!shown) {
                        addPrefix(common);
                        bytes += common.length();
                        count++;
                    }
                    rows.seek(behindAll(bucket + common));
                }
            }
        }
        return false;
    }

    private boolean isFull() {
        return count == limit || bytes >= Pages.MAX_BYTES;
    }

    /** The common prefix of the name; null when it is not grouped. */
    private String commonPrefix(String name) {
        if (delimiter.isEmpty()) {
            return null;
        }
        int found = name.indexOf(delimiter, prefix.length());
        return found < 0 ? null : name.substring(0, found + delimiter.length());
    }

    /**
     * The least text after all that begin with {@code prefix}, in the order of UTF-8 bytes, which is the order of code
     * points. It is the prefix with its last code point raised by one. One can always be raised, because the bucket's
     * name is ASCII.
     */
    static String behindAll(String prefix) {
        int end = prefix.length();
        while (prefix.codePointBefore(end) == Character.MAX_CODE_POINT) {
            end -= Character.charCount(Character.MAX_CODE_POINT);
        }
        int last = prefix.codePointBefore(end);
        int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
        return new StringBuilder(prefix.length())
                .append(prefix, 0, end - Character.charCount(last))
                .appendCodePoint(next)
                .toString();
    }
}
