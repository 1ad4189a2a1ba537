package io.ozone.om.query;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DirectoryList;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.ListDirectoryQuery;
import io.ozone.wire.om.OmAnswer;

/** One page of what is in a directory, in the order of the names. For a file, the file itself. */
final class ListDirectory {
    /** Most blocks of a page with locations, unless its first file has more. They take up to 2 KB each. */
    private static final int MAX_BLOCKS = 5_000;

    private final Pages pages;

    ListDirectory(Pages pages) {
        this.pages = pages;
    }

    OmAnswer answer(Reader reader, ListDirectoryQuery query) {
        int limit = pages.size(query.getLimit());
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        Reader stored = ((TreeReader) reader).stored();
        PathEntry found = PathEntry.require(stored, bucket, query.getPath());
        DirectoryList.Builder list = DirectoryList.newBuilder();
        if (!found.isDirectory()) {
            String name = Directories.nameOf(found.row());
            return OmAnswer.newBuilder()
                    .setDirectory(list.addEntries(entry(stored, bucket, name, found.key(), query))
                            .setIsFile(true))
                    .build();
        }
        String rows = Directories.rowsIn(
                Rows.bucket(query.getVolume(), query.getBucket()), found.key().getDirectoryId());
        String after = query.getStartAfter().isEmpty() ? null : rows + query.getStartAfter();
        int blocks = 0;
        int bytes = 0;
        try (Cursor<String, Key> entries = stored.scan(OmTables.KEYS, rows, after)) {
            while (entries.next()) {
                blocks += query.getLocations() ? entries.value().getBlocksCount() : 0;
                if (list.getEntriesCount() == limit
                        || bytes >= Pages.MAX_BYTES
                        || blocks > MAX_BLOCKS && list.getEntriesCount() > 0) {
                    list.setTruncated(true);
                    break;
                }
                list.addEntries(entry(stored, bucket, entries.key().substring(rows.length()), entries.value(), query));
                bytes += list.getEntries(list.getEntriesCount() - 1).getSerializedSize();
            }
        }
        return OmAnswer.newBuilder().setDirectory(list).build();
    }

    /** Without what listings don't show. */
    private static KeyInfo.Builder entry(Reader stored, Bucket bucket, String name, Key key, ListDirectoryQuery query) {
        Key.Builder light = key.toBuilder()
                .clearParts()
                .clearExtendedAttributes()
                .clearMetadata()
                .clearTags();
        if (!query.getLocations()) {
            light.clearBlocks();
        }
        return KeyInfo.newBuilder().setName(name).setKey(SharedBlocks.resolve(stored, bucket, light.build()));
    }
}
