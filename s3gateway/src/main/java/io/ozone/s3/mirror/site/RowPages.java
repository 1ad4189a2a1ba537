package io.ozone.s3.mirror.site;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.ListRowsQuery;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.PortableRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads a listing of either site name by name, and keeps one page of it. */
final class RowPages {
    /** That of the names' UTF-8 bytes. */
    static final Comparator<String> ORDER = (one, other) ->
            Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray());

    static final int MOST_VERSIONS = 100_000;

    private final Function<ListRowsQuery, PortableRows> pages;
    private final ListRowsQuery.Builder query;
    private final Deque<PortableRow> listed = new ArrayDeque<>();
    private boolean ended;

    RowPages(Function<ListRowsQuery, PortableRows> pages, ListRowsQuery.Builder query) {
        this.pages = pages;
        this.query = query;
    }

    /** @param position the listing begins behind this name; empty = at the first */
    static ListRowsQuery.Builder behind(String position) {
        return ListRowsQuery.newBuilder().setPosition(position.isEmpty() ? "" : position + '\u0001');
    }

    /** As {@link #take}, for one name. */
    static List<PortableRow> find(Function<ListRowsQuery, PortableRows> pages, long snapshot, String name) {
        return new RowPages(
                        pages, ListRowsQuery.newBuilder().setSnapshot(snapshot).setName(name))
                .take(name);
    }

    Optional<String> peek() {
        while (listed.isEmpty() && !ended) {
            PortableRows page = pages.apply(query.build());
            ended = page.getNext().isEmpty();
            if (!ended && ORDER.compare(page.getNext(), query.getPosition()) <= 0) {
                throw ErrorCode.IO_ERROR.failure("The listing does not continue after '%s'", query.getPosition());
            }
            listed.addAll(page.getRowsList());
            query.setPosition(page.getNext());
        }
        return Optional.ofNullable(listed.peekFirst()).map(PortableRow::getName);
    }

    /** The versions of the name, the oldest first. Of too many, it keeps one more than the limit. */
    List<PortableRow> take(String name) {
        List<PortableRow> versions = new ArrayList<>();
        while (peek().filter(name::equals).isPresent()) {
            PortableRow next = listed.removeFirst();
            if (next.hasRow() && versions.size() <= MOST_VERSIONS) {
                versions.add(next);
            }
        }
        versions.sort(Comparator.comparingLong(PortableRow::getPlace));
        return versions;
    }
}
