package io.ozone.om.query;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.ListMirrorsQuery;
import io.ozone.wire.om.ListRemotesQuery;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorList;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.RemoteList;
import org.jspecify.annotations.NullMarked;

/** The mirrors, and the remotes. */
@NullMarked
final class ListMirrors {
    private static final int PAGE_BYTES = 1 << 20;

    private ListMirrors() {}

    static OmAnswer mirrors(Reader reader, ListMirrorsQuery query) {
        MirrorList.Builder list = MirrorList.newBuilder();
        if (!query.getName().isEmpty()) {
            reader.get(OmTables.MIRRORS, Rows.bucket(query.getVolume(), query.getName()))
                    .ifPresent(list::addMirrors);
            return OmAnswer.newBuilder().setMirrors(list).build();
        }
        String prefix = query.getVolume().isEmpty() ? "/" : Rows.bucketsOf(query.getVolume());
        try (Cursor<String, Mirror> rows = reader.scan(OmTables.MIRRORS, prefix, prefix + query.getStartAfter())) {
            for (int bytes = 0; !list.getTruncated() && rows.next(); ) {
                list.addMirrors(rows.value());
                bytes += rows.value().getSerializedSize();
                list.setTruncated(bytes > PAGE_BYTES);
            }
        }
        return OmAnswer.newBuilder().setMirrors(list).build();
    }

    static OmAnswer remotes(Reader reader, ListRemotesQuery query) {
        if (!query.getName().isEmpty()) {
            return OmAnswer.newBuilder()
                    .setRemote(Namespace.remote(reader, query.getName()))
                    .build();
        }
        RemoteList.Builder list = RemoteList.newBuilder();
        try (Cursor<String, Remote> rows = reader.scan(OmTables.REMOTES, null, null)) {
            while (rows.next()) {
                list.addRemotes(
                        rows.value().toBuilder().clearSecret().clearSealed().clearTrustedRoots());
            }
        }
        return OmAnswer.newBuilder().setRemotes(list).build();
    }
}
