package io.ozone.om.command.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.home.BucketTables;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.AddGroupCommand;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.JoinRootCommand;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmReply;
import java.util.List;
import java.util.stream.Stream;

/** Makes an unused OM service a group of a root. The root learns of it last, and both commands can be repeated. */
public final class AddGroup {
    /** Besides the root. SCM has a bit for each. */
    private static final int MOST_GROUPS = Long.SIZE;

    private AddGroup() {}

    public static OmReply add(Tx tx, Stamp stamp, AddGroupCommand command) {
        GroupState.Builder state = Homes.stateOf(tx).toBuilder();
        if (state.getFamily() != 0 && state.getFamily() != command.getFamily()) {
            throw new Refusal(ErrorCode.ATOMIC_WRITE_CONFLICT, "Another group was added meanwhile; add this one again");
        }
        state.setFamily(command.getFamily());
        groupIn(state, command.getGroup().getName())
                .clearAddresses()
                .addAllAddresses(command.getGroup().getAddressesList());
        if (state.getOthersCount() > MOST_GROUPS) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT, "A cluster has at most " + MOST_GROUPS + " groups besides the root");
        }
        return store(tx, state);
    }

    public static OmReply join(Tx tx, Stamp stamp, JoinRootCommand command) {
        GroupState known = Homes.stateOf(tx);
        boolean isSame =
                known.getFamily() == command.getFamily() && known.getName().equals(command.getName());
        if (!isSame && command.getIsKnown()) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "The cluster has a group " + command.getName() + ", and these OMs are not its own");
        }
        // An attempt that has not reached the root leaves the name.
        if (!isSame
                && (isUsed(tx) || (known.getFamily() != 0 && !known.getName().equals(command.getName())))) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "These OMs are in use, so they can't become group " + command.getName()
                            + ". Name the addresses of a new OM service");
        }
        GroupState.Builder state = known.toBuilder().setName(command.getName()).setFamily(command.getFamily());
        groupIn(state, Homes.ROOT).clearAddresses().addAllAddresses(command.getRootAddressesList());
        return store(tx, state);
    }

    private static boolean isUsed(Reader rows) {
        return Stream.of(
                        BucketTables.OF_ROOT,
                        BucketTables.BELOW_BUCKET,
                        List.<Table<String, ?>>of(OmTables.HOMES, OmTables.DELETION_HOLDS))
                .flatMap(List::stream)
                .anyMatch(table -> {
                    try (Cursor<String, ?> found = rows.scan(table, null, null)) {
                        return found.next();
                    }
                });
    }

    static OmGroup.Builder groupIn(GroupState.Builder state, String name) {
        return state.getOthersBuilderList().stream()
                .filter(group -> group.getName().equals(name))
                .findFirst()
                .orElseGet(() -> state.addOthersBuilder().setName(name));
    }

    private static OmReply store(Tx tx, GroupState.Builder state) {
        Homes.store(tx, state.build());
        return OmReply.newBuilder().setGroups(state).build();
    }
}
