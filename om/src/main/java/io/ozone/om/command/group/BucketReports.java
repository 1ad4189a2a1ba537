package io.ozone.om.command.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.command.bucket.BucketCounts;
import io.ozone.om.home.HomeTx;
import io.ozone.om.home.Homes;
import io.ozone.om.home.StoredRows;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.OwnerUsage;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OwnerQuota;
import io.ozone.wire.om.ReportBucketsCommand;
import io.ozone.wire.om.ReportedBucket;
import io.ozone.wire.om.RootNews;
import io.ozone.wire.om.Route;
import io.ozone.wire.om.StoredRow;
import io.ozone.wire.om.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The root keeps a copy of the row of each bucket in another group. So its lists of buckets, its links, and the quotas
 * of volumes and owners work as with one group.
 */
public final class BucketReports {
    private BucketReports() {}

    /** At the root. */
    public static OmReply take(Tx tx, Stamp stamp, ReportBucketsCommand command) {
        OmGroup sender = command.getGroup();
        GroupState state = Homes.stateOf(tx);
        OmGroup known = Homes.findGroup(state, sender.getName())
                .orElseThrow(() -> new Refusal(ErrorCode.INVALID_STATE, "There is no OM group " + sender.getName()));
        boolean isLate = sender.getReported() < known.getReported();
        RootNews.Builder news = RootNews.newBuilder();
        for (ReportedBucket bucket : command.getBucketsList()) {
            if (isLate || !take(tx, stamp, sender.getName(), bucket)) {
                news.addDeferred(bucket.getRow().getKey());
            }
        }
        if (!isLate) {
            GroupState.Builder next = state.toBuilder();
            AddGroup.groupIn(next, sender.getName()).clear().mergeFrom(sender).setUsed(known.getUsed());
            Homes.store(tx, next.build());
        }
        return OmReply.newBuilder().setRootNews(news).build();
    }

    /** Returns false if the group must report the bucket again. */
    private static boolean take(Tx tx, Stamp stamp, String group, ReportedBucket bucket) {
        String row = bucket.getRow().getKey();
        Home home = Homes.homeOf(tx, row);
        Route route = home.getRoute();
        if (route.getNumber() != bucket.getNumber() || !route.getGroup().equals(group)) {
            // The owner serves a moment before the root has settled.
            return home.getMove() > bucket.getNumber()
                    || (home.getMove() == bucket.getNumber() && home.getPhase() == Home.Phase.SETTLED);
        }
        if (!bucket.getRow().hasValue()) {
            // The root may still have the bucket's rows, and a later move would point the name at the group again.
            if (home.getPhase() != Home.Phase.SETTLED
                    || tx.get(OmTables.MOVES, row)
                            .filter(move -> move.getNumber() > bucket.getNumber())
                            .isPresent()) {
                return false;
            }
            tx.put(OmTables.HOMES, row, home.toBuilder().clearRoute().build());
        }
        replaceRow(tx, stamp, bucket.getRow());
        return true;
    }

    static void replaceRow(Tx tx, Stamp stamp, StoredRow row) {
        Bucket before = tx.get(OmTables.BUCKETS, row.getKey())
                .orElseThrow(() -> new Refusal(ErrorCode.INVALID_STATE, "The root has no bucket " + row.getKey()));
        Optional<Bucket> after = StoredRows.valueOf(OmTables.BUCKETS, row);
        StoredRows.write(new OwnerUsage(tx), row);
        long morePromised = after.map(Bucket::getSpaceQuota).orElse(0L) - before.getSpaceQuota();
        if (after.isEmpty() || morePromised != 0) {
            Volume volume = Namespace.volume(tx, before.getVolume());
            BucketCounts.change(
                    tx,
                    after.isEmpty() ? BucketCounts.withChangedEntries(volume, stamp) : volume,
                    after.isEmpty() ? -1 : 0,
                    morePromised);
            tx.put(OmTables.META, HomeTx.ROOT_REVISION, stamp.index());
        }
    }

    /** At another group. Its own commands then add to the usage in the owners' quotas, until the next news. */
    public static OmReply learn(Tx tx, Stamp stamp, RootNews news) {
        GroupState.Builder state = Homes.stateOf(tx).toBuilder();
        AddGroup.groupIn(state, Homes.ROOT).clearAddresses().addAllAddresses(news.getRootAddressesList());
        Homes.store(tx, state.build());
        ownerQuotas(tx).forEach(row -> tx.delete(OmTables.OWNER_QUOTAS, row.getKey()));
        news.getOwnerQuotasList().forEach(row -> StoredRows.write(tx, row));
        return OmReply.getDefaultInstance();
    }

    public static List<StoredRow> ownerQuotas(Reader stored) {
        List<StoredRow> all = new ArrayList<>();
        try (Cursor<String, OwnerQuota> rows = stored.scan(OmTables.OWNER_QUOTAS, null, null)) {
            while (rows.next()) {
                all.add(StoredRows.of(OmTables.OWNER_QUOTAS, rows.key(), rows.value()));
            }
        }
        return all;
    }
}
