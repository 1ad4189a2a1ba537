package io.ozone.om.query;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.snapshot.RowName;
import io.ozone.om.snapshot.RowName.Indexed;
import io.ozone.om.snapshot.SnapshotReader;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ChangeList;
import io.ozone.wire.om.ChangedRow;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListChangesQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.RowState;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * One page of the keys' rows that were saved between two snapshots. The newest come first: a snapshot that is deleted
 * between two pages passes its rows to an older one, which is then still ahead.
 */
@NullMarked
record ListChanges(Pages pages) {
    /** No snapshot has this number, so it shows the live rows. */
    private static final long PRESENT = Long.MAX_VALUE;

    OmAnswer answer(Reader reader, ListChangesQuery query) {
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        String bucketRow = Rows.bucket(query.getVolume(), query.getBucket());
        long from =
                Snapshots.require(reader, bucketRow, query.getFromSnapshot()).getNumber();
        long to = query.getToSnapshot().isEmpty()
                ? PRESENT
                : Snapshots.require(reader, bucketRow, query.getToSnapshot()).getNumber();
        if (to < from) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Snapshot '" + query.getToSnapshot() + "' is older than '" + query.getFromSnapshot()
                            + "'; name the older one first");
        }
        String range = from + "-" + to + ":";
        String position =
                query.getPosition().isEmpty() ? range + Snapshots.row(bucketRow, to - 1) : query.getPosition();
        if (!position.startsWith(range)) {
            throw new Refusal(ErrorCode.INVALID_STATE, "A snapshot was replaced during the diff; begin it again");
        }
        Reader stored = ((TreeReader) reader).stored();
        ChangeList.Builder list = ChangeList.newBuilder();
        int bytes = 0;
        try (Cursor<String, String> index =
                stored.scan(OmTables.CHANGED_ROWS, bucketRow + "/", position.substring(range.length()))) {
            while (list.getNext().isEmpty() && index.next()) {
                Indexed place = Indexed.parse(index.key());
                if (place.snapshot() < from) {
                    break;
                }
                if (place.isPurged() || place.name().isVersion()) {
                    index.seek(Snapshots.row(bucketRow, place.snapshot() - 1));
                    continue;
                }
                ChangedRow.Builder row = named(bucket, place.name());
                state(stored, place.name(), from).ifPresent(row::setBefore);
                state(stored, place.name(), to).ifPresent(row::setAfter);
                bytes += row.getNameBytes().size();
                if (list.addRows(row).getRowsCount() == pages.maxSize() || bytes >= Pages.MAX_BYTES) {
                    list.setNext(range + index.key());
                }
            }
        }
        return OmAnswer.newBuilder().setChanges(list).build();
    }

    private static ChangedRow.Builder named(Bucket bucket, RowName name) {
        if (!Directories.areIn(bucket)) {
            return ChangedRow.newBuilder().setName(name.rest());
        }
        long parent = Directories.directoryOf(name.live());
        return ChangedRow.newBuilder()
                .setParent(parent == Directories.root(bucket) ? 0 : parent)
                .setName(Directories.nameOf(name.live()));
    }

    private static Optional<RowState> state(Reader stored, RowName name, long snapshot) {
        return new SnapshotReader(stored, snapshot)
                .get(OmTables.KEYS, name.live())
                .map(key -> RowState.newBuilder()
                        .setId(SurvivingRows.id(key))
                        .setDirectory(Directories.isDirectory(key))
                        .setDigest(digest(key))
                        .build());
    }

    /** Leaves out what a rename or a rewrite changes, and what a directory's entries change. */
    private static ByteString digest(Key key) {
        Key content = SnapshotReader.asWritten(key)
                .clearUpdateId()
                .clearModifiedMillis()
                .clearWrittenMillis()
                .clearRenamedMillis()
                .clearWriterOrder()
                .clearRenameOrder()
                .clearChildren()
                .setAttributes(
                        key.getAttributes().toBuilder().clearEntriesMillis().clearAccessedMillis())
                .build();
        return ByteString.copyFrom(
                Hashing.sha256().hashBytes(content.toByteArray()).asBytes());
    }
}
