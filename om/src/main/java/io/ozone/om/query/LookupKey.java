package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Lifecycles;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.OmAnswer;

/**
 * One key or one version, which may be a delete marker. The answer has the containers of its blocks; the gRPC service
 * adds their locations.
 */
final class LookupKey {
    private LookupKey() {}

    static OmAnswer answer(Reader reader, LookupKeyQuery query) {
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        Key key = query.getVersionId().isEmpty() ? newest(reader, bucket, query) : version(reader, bucket, query);
        KeyInfo.Builder info =
                KeyInfo.newBuilder().setName(query.getKey()).setKey(key).setVersionId(Versions.idIn(bucket, key));
        if (isValue(reader, query, key)) {
            Lifecycles.expiration(reader, query.getVolume(), query.getBucket(), query.getKey(), key)
                    .ifPresent(info::setExpiration);
        }
        // The range of a growing file is located when its length is known.
        if (query.hasRange() && !key.hasGrowing()) {
            KeyWindow.narrow(info, query.getRange());
        }
        if (!query.getHead()) {
            info.setKey(SharedBlocks.resolve(reader, bucket, info.getKey()));
        }
        return OmAnswer.newBuilder().setKey(info).build();
    }

    /** Whether the version is the key's value; only values have an expiration time. */
    private static boolean isValue(Reader reader, LookupKeyQuery query, Key key) {
        if (key.getDeleteMarker() || query.getVersionId().isEmpty()) {
            return !key.getDeleteMarker();
        }
        return reader.get(OmTables.KEYS, Rows.key(query.getVolume(), query.getBucket(), query.getKey()))
                .filter(value -> value.getVersion() == key.getVersion())
                .isPresent();
    }

    private static Key newest(Reader reader, Bucket bucket, LookupKeyQuery query) {
        Key key = reader.get(OmTables.KEYS, Rows.key(query.getVolume(), query.getBucket(), query.getKey()))
                .orElse(null);
        if (key != null) {
            return key;
        }
        Key marker = Versions.areIn(bucket) ? Versions.newestOther(reader, bucket, query.getKey()) : null;
        // A version that is no delete marker became the newest after the key was read. At that moment the key did not
        // exist.
        if (marker == null || !marker.getDeleteMarker()) {
            throw Namespace.noKey(query.getVolume(), query.getBucket(), query.getKey());
        }
        return marker;
    }

    private static Key version(Reader reader, Bucket bucket, LookupKeyQuery query) {
        Key version = Versions.find(reader, bucket, query.getKey(), query.getVersionId());
        if (version == null) {
            throw Namespace.noVersion(query.getVolume(), query.getBucket(), query.getKey(), query.getVersionId());
        }
        return version;
    }
}
