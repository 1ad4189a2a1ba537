package io.ozone.integration.imports;

import java.util.List;
import java.util.Map;

/**
 * A version or delete marker, as a user sees it.
 *
 * @param millis 0 = a client has written it after the switch, so OM has chosen the time
 */
record Stored(
        String id,
        boolean isMarker,
        long millis,
        String etag,
        String bytes,
        Map<String, String> metadata,
        Map<String, String> tags) {
    static final String NULL_ID = "null";

    /** Begins each id that the source issues. */
    static final String SOURCE_ID = "source-";

    /** Stands for each id that OM issues. */
    static final String OWN_ID = "own";

    static Stored marker(String id, long millis) {
        return new Stored(id, true, millis, "", "", Map.of(), Map.of());
    }

    Stored withTags(Map<String, String> others) {
        return new Stored(id, isMarker, millis, etag, bytes, metadata, others);
    }

    /** What a listing shows of it. */
    String listed() {
        return id + " at " + millis + (isMarker ? " marker" : " " + etag + " " + bytes.length());
    }

    /** An ETag of parts stands for two halves. */
    List<String> parts() {
        return etag.endsWith("-2") ? halves(bytes) : List.of(bytes);
    }

    static List<String> halves(String bytes) {
        return List.of(bytes.substring(0, bytes.length() / 2), bytes.substring(bytes.length() / 2));
    }
}
