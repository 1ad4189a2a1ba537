package io.ozone.om.query;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.site.Portable;
import io.ozone.om.site.RowListing;
import io.ozone.om.snapshot.SnapshotReader;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.RememberedRows;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketSettings;
import io.ozone.wire.om.GetSettingsQuery;
import io.ozone.wire.om.ListMirrorsQuery;
import io.ozone.wire.om.ListRowsQuery;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** What gateways read to follow another site, and to serve one. */
@NullMarked
final class SiteQueries {
    private static final Set<OmQuery.QueryCase> OF_KEYS = Set.of(
            OmQuery.QueryCase.LOOKUP_KEY,
            OmQuery.QueryCase.LIST_KEYS,
            OmQuery.QueryCase.LIST_KEY_VERSIONS,
            OmQuery.QueryCase.GET_PATH,
            OmQuery.QueryCase.LIST_DIRECTORY);

    private SiteQueries() {}

    static OmAnswer rows(Reader reader, ListRowsQuery query) {
        return OmAnswer.newBuilder()
                .setRows(RowListing.page(((TreeReader) reader).stored(), query))
                .build();
    }

    static OmAnswer settings(Reader reader, GetSettingsQuery query) {
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        String row = Rows.bucket(query.getVolume(), query.getBucket());
        BucketSettings.Builder settings = BucketSettings.newBuilder()
                .setSettings(Portable.settings(reader, bucket))
                .setIdSuffix(bucket.getIdSuffix());
        long frozenSince = reader.get(OmTables.MIRRORS, row)
                .filter(Mirror::getWaiting)
                .map(Mirror::getCreated)
                .orElse(Long.MAX_VALUE);
        Followers.of(reader, row).forEach((id, follower) -> {
            settings.addFollowers(id);
            if (follower.getNewest() > frozenSince) {
                settings.addCurrentFollowers(id);
            }
        });
        return OmAnswer.newBuilder().setSettings(settings).build();
    }

    /** The source may have deleted secrets before it has opened the bucket, or closed it before it has stored them. */
    static void refuseKeys(Reader stored, Bucket bucket, OmQuery query, BiConsumer<Reader, OmQuery> authorization) {
        if (OF_KEYS.contains(query.getQueryCase()) && !isAdministrator(stored, query, authorization)) {
            // Clients wait for the next round, but not for an operator.
            boolean isStopped = stored.get(OmTables.MIRRORS, Rows.bucket(bucket.getVolume(), bucket.getName()))
                    .filter(mirror -> mirror.getPaused()
                            || !mirror.getState().getObstacle().isEmpty())
                    .isPresent();
            throw new Refusal(
                    isStopped ? ErrorCode.INVALID_BUCKET_STATE : ErrorCode.BUSY,
                    "Bucket " + bucket.getName() + " or its rights have changed at its source. It can be read again"
                            + " when the mirror has caught up, or is promoted");
        }
    }

    /** Its owner decides about the rights at the source, and can't see these snapshots there. */
    static void requireAdministratorForSnapshot(
            Reader stored, Bucket bucket, OmQuery query, BiConsumer<Reader, OmQuery> authorization) {
        boolean followsSite = stored.get(OmTables.MIRRORS, Rows.bucket(bucket.getVolume(), bucket.getName()))
                .filter(Mirror::getSite)
                .isPresent();
        if (followsSite && !isAdministrator(stored, query, authorization)) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "Only administrators read the snapshots of a second site, with 'ozone sh'");
        }
    }

    /** A gateway counts as one only in its own calls, which are the copier's. */
    private static boolean isAdministrator(Reader stored, OmQuery query, BiConsumer<Reader, OmQuery> authorization) {
        if (query.getCaller().getGateway()) {
            return query.getCaller().getOwn();
        }
        try {
            authorization.accept(
                    stored,
                    query.toBuilder()
                            .setListMirrors(ListMirrorsQuery.getDefaultInstance())
                            .build());
            return true;
        } catch (Refusal denied) {
            return false;
        }
    }

    /** The rows from which a lookup in a hidden snapshot is answered. */
    static Reader hidden(Reader stored, OmQuery query) {
        if (!query.getCaller().getGateway() || !query.hasLookupKey()) {
            throw new Refusal(ErrorCode.PERMISSION_DENIED, "Only an S3 gateway looks keys up in a hidden snapshot");
        }
        LookupKeyQuery lookup = query.getLookupKey();
        long snapshot = query.getMirror().getSnapshot();
        Snapshots.requireHidden(stored, Rows.bucket(lookup.getVolume(), lookup.getBucket()), snapshot);
        return new RememberedRows(new SnapshotReader(stored, snapshot));
    }
}
