package io.ozone.om.query;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.IdentityList;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.ReadIdentitiesQuery;
import org.jspecify.annotations.NullMarked;

/** One row of identities, or a page of them. */
@NullMarked
record ReadIdentities(Pages pages) {
    OmAnswer answer(Reader reader, ReadIdentitiesQuery query) {
        IdentityList.Builder list = IdentityList.newBuilder();
        if (query.hasName()) {
            reader.get(OmTables.IDENTITIES, query.getName())
                    .ifPresent(row -> list.addIdentities(named(query.getName(), row)));
        } else {
            addPage(reader, query, list);
        }
        return OmAnswer.newBuilder().setIdentities(list).build();
    }

    private void addPage(Reader reader, ReadIdentitiesQuery query, IdentityList.Builder list) {
        int limit = pages.size(query.getLimit());
        long bytes = 0;
        try (Cursor<String, IdentityRow> rows =
                reader.scan(OmTables.IDENTITIES, query.getPrefix(), query.getStartAfter())) {
            while (rows.next()) {
                if (list.getIdentitiesCount() == limit || bytes > Pages.MAX_BYTES) {
                    list.setTruncated(true);
                    return;
                }
                NamedIdentity row = named(rows.key(), rows.value());
                bytes += row.getSerializedSize();
                list.addIdentities(row);
            }
        }
    }

    private static NamedIdentity named(String name, IdentityRow row) {
        return NamedIdentity.newBuilder().setName(name).setRow(row).build();
    }
}
