package io.ozone.om.command.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.FollowedNames;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.SetS3SecretCommand;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets only the gateway with the lease change the identities that follow another site. That site would undo any other
 * change, and so bring back a key that was revoked here.
 *
 * @param mirror the row that follows the identities
 */
record FollowedIdentities(Tx tx, Mirror mirror) implements Tx {
    static Tx around(Tx tx, OmCommand command) {
        if (!command.hasChangeIdentities() && !command.hasSetS3Secret() && !command.hasRevokeS3Secret()) {
            return tx;
        }
        Optional<Mirror> mirror = find(tx);
        long lease = command.getMirror().getLease();
        if (lease == 0) {
            mirror.ifPresent(row -> refuseNewUser(tx, command, row));
            return mirror.<Tx>map(row -> new FollowedIdentities(tx, row)).orElse(tx);
        }
        MirrorCommands.requireLease(
                tx,
                mirror.map(row -> Rows.bucket(row.getVolume(), row.getBucket())).orElse("of identities"),
                lease);
        return tx;
    }

    /** A user who created itself here would escape all later restrictions of the other site. */
    private static void refuseNewUser(Tx tx, OmCommand command, Mirror mirror) {
        SetS3SecretCommand set = command.getSetS3Secret();
        String user = set.getUser().isEmpty() ? set.getAccessId() : set.getUser();
        if (command.hasSetS3Secret()
                && user.equals(command.getCaller().getUser())
                && !tx.contains(OmTables.IDENTITIES, IdentityNames.user(user))) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "The users of this cluster follow the site " + mirror.getRemote() + ". Get your secret there");
        }
    }

    static Optional<Mirror> find(Reader rows) {
        return MirrorCommands.all(rows).stream().filter(Mirror::getIdentities).findFirst();
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        return tx.get(table, key);
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return tx.scan(table, prefix, startAfter);
    }

    @Override
    public <K, V> void put(Table<K, V> table, K key, V value) {
        requireOwn(table, key);
        tx.put(table, key, value);
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        requireOwn(table, key);
        tx.delete(table, key);
    }

    /** Each change of a secret also changes the row of its key. */
    private void requireOwn(Table<?, ?> table, Object row) {
        if (OmTables.IDENTITIES.equals(table)) {
            FollowedNames.unitOf((String) row).filter(this::isFollowed).ifPresent(unit -> {
                throw new Refusal(
                        ErrorCode.PERMISSION_DENIED,
                        "'" + unit + "' follows the site " + mirror.getRemote() + ". Change it there, or after 'ozone"
                                + " mirror promote --all " + mirror.getRemote() + "'");
            });
        }
    }

    /** During a switch, the other site's last round has all units but this cluster's first administrators. */
    private boolean isFollowed(String unit) {
        return tx.contains(OmTables.IDENTITIES, FollowedNames.mark(unit))
                || (mirror.getWaiting()
                        && FollowedNames.firstAdministrator(unit)
                                .filter(row -> tx.contains(OmTables.IDENTITIES, row))
                                .isEmpty());
    }
}
