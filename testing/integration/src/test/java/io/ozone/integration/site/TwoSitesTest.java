package io.ozone.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketOptions;
import io.ozone.client.DeleteOptions;
import io.ozone.client.PutOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.common.time.VirtualClock;
import io.ozone.om.FakeScm;
import io.ozone.s3.mirror.Losses;
import io.ozone.s3.mirror.MirrorLease;
import io.ozone.s3.mirror.site.AllBucketsJob;
import io.ozone.s3.mirror.site.SiteJob;
import io.ozone.s3.mirror.site.SiteService;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.IamGroup;
import io.ozone.wire.om.IamPolicy;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass.Kind;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReadIdentitiesQuery;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import io.ozone.wire.om.Versioning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequences between two sites that the simulation does not draw: identities, the list of buckets, and rights. */
final class TwoSitesTest implements Site.Link {
    private static final String ALL = MirrorNames.ofAllBuckets(Site.REMOTE);
    private static final String GROUP = IdentityNames.group("staff");
    private static final String POLICY = IdentityNames.policy("shared");
    private static final String USER = IdentityNames.user("ann");

    private final VirtualClock clock = new VirtualClock();
    private final FakeScm scm = new FakeScm();
    private MemoryDatanode datanode;
    private Site main;
    private Site standby;

    @TempDir
    private Path restored;

    private int restores;

    /** Stands between the sites. */
    private UnaryOperator<SiteRequest> link = request -> request;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        datanode = new MemoryDatanode(scm);
        main = new Site("main", new SimulatedOm(directory.resolve("main"), scm, clock), this);
        standby = new Site("standby", new SimulatedOm(directory.resolve("standby"), scm, clock), this);
    }

    @AfterEach
    void close() {
        assertThat(standby.om.violations()).isEmpty();
        main.close();
        standby.close();
        datanode.close();
        scm.close();
    }

    @Override
    public OmReply submit(Site site, OmCommand command) {
        return site.om.submit(command);
    }

    @Override
    public OmAnswer query(Site site, OmQuery query) {
        return site.om.query(query);
    }

    /** Returns the state that the job has left; the default instance = it has promoted the mirror. */
    private MirrorState runJob(Site site, String name) {
        Site other = site.equals(main) ? standby : main;
        SiteService service = new SiteService(other.gateway, Site.VOLUME, other.keys());
        Function<SiteRequest, SiteReply> calls = request -> service.answer(link.apply(request));
        MirrorLease lease =
                MirrorLease.take(site.mirrors(), site.mirrors().find(name).orElseThrow(), 7, clock);
        lease.run(() -> {
            if (name.equals(ALL)) {
                new AllBucketsJob(site.gateway, lease).followSite(calls, clock);
            } else {
                new SiteJob(new SiteJob.Means(site.gateway, site.keys(), clock, 1 << 20), lease, calls, Runnable::run)
                        .run();
            }
        });
        return site.mirrors().find(name).map(Mirror::getState).orElse(MirrorState.getDefaultInstance());
    }

    private MirrorState followAll(Site site, boolean reverse) {
        site.mirrors()
                .create(
                        ALL,
                        CreateMirrorCommand.newBuilder()
                                .setRemote(Site.REMOTE)
                                .setSourceBucket(MirrorNames.ALL_BUCKETS)
                                .setIdentities(true)
                                .setReverse(reverse));
        return runJob(site, ALL);
    }

    private void failOver() {
        standby.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));
    }

    /** The same cluster with another history. The caller repeats the changes that the backup has. */
    private void restoreMain() {
        main.close();
        Path directory = restored.resolve(++restores + "/main");
        main = new Site("main", new SimulatedOm(directory, scm, clock, restores), this);
    }

    private static void store(Site site, String name, IdentityRow.Builder row) {
        ChangeIdentitiesCommand.Builder change = ChangeIdentitiesCommand.newBuilder();
        change.addIdentitiesBuilder().setName(name).setRow(row.setName(name.substring(name.indexOf('/') + 1)));
        site.user.identities().change(change.build());
    }

    private static void remove(Site site, String name) {
        site.user
                .identities()
                .change(ChangeIdentitiesCommand.newBuilder()
                        .addRemovedIdentities(name)
                        .build());
    }

    private static Optional<IdentityRow> find(Site site, String name) {
        return site
                .user
                .identities()
                .read(ReadIdentitiesQuery.newBuilder().setName(name).build())
                .getIdentitiesList()
                .stream()
                .findFirst()
                .map(NamedIdentity::getRow);
    }

    private static IdentityRow.Builder group() {
        return IdentityRow.newBuilder().setGroup(IamGroup.getDefaultInstance());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noIdentityChangesWhileBothSitesHaveTheirOwnPolicyOfOneName(boolean hasSwitchedBefore) {
        store(main, GROUP, group());
        store(main, USER, IdentityRow.newBuilder().setUser(IamUser.newBuilder().addGroups("staff")));
        main.user.setS3Secret("ann", "the-secret-of-ann", "");
        IdentityRow.Builder policy = IdentityRow.newBuilder().setPolicy(IamPolicy.getDefaultInstance());
        followAll(standby, false);
        if (hasSwitchedBefore) {
            failOver();
            followAll(main, true);
            main.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));
            followAll(standby, true);
        }
        store(standby, POLICY, policy);
        store(main, POLICY, policy);
        store(main, GROUP, group().addAttachedPolicies(IdentityNames.POLICY_ARN + "shared"));
        main.user.createBucket(Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT);
        assertThat(runJob(standby, ALL).getObstacle()).contains(POLICY);
        assertThat(find(standby, GROUP).orElseThrow().getAttachedPoliciesList()).isEmpty();
        assertThat(standby.findMirror()).isPresent();

        failOver();
        assertThat(followAll(main, true).getObstacle()).contains(POLICY);

        assertThat(find(main, GROUP).orElseThrow().getAttachedPoliciesList()).hasSize(1);
        assertThat(find(main, USER).orElseThrow().getUser().getGroupsList()).containsExactly("staff");
        assertThat(main.user.isS3Secret("ann", "the-secret-of-ann")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followingARebuiltSiteKeepsWhatThatHasNeverSeen(boolean reverse, @TempDir Path directory) throws IOException {
        main.user.setS3Secret("ann", "the-secret-of-ann", "");
        followAll(standby, false);
        failOver();
        followAll(main, true);
        main.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));
        standby.close();
        standby = new Site("rebuilt", new SimulatedOm(directory.resolve("rebuilt"), scm, clock), this);

        followAll(main, reverse);

        assertThat(main.user.isS3Secret("ann", "the-secret-of-ann")).isTrue();
    }

    @Test
    void aRebuiltSiteDoesNotTakeItsPredecessorsGroupForItsOwn(@TempDir Path directory) throws IOException {
        store(standby, GROUP, group());
        followAll(main, false);
        main.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));
        standby.close();
        standby = new Site("rebuilt", new SimulatedOm(directory.resolve("rebuilt"), scm, clock), this);
        store(standby, GROUP, group());

        assertThat(followAll(standby, true).getObstacle()).contains(GROUP);
    }

    @Test
    void aGroupStaysWhileAUserOfTheSecondSiteIsItsMember() {
        store(main, GROUP, group());
        followAll(standby, false);
        store(
                standby,
                USER,
                IdentityRow.newBuilder().setUser(IamUser.newBuilder().addGroups("staff")));
        remove(main, GROUP);

        assertThat(runJob(standby, ALL).getObstacle()).contains(GROUP, USER);
        assertThat(find(standby, GROUP)).isPresent();

        store(standby, USER, IdentityRow.newBuilder().setUser(IamUser.getDefaultInstance()));
        runJob(standby, ALL);
        assertThat(find(standby, GROUP)).isEmpty();
    }

    private void createAnn(long createdMillis) {
        store(
                main,
                USER,
                IdentityRow.newBuilder().setUser(IamUser.getDefaultInstance()).setCreatedMillis(createdMillis));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aUserThatARestoreHasRevivedIsDeletedAgainByTheFailback(boolean hasTriedToSwitchBack) {
        createAnn(1);
        followAll(standby, false);
        remove(main, USER);
        runJob(standby, ALL);
        failOver();
        restoreMain();
        createAnn(1);
        link = _ -> {
            throw ErrorCode.UNREACHABLE.failure("The link is down");
        };
        followAll(main, true);
        link = request -> request;
        if (hasTriedToSwitchBack) {
            assertThat(followAll(standby, true).getObstacle()).contains("Each site waits");
            failOver();
        }

        runJob(main, ALL);

        assertThat(find(main, USER)).isEmpty();
    }

    @Test
    void theRecordOfADeletionOutlastsEachRestoreAndSwitch() {
        createAnn(1);
        followAll(standby, false);
        remove(main, USER);
        runJob(standby, ALL);
        for (int restore = 0; restore < 2; restore++) {
            failOver();
            restoreMain();
            createAnn(1);

            followAll(main, true);

            assertThat(find(main, USER)).isEmpty();
            main.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));
            followAll(standby, true);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRecordOfADeletionSparesALaterUserOfTheSameName(boolean hasSwitchedBefore) {
        createAnn(1);
        followAll(standby, false);
        if (hasSwitchedBefore) {
            failOver();
            followAll(main, true);
            main.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));
            followAll(standby, true);
        }
        remove(main, USER);
        runJob(standby, ALL);
        createAnn(2);
        failOver();

        followAll(main, true);

        assertThat(find(main, USER)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void theRecordOfARolesDeletionEndsOnlyThatRole(boolean wasFollowed, boolean isLaterRole) {
        String role = IdentityNames.role("reader");
        IdentityRow.Builder row = IdentityRow.newBuilder();
        row.getRoleBuilder();
        String record = IdentityNames.deletedRole("reader");
        if (wasFollowed) {
            store(main, role, row.setCreatedMillis(1));
            followAll(standby, false);
            assertThat(find(standby, role)).isPresent();
            remove(main, role);
            // Release 0.3 records no time, so only the mark has it.
            store(main, record, IdentityRow.newBuilder());
            runJob(standby, ALL);
            assertThat(find(standby, role)).isEmpty();
        } else {
            store(main, record, IdentityRow.newBuilder().setCreatedMillis(1));
            followAll(standby, false);
        }
        failOver();
        if (!isLaterRole) {
            restoreMain();
        }
        store(main, role, row.setCreatedMillis(isLaterRole ? 2 : 1));

        MirrorState state = followAll(main, true);

        assertThat(find(main, role).isPresent()).isEqualTo(isLaterRole);
        assertThat(state.getCopied().getFindingsList()).isEmpty();
    }

    @Test
    void theRecordOfAnEarlierRoleAtARestoredSiteIsNoDeletion() {
        String role = IdentityNames.role("reader");
        IdentityRow.Builder row = IdentityRow.newBuilder().setCreatedMillis(2);
        row.getRoleBuilder();
        store(main, role, row);
        followAll(standby, false);
        failOver();
        restoreMain();
        store(
                main,
                IdentityNames.deletedRole("reader"),
                IdentityRow.newBuilder().setCreatedMillis(1));
        link = request -> {
            if (main.mirrors().find(ALL).filter(mirror -> !mirror.getWaiting()).isPresent()) {
                throw ErrorCode.UNREACHABLE.failure("The link fails before the role is copied");
            }
            return request;
        };
        followAll(main, true);
        link = UnaryOperator.identity();
        assertThat(find(main, role)).isEmpty();
        main.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));

        followAll(standby, true);

        assertThat(find(standby, role)).isPresent();
    }

    @Test
    void aUserThatARestoredSiteHasNotGotBackIsNoDeletion() {
        main.user.setS3Secret("ann", "the-secret-of-ann", "");
        followAll(standby, false);
        failOver();
        restoreMain();
        store(main, GROUP, group());
        store(standby, GROUP, group());
        assertThat(followAll(main, true).getObstacle()).contains(GROUP);
        main.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setForce(true));
        remove(main, GROUP);

        assertThat(followAll(standby, true).getObstacle()).isEmpty();

        assertThat(standby.user.isS3Secret("ann", "the-secret-of-ann")).isTrue();
    }

    @Test
    void anAcceptedHistoryOwnsTheUnitsThatItsRestoreHasNotChanged() {
        store(main, GROUP, group());
        followAll(standby, false);
        restoreMain();
        store(main, GROUP, group());
        standby.mirrors().change(ALL, ChangeMirrorCommand.newBuilder().setAcceptsSource(true));
        runJob(standby, ALL);
        failOver();
        assertThat(followAll(standby, false).getObstacle()).isEmpty();
        remove(main, GROUP);

        runJob(standby, ALL);

        assertThat(find(standby, GROUP)).isEmpty();
    }

    @Test
    void aConflictOfIdentitiesHidesNoFindingAboutABucket() {
        followAll(standby, false);
        for (Site site : List.of(main, standby)) {
            store(site, GROUP, group());
            site.user.createBucket(Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT);
        }
        long completeMillis =
                standby.mirrors().find(ALL).orElseThrow().getState().getCopied().getBegunMillis();

        MirrorState state = runJob(standby, ALL);

        assertThat(state.getObstacle()).contains(GROUP);
        assertThat(state.getCopied().getFindingsList())
                .extracting(MirrorFinding::getKey)
                .containsExactly(Site.BUCKET);
        assertThat(state.getCopied().getBegunMillis()).isEqualTo(completeMillis);
    }

    @Test
    void theAnswerOfARehearsalOutlastsTheNextRound() {
        main.user.createBucket(Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT);
        standby.follow(false);
        runJob(standby, Site.BUCKET);
        standby.request(Kind.COPY);
        runJob(standby, Site.BUCKET);

        MirrorState later = runJob(standby, Site.BUCKET);

        assertThat(Losses.code(later.getAnswered(), later.getLostSettingsList()))
                .isNotEmpty();
    }

    @Test
    void aBucketThatWasPromotedInASwitchWhichWasGivenUpBlocksTheNextSwitch() {
        main.user.createBucket(Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT);
        followAll(standby, false);
        runJob(standby, Site.BUCKET);
        main.follow(true);
        standby.request(Kind.LAST);
        runJob(standby, Site.BUCKET);
        assertThat(standby.findMirror()).isEmpty();
        assertThat(runJob(standby, ALL).getCopied().getFindingsList()).isEmpty();

        main.change(ChangeMirrorCommand.newBuilder().setForce(true));
        put("only at main");
        main.follow(true);

        assertThat(runJob(standby, ALL).getCopied().getFindingsList())
                .extracting(MirrorFinding::getKey)
                .containsExactly(Site.BUCKET);
    }

    @Test
    void smallKeysShareTheirReadsAndAChangeOfTagsReadsNothing() {
        main.user.createBucket(Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT);
        List<String> keys = List.of("a", "b", "c");
        keys.forEach(this::put);
        standby.follow(false);
        List<Integer> reads = new ArrayList<>();
        link = request -> {
            if (request.hasRead() || request.hasReads()) {
                reads.add(request.getReads().getReadsCount());
            }
            return request;
        };

        runJob(standby, Site.BUCKET);
        keys.forEach(key -> main.bucket().setTags(key, Map.of("color", "red")));
        runJob(standby, Site.BUCKET);

        assertThat(reads).containsExactly(keys.size());
        assertThat(standby.bucket().head("c").tags()).containsEntry("color", "red");
    }

    private void put(String key) {
        main.bucket().put(key, ByteString.copyFromUtf8("content"), PutOptions.DEFAULT);
    }

    @Test
    void anEarlySnapshotDoesNotKeepAMirrorFromGettingDirectories() {
        main.user.createBucket(
                Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        put("directory/file");
        standby.follow(false);
        standby.bucket().snapshots().create("early");

        assertThat(runJob(standby, Site.BUCKET).getObstacle()).isEmpty();

        assertThat(standby.bucket().files().get("directory").isDirectory()).isTrue();
    }

    @Test
    void aMirrorIsClosedByAChangeOfRightsAlthoughNoRoundCanBegin() {
        main.user.createBucket(Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT);
        put("key");
        standby.follow(false);
        runJob(standby, Site.BUCKET);
        main.user.setBucket(Site.VOLUME, Site.BUCKET, BucketChange.NONE.withOwner("successor"));
        link = request -> {
            if (request.hasBegin()) {
                throw ErrorCode.IO_ERROR.failure("The end of an open file is not known");
            }
            return request;
        };

        runJob(standby, Site.BUCKET);

        OmQuery.Builder read = OmQuery.newBuilder();
        read.getCallerBuilder().setUser("alice").setGateway(true);
        read.getLookupKeyBuilder().setVolume(Site.VOLUME).setBucket(Site.BUCKET).setKey("key");
        assertThatThrownBy(() -> standby.om.query(read.build()))
                .hasMessageContaining("have changed at its source")
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code().retry()).isEqualTo(ErrorCode.Retry.NEVER));
        link = request -> request;
        runJob(standby, Site.BUCKET);
        assertThat(standby.om.query(read.build()).hasKey()).isTrue();
    }

    /** Otherwise a lifecycle would delete the version right after a switch. */
    @Test
    void aRestoredVersionIsAsYoungInTheMirrorAsAtItsSource() {
        main.user.createBucket(Site.VOLUME, Site.BUCKET, BucketOptions.DEFAULT);
        main.user.setBucket(Site.VOLUME, Site.BUCKET, BucketChange.NONE.withVersioning(Versioning.ENABLED));
        put("key");
        String older = main.bucket().head("key").versionId();
        put("key");
        main.bucket().snapshots().create("both");
        main.bucket().delete("key", DeleteOptions.DEFAULT.withVersionId(older));
        clock.advance(Duration.ofDays(100));
        long restoredMillis = clock.millis();
        main.bucket().snapshots().restore("both", "");

        standby.follow(false);
        runJob(standby, Site.BUCKET);

        OmQuery.Builder read = OmQuery.newBuilder();
        read.getLookupKeyBuilder()
                .setVolume(Site.VOLUME)
                .setBucket(Site.BUCKET)
                .setKey("key")
                .setVersionId(older);
        assertThat(standby.om.query(read.build()).getKey().getKey().getNoncurrentMillis())
                .isGreaterThan(restoredMillis);
    }
}
