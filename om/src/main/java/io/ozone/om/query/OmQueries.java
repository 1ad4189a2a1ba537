package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.snapshot.BeforeRestore;
import io.ozone.om.state.BucketIds;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.GetReadOnlyQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmQuery.QueryCase;
import io.ozone.wire.om.Services;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Dispatches every query to its {@code answer}. */
public final class OmQueries {
    @FunctionalInterface
    private interface Handler {
        OmAnswer answer(Reader reader, OmQuery query);
    }

    private final Map<QueryCase, Handler> handlers = new EnumMap<>(QueryCase.class);

    /**
     * @param pageSize most items in one page of a list
     * @param services answers {@code ServiceList}
     */
    public OmQueries(int pageSize, Supplier<Services> services) {
        Pages pages = new Pages(pageSize);
        on(QueryCase.INFO_VOLUME, OmQuery::getInfoVolume, InfoVolume::answer);
        on(QueryCase.LIST_VOLUMES, OmQuery::getListVolumes, new ListVolumes(pages)::answer);
        on(QueryCase.INFO_BUCKET, OmQuery::getInfoBucket, InfoBucket::answer);
        on(QueryCase.GET_BUCKET_CONFIGURATION, OmQuery::getGetBucketConfiguration, GetBucketConfiguration::answer);
        on(QueryCase.GET_BUCKET_ACCESS, OmQuery::getGetBucketAccess, GetBucketAccess::answer);
        on(QueryCase.LIST_BUCKETS, OmQuery::getListBuckets, new ListBuckets(pages)::answer);
        on(QueryCase.LOOKUP_KEY, OmQuery::getLookupKey, LookupKey::answer);
        on(QueryCase.LIST_KEYS, OmQuery::getListKeys, new ListKeys(pages)::answer);
        on(QueryCase.LIST_KEY_VERSIONS, OmQuery::getListKeyVersions, new ListKeyVersions(pages)::answer);
        on(QueryCase.LIST_MULTIPART_UPLOADS, OmQuery::getListMultipartUploads, new ListMultipartUploads(pages)::answer);
        on(QueryCase.LIST_PARTS, OmQuery::getListParts, new ListParts(pages)::answer);
        handlers.put(QueryCase.GET_S3_SECRET, GetS3Secret::answer);
        on(QueryCase.READ_IDENTITIES, OmQuery::getReadIdentities, new ReadIdentities(pages)::answer);
        on(QueryCase.GET_PRINCIPAL, OmQuery::getGetPrincipal, GetPrincipal::answer);
        on(QueryCase.GET_ENCRYPTION_KEY, OmQuery::getGetEncryptionKey, GetEncryptionKey::answer);
        on(QueryCase.GET_PATH, OmQuery::getGetPath, GetPath::answer);
        on(QueryCase.CHECK_FILE, OmQuery::getCheckFile, GetPath::check);
        on(QueryCase.LIST_DIRECTORY, OmQuery::getListDirectory, new ListDirectory(pages)::answer);
        on(QueryCase.CHECK_WRITE, OmQuery::getCheckWrite, (rows, authorized) -> OmAnswer.getDefaultInstance());
        on(QueryCase.GET_SPACE, OmQuery::getGetSpace, (rows, forScm) -> OmAnswer.getDefaultInstance());
        on(QueryCase.GET_ACL, OmQuery::getGetAcl, GetAcl::answer);
        on(QueryCase.GET_READ_ONLY, OmQuery::getGetReadOnly, OmQueries::readOnly);
        on(QueryCase.LIST_OPEN_FILES, OmQuery::getListOpenFiles, new ListOpenFiles(pages)::answer);
        on(QueryCase.LIST_SNAPSHOTS, OmQuery::getListSnapshots, new ListSnapshots(pages)::answer);
        on(QueryCase.LIST_CHANGES, OmQuery::getListChanges, new ListChanges(pages)::answer);
        on(QueryCase.PLAN_RESTORE, OmQuery::getPlanRestore, new PlanRestore(pages)::answer);
        on(QueryCase.PLAN_REWRITE, OmQuery::getPlanRewrite, new BucketRewrites(services)::plan);
        on(QueryCase.GET_BUCKET_REWRITE, OmQuery::getGetBucketRewrite, BucketRewrites::status);
        on(QueryCase.LIST_OWNER_QUOTAS, OmQuery::getListOwnerQuotas, new ListOwnerQuotas(pageSize)::answer);
        on(QueryCase.LIST_MIRRORS, OmQuery::getListMirrors, ListMirrors::mirrors);
        on(QueryCase.LIST_REMOTES, OmQuery::getListRemotes, ListMirrors::remotes);
        on(QueryCase.GET_SETTLED_KEYS, OmQuery::getGetSettledKeys, SettledKeyQueries::answer);
        on(QueryCase.LIST_ROWS, OmQuery::getListRows, SiteQueries::rows);
        on(QueryCase.GET_SETTINGS, OmQuery::getGetSettings, SiteQueries::settings);
        on(QueryCase.FIND_BUCKET, OmQuery::getFindBucket, FindBucket::answer);
        on(QueryCase.LIST_GROUPS, OmQuery::getListGroups, ListGroups::answer);
        on(QueryCase.SERVICE_LIST, OmQuery::getServiceList, new ServiceList(services)::answer);
    }

    private static OmAnswer readOnly(Reader reader, GetReadOnlyQuery query) {
        return OmAnswer.newBuilder()
                .setReadOnly(
                        reader.contains(OmTables.META, OmTables.READ_ONLY) || DeletionHolds.restoredMillis(reader) > 0)
                .build();
    }

    public boolean serves(OmQuery query) {
        return handlers.containsKey(query.getQueryCase());
    }

    /**
     * Whether the query reads several rows that must be consistent. It then needs a snapshot, and runs too long for a
     * network thread.
     */
    public boolean needsSnapshot(OmQuery query) {
        return switch (query.getQueryCase()) {
            case LIST_VOLUMES, LIST_BUCKETS, LIST_KEYS, LIST_KEY_VERSIONS, LIST_MULTIPART_UPLOADS, LIST_PARTS -> true;
            case GET_BUCKET_ACCESS, LIST_DIRECTORY, LIST_OPEN_FILES, LIST_SNAPSHOTS, LIST_CHANGES, PLAN_RESTORE -> true;
            case LIST_GROUPS -> true;
            case CHECK_ENTRIES, EXPLAIN_ACCESS, PLAN_UNIFICATION, PLAN_REWRITE, GET_BUCKET_REWRITE -> true;
            case GET_S3_SECRET, READ_IDENTITIES, GET_PRINCIPAL, LIST_OWNER_QUOTAS, LIST_MIRRORS, LIST_REMOTES -> true;
            case LIST_ROWS, GET_SETTINGS, GET_SETTLED_KEYS -> true;
            case LOOKUP_KEY ->
                !query.getLookupKey().getVersionId().isEmpty()
                        || query.getMirror().getSnapshot() != 0
                        || SnapshotQuery.of(query).isPresent();
            case GET_PATH -> SnapshotQuery.of(query).isPresent();
            default -> false;
        };
    }

    /** @throws io.ozone.om.state.Refusal when the requested row does not exist */
    public OmAnswer answer(Reader reader, OmQuery query) {
        return answer(reader, query, (rows, followed) -> {});
    }

    /**
     * @param authorization throws when the caller may not have the answer; is given the rows as they are stored, and
     *     the query with the bucket that a link in it stands for
     */
    public OmAnswer answer(Reader reader, OmQuery query, BiConsumer<Reader, OmQuery> authorization) {
        TreeReader rows = new TreeReader(new BeforeRestore(reader));
        OmQuery followed = BucketLinks.follow(rows, query);
        Bucket bucket = rows.lastBucket();
        if (query.getMirror().getSnapshot() != 0) {
            authorization.accept(rows.stored(), followed);
            return answerFromStored(SiteQueries.hidden(rows.stored(), followed), followed);
        }
        Optional<SnapshotQuery> inSnapshot = SnapshotQuery.of(followed).filter(named -> named.appliesTo(rows));
        if (inSnapshot.isPresent()) {
            if (bucket != null && bucket.getMirrored()) {
                SiteQueries.requireAdministratorForSnapshot(rows.stored(), bucket, followed, authorization);
            }
            return inSnapshot.get().answer(rows.stored(), authorization, this::answerFromStored);
        }
        authorization.accept(rows.stored(), followed);
        BucketIds.check(rows.stored(), followed);
        if (bucket != null && bucket.getReadThrough() != 0) {
            SettledKeyQueries.requireSettled(rows, bucket, followed);
        } else if (bucket != null && bucket.getBetweenRounds()) {
            SiteQueries.refuseKeys(rows.stored(), bucket, followed, authorization);
        }
        OmAnswer answer = handlers.get(query.getQueryCase()).answer(rows, followed);
        if (!needsSnapshot(query)) {
            // The bucket may have been replaced while its rows were read.
            BucketIds.check(reader, followed);
        }
        return answer;
    }

    private OmAnswer answerFromStored(Reader stored, OmQuery query) {
        BucketIds.check(stored, query);
        return handlers.get(query.getQueryCase()).answer(new TreeReader(stored), query);
    }

    private <Q> void on(QueryCase which, Function<OmQuery, Q> arguments, Query<Q> query) {
        handlers.put(which, (reader, message) -> query.answer(reader, arguments.apply(message)));
    }

    private interface Query<Q> {
        OmAnswer answer(Reader reader, Q query);
    }
}
