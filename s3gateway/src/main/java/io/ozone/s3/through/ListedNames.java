package io.ozone.s3.through;

import io.ozone.client.KeyVersion;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.SourceBucket.Page;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All names of one side of a listing, from a marker to an end.
 *
 * @param entries each key has all its versions, and a common prefix has none
 * @param end the last name; null = the side has no further ones
 */
record ListedNames(
        NavigableMap<String, List<KeyVersion>> entries,
        @Nullable String end) {
    /** That of the names' UTF-8 bytes. */
    static final Comparator<String> ORDER = (one, other) ->
            Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray());

    static ListedNames none() {
        return new ListedNames(new TreeMap<>(ORDER), null);
    }

    /** Reads pages until it has a complete name behind the marker, or there are no more. */
    static ListedNames read(Page first, String marker) {
        NavigableMap<String, List<KeyVersion>> entries = new TreeMap<>(ORDER);
        String last = "";
        for (Page page = first; ; ) {
            for (KeyVersion version : page.versions()) {
                String name = version.key().name();
                // In a listing without order, a key would seem to be missing.
                if (ORDER.compare(name, last) < 0) {
                    throw ErrorCode.UNREACHABLE.failure(
                            "The bucket's source lists its keys in another order than S3. Repeat the request when"
                                    + " 'ozone mirror status' no longer lists the bucket");
                }
                last = name;
                entries.computeIfAbsent(name, any -> new ArrayList<>()).add(version);
            }
            page.prefixes().forEach(prefix -> entries.putIfAbsent(prefix, new ArrayList<>()));
            // Some stores repeat the marker, or its common prefix.
            entries.headMap(marker, true).clear();
            Supplier<Page> next = page.next();
            if (next == null) {
                return new ListedNames(entries, null);
            }
            if (entries.size() > 1) {
                // Its versions may continue on the next page.
                entries.pollLastEntry();
                return new ListedNames(entries, entries.lastKey());
            }
            page = next.get();
        }
    }

    boolean covers(String name) {
        return end == null || ORDER.compare(name, end) <= 0;
    }
}
