package io.ozone.om.query;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.GetSettledKeysQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.SettledKey;
import io.ozone.wire.om.SettledKeys;
import org.jspecify.annotations.NullMarked;

/** The queries of a bucket that reads through. */
@NullMarked
final class SettledKeyQueries {
    private SettledKeyQueries() {}

    static OmAnswer answer(Reader rows, GetSettledKeysQuery query) {
        Bucket bucket = Namespace.bucket(rows, query.getVolume(), query.getBucket());
        SettledKeys.Builder found = SettledKeys.newBuilder().setReadThrough(bucket.getReadThrough());
        if (bucket.getReadThrough() != 0) {
            ReadThrough.requireTrustedSource(rows, bucket);
            found.setBucket(bucket.getName());
            for (String key : query.getKeysList()) {
                rows.get(OmTables.SETTLED_KEYS, ReadThrough.row(bucket, key)).ifPresent(row -> found.putKeys(key, row));
            }
            for (String prefix : query.getPrefixesList()) {
                try (Cursor<String, SettledKey> below =
                        rows.scan(OmTables.SETTLED_KEYS, ReadThrough.row(bucket, prefix), null)) {
                    if (below.next()) {
                        found.addPrefixes(prefix);
                    }
                }
            }
        }
        return OmAnswer.newBuilder().setSettledKeys(found).build();
    }

    /** Runs before the query reads a key. A settled key stays settled, so the two reads need no snapshot. */
    static void requireSettled(Reader rows, Bucket bucket, OmQuery query) {
        if (!readsKeys(query)) {
            return;
        }
        if (!query.getCaller().getGateway()) {
            throw ReadThrough.unavailable(bucket);
        }
        if (query.getMirror().getClaim() != 0) {
            return;
        }
        switch (query.getQueryCase()) {
            case LOOKUP_KEY ->
                ReadThrough.requireSettled(rows, bucket, query.getLookupKey().getKey());
            case LIST_KEYS, LIST_KEY_VERSIONS ->
                throw new Refusal(
                        ErrorCode.KEY_NOT_SETTLED,
                        "Bucket " + bucket.getName() + " lacks keys of its source; repeat the request");
            default -> throw ReadThrough.unavailable(bucket);
        }
    }

    private static boolean readsKeys(OmQuery query) {
        return switch (query.getQueryCase()) {
            case LOOKUP_KEY, LIST_KEYS, LIST_KEY_VERSIONS, GET_PATH, CHECK_FILE, LIST_DIRECTORY -> true;
            case LIST_CHANGES, PLAN_RESTORE, LIST_ROWS -> true;
            case GET_ACL -> !query.getGetAcl().getName().isEmpty();
            default -> false;
        };
    }
}
