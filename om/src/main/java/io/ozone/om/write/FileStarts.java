package io.ozone.om.write;

import com.google.protobuf.ByteString;
import io.ozone.wire.om.FileCreation;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The leader's memory of the checks with which writers of files began. Clients of a release before 0.3 don't repeat the
 * check's answer in their first command, so the leader adds it. A writer that it has forgotten begins with that
 * command.
 */
final class FileStarts {
    private static final int MAX_WRITERS = 16_384;

    /** @param term because the client may have begun the file again under another leader */
    record Writer(long term, ByteString clientId, String row) {}

    private record Call(Writer writer, long callId) {}

    private final Map<Writer, FileCreation> starts = new LinkedHashMap<>();
    private final Map<Call, FileCreation> taken = new LinkedHashMap<>();

    synchronized void put(Writer writer, FileCreation start) {
        putBounded(starts, writer, start);
    }

    /** Drops the start of a writer that names it in its command. */
    synchronized void forget(Writer writer) {
        starts.remove(writer);
    }

    /**
     * Null = unknown. A start serves one call, because two writers of one order would refuse each other. It also serves
     * the repetitions of that call, so that a refused call stays refused.
     */
    synchronized FileCreation take(Writer writer, long callId) {
        Call call = new Call(writer, callId);
        if (!taken.containsKey(call)) {
            putBounded(taken, call, starts.remove(writer));
        }
        return taken.get(call);
    }

    private static <K> void putBounded(Map<K, FileCreation> map, K key, FileCreation start) {
        map.put(key, start);
        if (map.size() > MAX_WRITERS) {
            map.remove(map.keySet().iterator().next());
        }
    }
}
