package io.ozone.cli.iam;

import io.ozone.client.Identities;
import io.ozone.client.OzoneClient;
import io.ozone.wire.om.IdentityList;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.ReadIdentitiesQuery;
import java.util.Optional;
import java.util.function.Consumer;

/** The rows with one prefix, in OM's order. It holds one page at a time. */
final class StoredRows {
    private final Identities identities;
    private final String prefix;
    private IdentityList page;
    private int position;

    StoredRows(OzoneClient client, String prefix) {
        this.identities = client.identities();
        this.prefix = prefix;
        this.page = read(prefix);
    }

    /** The next row, which stays the next one; empty at the end. */
    Optional<IdentityRow> peek() {
        if (position == page.getIdentitiesCount() && page.getTruncated()) {
            page = read(page.getIdentities(position - 1).getName());
            position = 0;
        }
        return position < page.getIdentitiesCount()
                ? Optional.of(page.getIdentities(position).getRow())
                : Optional.empty();
    }

    Optional<IdentityRow> next() {
        Optional<IdentityRow> row = peek();
        position += row.isPresent() ? 1 : 0;
        return row;
    }

    void forEach(Consumer<IdentityRow> action) {
        for (Optional<IdentityRow> row = next(); row.isPresent(); row = next()) {
            action.accept(row.get());
        }
    }

    private IdentityList read(String startAfter) {
        return identities.read(ReadIdentitiesQuery.newBuilder()
                .setPrefix(prefix)
                .setStartAfter(startAfter)
                .build());
    }
}
