package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Caller;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.ClaimKeyCommand.Step;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadThroughTest {
    private static final String V = "vol0";
    private static final String B = "bucket";
    private static final String KEY = "key";
    private static final long LEASE = 7;
    private static final Caller GATEWAY = Caller.newBuilder().setGateway(true).build();

    private Replica replica;

    @BeforeEach
    void start(@TempDir Path directory) {
        replica = new Replica(directory);
        replica.must(Commands.of(Commands.volume(V)));
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getSetRemoteBuilder().setName("old").getRemoteBuilder().setName("old");
        replica.must(command.build());
        command.getCreateMirrorBuilder()
                .setRemote("old")
                .setCreate(Commands.bucket(V, B))
                .setIdSuffix("-1234");
        replica.must(command.build());
        takeLease();
    }

    @AfterEach
    void close() {
        assertThat(replica.violations()).isEmpty();
        replica.close();
    }

    private Mirror mirror() {
        return replica.reader().get(OmTables.MIRRORS, Rows.bucket(V, B)).orElseThrow();
    }

    private void takeLease() {
        report(ReportMirrorCommand.Step.TAKE, MirrorState.newBuilder());
    }

    private void report(ReportMirrorCommand.Step step, MirrorState.Builder state) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getReportMirrorBuilder()
                .setVolume(V)
                .setBucket(B)
                .setStep(step)
                .setLease(LEASE)
                .setChanges(mirror().getChanges())
                .setState(state);
        replica.must(command.build());
    }

    private static OmCommand change(ChangeMirrorCommand.Builder change) {
        return OmCommand.newBuilder()
                .setChangeMirror(change.setVolume(V).setBucket(B))
                .build();
    }

    private static ChangeMirrorCommand.Builder asking(MirrorPass.Kind kind) {
        return ChangeMirrorCommand.newBuilder()
                .setRequest(MirrorRequest.newBuilder().setKind(kind));
    }

    private static OmCommand switching() {
        return change(asking(MirrorPass.Kind.LAST).setReadThrough(true));
    }

    private void switchOver() {
        switchWithoutSettings();
        replica.must(claimSettings(Step.TAKE));
        replica.must(claimSettings(Step.SETTLE));
    }

    private OmCommand claimSettings(Step step) {
        OmCommand.Builder command = claim(step, 9, 0).toBuilder();
        command.getClaimKeyBuilder().setKey(ReadThrough.SETTINGS);
        return command.build();
    }

    private void switchWithoutSettings() {
        report(ReportMirrorCommand.Step.CONTINUE, MirrorState.newBuilder().setHasSettings(true));
        replica.must(switching());
    }

    private OmCommand put(Condition condition) {
        Block block = replica.block(5);
        return Commands.of(Commands.open(V, B, KEY, block)
                .setCommit(Commands.commit(V, B, KEY, 0, block).setCondition(condition)));
    }

    private OmCommand put() {
        return put(Condition.getDefaultInstance());
    }

    private static OmCommand ofGateway(OmCommand command) {
        return command.toBuilder().setCaller(GATEWAY).build();
    }

    private static OmCommand ofCopier(OmCommand command, long claim) {
        OmCommand.Builder copy = ofGateway(command).toBuilder();
        copy.getMirrorBuilder().setClaim(claim).setClaimedKey(KEY);
        return copy.build();
    }

    private OmCommand claim(Step step, long claim, long replaces) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getClaimKeyBuilder()
                .setVolume(V)
                .setBucket(B)
                .setKey(KEY)
                .setStep(step)
                .setClaim(claim)
                .setReplaces(replaces)
                .setReadThrough(replica.bucket(V, B).getReadThrough());
        return command.build();
    }

    private boolean isSettled() {
        return ReadThrough.isSettled(replica.reader(), replica.bucket(V, B), KEY);
    }

    /** Empty = OM has answered. */
    private Optional<ErrorCode> refusalOf(OmQuery.Builder query) {
        try {
            new OmQueries(10, Services::getDefaultInstance).answer(replica.reader(), query.build());
            return Optional.empty();
        } catch (Refusal refusal) {
            return Optional.of(refusal.code());
        }
    }

    private static OmQuery.Builder lookup() {
        OmQuery.Builder query = OmQuery.newBuilder().setCaller(GATEWAY);
        query.getLookupKeyBuilder().setVolume(V).setBucket(B).setKey(KEY);
        return query;
    }

    @Test
    void theSwitchNeedsTheSourcesSettingsAndTheOrderOfS3() {
        assertThat(replica.refused(switching())).isEqualTo(ErrorCode.INVALID_STATE);
        report(
                ReportMirrorCommand.Step.CONTINUE,
                MirrorState.newBuilder().setHasSettings(true).setFileTree(true));
        assertThat(replica.refused(switching())).isEqualTo(ErrorCode.NOT_IMPLEMENTED);
    }

    @Test
    void nothingChangesUntilTheSettingsAreCopiedAfterTheSwitch() {
        switchWithoutSettings();
        OmCommand versioning = Commands.versioning(V, B, Versioning.ENABLED);
        OmCommand.Builder copy = ofCopier(versioning, 9).toBuilder();
        copy.getMirrorBuilder().setClaimedKey(ReadThrough.SETTINGS);
        replica.must(claimSettings(Step.TAKE));

        for (OmCommand command : List.of(
                put(),
                Commands.delete(V, B, KEY),
                claim(Step.TAKE, 1, 0),
                versioning,
                Commands.unconfigure(V, B, "", BucketConfigurationKind.CORS))) {
            assertThat(replica.refused(ofGateway(command))).as("%s", command).isEqualTo(ErrorCode.KEY_NOT_SETTLED);
        }
        replica.must(copy.build());
        replica.must(claimSettings(Step.SETTLE));

        replica.must(Commands.versioning(V, B, Versioning.SUSPENDED));
        assertThat(replica.refused(copy.build())).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
    }

    @Test
    void omItselfAbortsAnOldUpload() {
        switchOver();
        replica.must(ofGateway(put()));
        replica.must(ofGateway(Commands.of(Commands.upload(V, B, KEY))));

        replica.must(Commands.abortUpload(V, B, KEY, Rows.uploadId(replica.index())));
        assertThat(replica.rows(OmTables.UPLOADS)).isEmpty();
    }

    @Test
    void whatDependsOnAKeyWaitsUntilItIsSettled() {
        switchOver();
        OmQuery.Builder listing = OmQuery.newBuilder().setCaller(GATEWAY);
        listing.getListKeysBuilder().setVolume(V).setBucket(B);

        assertThat(refusalOf(lookup())).contains(ErrorCode.KEY_NOT_SETTLED);
        assertThat(refusalOf(listing)).contains(ErrorCode.KEY_NOT_SETTLED);
        for (OmCommand command : List.of(
                put(Commands.ifAbsent()),
                put(Commands.ifEtag("other")),
                put().toBuilder().setBaseGeneration(-1).build(),
                Commands.of(Commands.upload(V, B, KEY)),
                Commands.deleteVersion(V, B, KEY, "null"),
                Commands.rename(V, B, KEY, "other"),
                Commands.tag(V, B, KEY, Commands.pair("a", "b")))) {
            assertThat(replica.refused(ofGateway(command))).as("%s", command).isEqualTo(ErrorCode.KEY_NOT_SETTLED);
        }
        replica.must(Commands.versioning(V, B, Versioning.ENABLED));
        for (OmCommand command : List.of(put(), Commands.delete(V, B, KEY), Commands.deleteAll(V, B, List.of(KEY)))) {
            assertThat(replica.refused(ofGateway(command))).as("%s", command).isEqualTo(ErrorCode.KEY_NOT_SETTLED);
        }

        replica.must(claim(Step.TAKE, 1, 0));
        assertThat(refusalOf(lookup())).contains(ErrorCode.KEY_NOT_SETTLED);
        replica.must(claim(Step.SETTLE, 1, 0));
        replica.must(ofGateway(put(Commands.ifAbsent())));
        assertThat(refusalOf(lookup())).isEmpty();
    }

    @Test
    void noCopyReplacesAWriteOrAbortsAClientsUpload() {
        switchOver();
        replica.must(claim(Step.TAKE, 1, 0));
        replica.must(ofGateway(put()));
        replica.must(ofGateway(Commands.of(Commands.upload(V, B, KEY))));
        String upload = Rows.uploadId(replica.index());

        for (OmCommand command : List.of(
                ofCopier(put(), 1),
                ofCopier(Commands.delete(V, B, KEY), 1),
                ofCopier(Commands.abortUpload(V, B, KEY, upload), 1),
                claim(Step.RELEASE, 1, 0),
                claim(Step.RENEW, 1, 0),
                claim(Step.TAKE, 2, 0))) {
            assertThat(replica.refused(command)).as("%s", command).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
        }
    }

    @Test
    void theDeletionOfAKeyThatOnlyTheSourceHasSettlesIt() {
        switchOver();
        replica.must(ofGateway(Commands.delete(V, B, KEY)));

        assertThat(isSettled()).isTrue();
    }

    @Test
    void onlyTheLatestClaimCopiesAndARenewalDefendsIt() {
        switchOver();
        replica.must(claim(Step.TAKE, 1, 0));
        long taken = replica.index();
        replica.must(claim(Step.RENEW, 1, 0));
        long renewed = replica.index();
        assertThat(replica.refused(claim(Step.TAKE, 2, 0))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
        assertThat(replica.refused(claim(Step.TAKE, 2, taken))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);

        replica.must(claim(Step.TAKE, 2, renewed));
        assertThat(replica.refused(ofCopier(put(), 1))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
        assertThat(replica.refused(claim(Step.SETTLE, 1, 0))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
        replica.must(ofCopier(put(), 2));
        assertThat(isSettled()).isFalse();
    }

    @Test
    void nativeClientsSnapshotsAndTheHolderOfTheLeaseAreRefused() {
        switchOver();
        replica.must(ofGateway(put()));
        replica.must(ofGateway(Commands.delete(V, B, KEY)));
        takeLease();
        OmCommand.Builder leased = ofGateway(put()).toBuilder();
        leased.getMirrorBuilder().setLease(LEASE);

        assertThat(refusalOf(lookup().clearCaller())).contains(ErrorCode.INVALID_BUCKET_STATE);
        for (OmCommand command : List.of(
                put(),
                Commands.delete(V, B, KEY),
                leased.build(),
                ofGateway(Commands.snapshot(V, B, "incomplete")),
                ofGateway(Commands.deleteBucket(V, B)))) {
            assertThat(replica.refused(command)).as("%s", command).isEqualTo(ErrorCode.INVALID_BUCKET_STATE);
        }
    }

    @Test
    void aPauseKeepsTheLastPassAndAVerificationIsRefused() {
        switchOver();
        replica.must(change(ChangeMirrorCommand.newBuilder().setPaused(true)));
        replica.must(claim(Step.TAKE, 1, 0));
        replica.must(change(ChangeMirrorCommand.newBuilder().setPaused(false)));

        assertThat(replica.refused(change(asking(MirrorPass.Kind.VERIFY)))).isEqualTo(ErrorCode.INVALID_STATE);
        takeLease();
        report(ReportMirrorCommand.Step.PROMOTE, MirrorState.newBuilder());
        replica.must(put());
        assertThat(replica.refused(ofCopier(put(), 1))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
    }

    @Test
    void afterARestoreNobodyAsksTheSourceUntilTheMirrorIsResumed() {
        switchOver();
        Tx tx = replica.store().begin();
        tx.put(OmTables.META, OmTables.RESTORED, 1L);
        OmCommand.Builder confirm = OmCommand.newBuilder();
        confirm.getConfirmRestoreBuilder();
        OmStateMachine state = new OmStateMachine();
        Stamp stamp = new Stamp(replica.index() + 1, 1);
        state.apply(tx, stamp, confirm.build());
        state.apply(tx, stamp, change(ChangeMirrorCommand.newBuilder().setPaused(true)));

        assertThat(state.apply(tx, stamp, claim(Step.TAKE, 1, 0)).getMessage()).contains("OM was restored");
        assertThat(state.apply(tx, stamp, ofGateway(put(Commands.ifAbsent()))).getMessage())
                .contains("OM was restored");
        state.apply(tx, stamp, change(ChangeMirrorCommand.newBuilder().setPaused(false)));
        assertThat(state.apply(tx, stamp, claim(Step.TAKE, 1, 0)).getError()).isEmpty();
    }

    @Test
    void rowsAreDeletedOnlyAfterTheEnd() {
        switchOver();
        replica.must(ofGateway(put()));
        OmCommand.Builder purge = OmCommand.newBuilder();
        purge.getPurgeSettledKeysBuilder().addAllRows(replica.rows(OmTables.SETTLED_KEYS));

        replica.must(purge.build());
        assertThat(isSettled()).isTrue();

        replica.must(change(ChangeMirrorCommand.newBuilder().setForce(true)));
        replica.must(purge.build());
        assertThat(replica.rows(OmTables.SETTLED_KEYS)).isEmpty();
        assertThat(refusalOf(lookup().clearCaller())).isEmpty();
    }
}
