package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyVersion;
import io.ozone.wire.om.ListKeyVersionsQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.VersionList;

/** A bucket's versions and delete markers, sorted by key and then from newest to oldest. */
final class ListKeyVersions {
    private final Pages pages;

    ListKeyVersions(Pages pages) {
        this.pages = pages;
    }

    OmAnswer answer(Reader reader, ListKeyVersionsQuery query) {
        int limit = pages.size(query.getLimit());
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        return OmAnswer.newBuilder()
                .setVersions(new Walk(query, bucket, limit).page(reader))
                .build();
    }

    private static final class Walk extends NameWalk<Key> {
        private final ListKeyVersionsQuery query;
        private final Bucket bucket;
        private final VersionList.Builder list = VersionList.newBuilder();
        private VersionCursor rows;
        private String lastKey = "";
        private String lastId = "";

        Walk(ListKeyVersionsQuery query, Bucket bucket, int limit) {
            super(
                    query.getVolume(),
                    query.getBucket(),
                    query.getPrefix(),
                    query.getKeyMarker(),
                    query.getDelimiter(),
                    limit);
            this.query = query;
            this.bucket = bucket;
        }

        VersionList page(Reader reader) {
            rows = new VersionCursor(reader, scope());
            begin(reader);
            if (over(rows)) {
                list.setTruncated(true).setNextKey(lastKey).setNextVersionId(lastId);
            }
            return list.build();
        }

        /** As in S3, a version id marker is ignored without a key marker. */
        private void begin(Reader reader) {
            String key = query.getKeyMarker();
            String id = query.getVersionIdMarker();
            String row = Rows.key(query.getVolume(), query.getBucket(), key);
            if (!key.isEmpty() && id.isEmpty()) {
                rows.beginBehind(row);
            } else if (!key.isEmpty()) {
                rows.beginBehind(row, Versions.numberOfMarker(reader, bucket, key, id));
            }
        }

        @Override
        String name(String row) {
            return Rows.keyName(row);
        }

        @Override
        int add(String name, String row, Key version) {
            lastKey = name;
            lastId = Versions.marker(bucket, version);
            KeyVersion item = KeyVersion.newBuilder()
                    .setName(name)
                    .setKey(version.toBuilder().clearBlocks().clearParts().clearExtendedAttributes())
                    .setVersionId(Versions.id(version))
                    .setLatest(rows.isLatest())
                    .build();
            list.addVersions(item);
            return item.getSerializedSize();
        }

        @Override
        void addPrefix(String commonPrefix) {
            list.addCommonPrefixes(commonPrefix);
            lastKey = commonPrefix;
            lastId = "";
        }
    }
}
