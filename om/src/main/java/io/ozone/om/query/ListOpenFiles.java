package io.ozone.om.query;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListOpenFilesQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OpenFile;
import io.ozone.wire.om.OpenFileList;

/** The write sessions of keys, files and parts, by name and then by age. */
final class ListOpenFiles {
    private final Pages pages;

    ListOpenFiles(Pages pages) {
        this.pages = pages;
    }

    OmAnswer answer(Reader reader, ListOpenFilesQuery query) {
        int limit = pages.size(query.getLimit());
        String prefix = query.getPrefix().isEmpty() ? null : query.getPrefix();
        String after = query.getStartAfter().isEmpty() ? null : query.getStartAfter();
        OpenFileList.Builder list = OpenFileList.newBuilder();
        try (Cursor<String, Key> sessions = reader.scan(OmTables.OPEN_KEYS, prefix, after)) {
            String last = "";
            while (sessions.next()) {
                if (list.getFilesCount() == limit) {
                    list.setNext(last);
                    break;
                }
                last = sessions.key();
                list.addFiles(file(reader, last, sessions.value()));
            }
        }
        return OmAnswer.newBuilder().setOpenFiles(list).build();
    }

    private static OpenFile file(Reader reader, String row, Key session) {
        String bucketRow = Rows.bucketOf(row);
        String opened = row.substring(bucketRow.length() + 1, row.lastIndexOf('/'));
        String name = reader.get(OmTables.BUCKETS, bucketRow)
                .map(bucket -> SyncedFiles.currentName(reader, bucket, session, opened))
                .orElse(opened);
        return OpenFile.newBuilder()
                .setPath(bucketRow + "/" + name)
                .setSession(session.getObjectId())
                .setOwner(session.getOwner())
                .setCreatedMillis(session.getCreatedMillis())
                .setModifiedMillis(session.getModifiedMillis())
                .setPartNumber(session.getPartNumber())
                .setSynced(SessionKind.of(session).hasSynced())
                .build();
    }
}
