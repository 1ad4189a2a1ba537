package io.ozone.om.query;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.GroupList;
import io.ozone.wire.om.ListGroupsQuery;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.OmAnswer;
import org.jspecify.annotations.NullMarked;

/** The groups with their loads, and the moves between them. */
@NullMarked
final class ListGroups {
    private static final int MOST_MOVES = 1_000;

    private ListGroups() {}

    static OmAnswer answer(Reader reader, ListGroupsQuery query) {
        GroupList.Builder list = GroupList.newBuilder().addAllGroups(Homes.loads(reader));
        try (Cursor<String, Move> moves = reader.scan(OmTables.MOVES, null, null)) {
            while (list.getMovesCount() < MOST_MOVES && moves.next()) {
                list.addMoves(moves.value());
            }
        }
        return OmAnswer.newBuilder().setGroupList(list).build();
    }
}
