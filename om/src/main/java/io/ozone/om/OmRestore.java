package io.ozone.om;

import com.google.common.collect.Lists;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.home.HomeTx;
import io.ozone.om.home.Homes;
import io.ozone.om.home.ServedRows;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.raft.storage.GroupFiles;
import io.ozone.server.VersionFile;
import io.ozone.wire.om.DeleteOpenKeysCommand;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.EndBlockLeasesCommand;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** OM's part in a restore: where its files belong, and how the restored rows must change. */
public final class OmRestore {
    private static final int ROWS_IN_COMMAND = 1_000;

    private final OmIdentity identity;
    private final Settings settings;

    /**
     * @param service the id of the OM service in the backup
     * @param groups as the backup has last seen them
     */
    public OmRestore(Settings settings, String clusterId, String service, GroupState groups) {
        this.settings = settings;
        String own = serviceOf(settings);
        if (!own.equals(service)) {
            // SCM would take the restored OM for a second service, which may delete the blocks of the first.
            throw ErrorCode.CONFIGURATION.failure(
                    "The backup is of OM service '%s', but the settings name '%s'. Restore it with its own service id",
                    service, own);
        }
        identity = OmIdentity.restored(settings, clusterId, Homes.partnersOf(groups));
    }

    public static String serviceOf(Settings settings) {
        settings.check(OmSettings.ALL);
        return OmPeers.of(settings).serviceId();
    }

    public static OfflineReplica<OmCommand, OmReply> open(Path store) {
        return new OfflineReplica<>(store, OmCommand.parser(), OmReply.parser(), new OmStateMachine(), OmTables.SCHEMA);
    }

    public GroupFiles files() {
        return identity.files(settings);
    }

    public VersionFile version() {
        return identity.version();
    }

    /** What the group has added to the indexes of its log, at most. */
    public static long numberOffset(OfflineReplica<OmCommand, OmReply> replica, GroupState newest) {
        return Math.max(Homes.stateOf(replica.store().reader()).getNumberOffset(), newest.getNumberOffset());
    }

    /**
     * Makes the rows name all groups, also those that were added after the restored time, because the confirmation must
     * compare them. Call it after a leap that has included the {@link #numberOffset}.
     *
     * @param newest as the backup has last seen them
     */
    public static void joinGroups(OfflineReplica<OmCommand, OmReply> replica, GroupState newest) {
        if (newest.getFamily() == 0) {
            return;
        }
        GroupState.Builder state = Homes.stateOf(replica.store().reader()).toBuilder()
                .setName(newest.getName())
                .setFamily(newest.getFamily())
                .clearNumberOffset()
                .clearOthers();
        newest.getOthersList()
                .forEach(group -> state.addOthers(group.toBuilder().clearReported()));
        long revision = replica.store().applied().index();
        replica.write(tx -> {
            Homes.store(tx, state.build());
            tx.put(OmTables.META, HomeTx.ROOT_REVISION, revision);
        });
    }

    /**
     * Ends or revokes all write sessions and block leases, whose clients have continued in another history.
     *
     * @param laterHolds of backups that began after the restored time. They refer to blocks of the restored keys too
     * @param cancelledTokens the ids of delegation tokens that were cancelled after the restored time
     */
    public static void prepare(
            OfflineReplica<OmCommand, OmReply> replica,
            Collection<DeletionHold> laterHolds,
            Collection<String> cancelledTokens,
            long restoredMillis,
            long nowMillis) {
        for (List<String> rows : Lists.partition(keys(replica, OmTables.OPEN_KEYS), ROWS_IN_COMMAND)) {
            submit(
                    replica,
                    nowMillis,
                    OmCommand.newBuilder()
                            .setDeleteOpenKeys(DeleteOpenKeysCommand.newBuilder()
                                    .addAllRows(rows)
                                    .setLeaveGrowing(true)));
        }
        for (List<Long> leases : Lists.partition(keys(replica, OmTables.BLOCK_LEASES), ROWS_IN_COMMAND)) {
            submit(
                    replica,
                    nowMillis,
                    OmCommand.newBuilder()
                            .setEndBlockLeases(
                                    EndBlockLeasesCommand.newBuilder().addAllLeases(leases)));
        }
        replica.write(tx -> {
            tx.put(OmTables.META, OmTables.RESTORED, restoredMillis);
            tx.put(OmTables.META, OmTables.LEFT_HISTORY, nowMillis);
            cancelledTokens.forEach(id -> tx.delete(OmTables.DELEGATION_TOKENS, id));
            DeletionHolds.all(tx)
                    .forEach(hold -> tx.put(
                            OmTables.DELETION_HOLDS,
                            hold.getId(),
                            hold.toBuilder().clearWriterUntilMillis().build()));
            laterHolds.stream()
                    .filter(hold -> !tx.contains(OmTables.DELETION_HOLDS, hold.getId()))
                    .forEach(hold -> tx.put(
                            OmTables.DELETION_HOLDS,
                            hold.getId(),
                            hold.toBuilder()
                                    .setFromMillis(restoredMillis)
                                    .setCreatedMillis(restoredMillis)
                                    .build()));
        });
    }

    private static void submit(OfflineReplica<OmCommand, OmReply> replica, long nowMillis, OmCommand.Builder command) {
        OmReply reply = replica.submit(nowMillis, command.build());
        if (!reply.getError().isEmpty()) {
            throw ErrorCode.INTERNAL_ERROR.failure("%s was refused: %s", command.getCommandCase(), reply.getMessage());
        }
    }

    private static <K> List<K> keys(OfflineReplica<?, ?> replica, Table<K, ?> table) {
        List<K> keys = new ArrayList<>();
        try (Snapshot served = ServedRows.of(replica.store().snapshot());
                Cursor<K, ?> rows = served.scan(table, null, null)) {
            while (rows.next()) {
                keys.add(rows.key());
            }
        }
        return keys;
    }
}
