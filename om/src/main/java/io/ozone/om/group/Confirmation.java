package io.ozone.om.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.home.Homes;
import io.ozone.om.home.StoredRows;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.ConfirmGroupRequest;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.HomesPage;
import io.ozone.wire.om.HomesRequest;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.StoredRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Confirms the restores of groups, on the root's leader. Each group is restored by itself and by its own clock, so the
 * root first compares its rows with those of each group, if one of the two is restored. Until then a restored group
 * frees no block, and takes no step of a move.
 */
public final class Confirmation {
    private final OtherGroups groups;
    private final CommandLog<OmCommand, OmReply> node;

    public Confirmation(OtherGroups groups, CommandLog<OmCommand, OmReply> node) {
        this.groups = groups;
        this.node = node;
    }

    /** Returns when no group but the root waits for a confirmation, and the root may get its own. */
    public void confirmOthers() throws InterruptedException {
        GroupState state = Homes.stateOf(node.store().reader());
        if (!state.getName().equals(Homes.ROOT)) {
            throw Homes.notRoot(state);
        }
        boolean isRestored = DeletionHolds.restoredMillis(node.store().reader()) > 0;
        Map<String, HomesPage> compared = new TreeMap<>();
        List<String> silent = new ArrayList<>();
        for (OmGroup group : state.getOthersList()) {
            try {
                HomesPage first = read(group.getName(), "");
                if (isRestored || first.getRestoredMillis() > 0) {
                    compared.put(group.getName(), first);
                }
            } catch (OzoneException e) {
                // A group that has never had a bucket may be lost without a backup.
                if (group.getUsed()) {
                    silent.add("group " + group.getName() + " does not answer (" + e.getMessage() + ")");
                }
            }
        }
        if (isRestored && !silent.isEmpty()) {
            throw ErrorCode.NOT_READY.failure(
                    "The restored root must be compared with all groups, but %s", String.join(", and ", silent));
        }
        giveUpMoves(compared.keySet());
        compared.forEach(this::compare);
        compared.forEach((group, first) -> groups.call(
                group,
                (stub, to) -> stub.confirmGroup(ConfirmGroupRequest.newBuilder()
                        .setTo(to)
                        .setRestoredAtMillis(first.getRestoredAtMillis())
                        .build())));
        if (!silent.isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "All other groups are confirmed, but %s. If it was restored, repeat the command when it runs",
                    String.join(", and ", silent));
        }
    }

    /** The target may have pages of a state that the source no longer has. */
    private void giveUpMoves(Set<String> ofGroups) throws InterruptedException {
        for (Move move : movesOf(node.store().reader())) {
            if (!move.hasOwner() && (ofGroups.contains(move.getSource()) || ofGroups.contains(move.getTarget()))) {
                MoveStepCommand.Builder step = MoveStepCommand.newBuilder()
                        .setStep(MoveStepCommand.Step.DECIDE)
                        .setMove(move.toBuilder().setOwner(move.getSource()).setFailure("A group was restored"));
                new Proposals(node)
                        .propose(OmCommand.newBuilder().setMoveStep(step).build());
            }
        }
    }

    private static List<Move> movesOf(Reader rows) {
        List<Move> all = new ArrayList<>();
        try (Cursor<String, Move> moves = rows.scan(OmTables.MOVES, null, null)) {
            while (moves.next()) {
                all.add(moves.value());
            }
        }
        return all;
    }

    /** One of the two is restored, so no move between them advances meanwhile. */
    private void compare(String group, HomesPage first) {
        Map<String, Home> homes = readAll(group, first);
        try (Snapshot rows = node.store().snapshot()) {
            long restoredMillis = DeletionHolds.restoredMillis(rows);
            String pair = "The states of the root group (%s) and of group %s (%s) don't fit together"
                    .formatted(describe(restoredMillis), group, describe(first.getRestoredMillis()));
            long check = Homes.stateOf(rows).getChecksOrDefault(group, 0);
            if (check != 0 && !first.getState().getOwnChecksList().contains(check)) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%s: the root has freed orphans in between. Restore all groups to the same time", pair);
            }
            for (String bucket : bucketsOf(rows, homes.keySet())) {
                Home atRoot = Homes.homeOf(rows, bucket);
                Home own = homes.getOrDefault(bucket, Home.getDefaultInstance());
                Optional<Move> move = rows.get(OmTables.MOVES, bucket);
                if (!new Agreement(Homes.ROOT, restoredMillis > 0, atRoot, atRoot, move).holds()
                        || !new Agreement(group, first.getRestoredMillis() > 0, own, atRoot, move).holds()) {
                    throw ErrorCode.INVALID_STATE.failure(
                            "%s: bucket %s was created, moved or deleted then or in between. Restore all groups to the"
                                    + " same time. If you have done that, choose an earlier time",
                            pair, bucket);
                }
            }
        }
    }

    private static String describe(long restoredMillis) {
        return restoredMillis == 0 ? "not restored" : "restored to " + Instant.ofEpochMilli(restoredMillis);
    }

    private static Set<String> bucketsOf(Reader root, Set<String> ofGroup) {
        Set<String> all = new TreeSet<>(ofGroup);
        movesOf(root).forEach(move -> all.add(move.getBucket()));
        try (Cursor<String, Home> homes = root.scan(OmTables.HOMES, null, null)) {
            while (homes.next()) {
                all.add(homes.key());
            }
        }
        return all;
    }

    private Map<String, Home> readAll(String group, HomesPage first) {
        Map<String, Home> homes = new HashMap<>();
        HomesPage page = first;
        while (page.getRowsCount() > 0) {
            for (StoredRow row : page.getRowsList()) {
                homes.put(row.getKey(), StoredRows.valueOf(OmTables.HOMES, row).orElseThrow());
            }
            page = read(group, page.getRowsList().getLast().getKey());
        }
        return homes;
    }

    private HomesPage read(String group, String after) {
        return groups.call(
                group,
                (stub, to) -> stub.readHomes(
                        HomesRequest.newBuilder().setTo(to).setAfter(after).build()));
    }

    /** What a group answers to the root. */
    public static HomesPage pageOf(Reader rows, String after, int mostBytes) {
        HomesPage.Builder page = HomesPage.newBuilder()
                .setState(Homes.stateOf(rows))
                .setRestoredMillis(DeletionHolds.restoredMillis(rows))
                .setRestoredAtMillis(restoredAtMillis(rows));
        try (Cursor<String, Home> homes = rows.scan(OmTables.HOMES, null, after.isEmpty() ? null : after)) {
            for (int bytes = 0; bytes < mostBytes && homes.next(); ) {
                StoredRow row = StoredRows.of(OmTables.HOMES, homes.key(), homes.value());
                page.addRows(row);
                bytes += row.getSerializedSize();
            }
        }
        return page.build();
    }

    /** Tells one restore of a group from another; 0 = none waits for its confirmation. */
    public static long restoredAtMillis(Reader rows) {
        return DeletionHolds.restoredMillis(rows) == 0
                ? 0
                : rows.get(OmTables.META, OmTables.LEFT_HISTORY).orElseThrow();
    }
}
