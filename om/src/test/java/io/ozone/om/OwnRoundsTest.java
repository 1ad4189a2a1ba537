package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.om.query.OmQueries;
import io.ozone.om.site.Portable;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import io.ozone.wire.om.Services;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the mirror of a site keeps for a forced promotion. */
class OwnRoundsTest {
    private static final String V = "vol0";
    private static final String B = "bucket";
    private static final long LEASE = 7;

    private final OmQueries queries = new OmQueries(100, Services::getDefaultInstance);
    private Replica replica;

    @BeforeEach
    void start(@TempDir Path directory) {
        replica = new Replica(directory);
        replica.volumeAndBucket(V, B);
        replica.put(V, B, "key", 10);
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getSetRemoteBuilder()
                .setName("main")
                .getRemoteBuilder()
                .setName("main")
                .setSite(true);
        replica.must(command.build());
        command.getCreateMirrorBuilder()
                .setRemote("main")
                .setCreate(Commands.bucket(V, B))
                .setReverse(true)
                .setIdSuffix("-1234");
        String kept = replica.must(command.build()).getSnapshot().getName();
        command.getDeleteSnapshotBuilder()
                .setVolume(V)
                .setBucket(B)
                .setSnapshot(kept)
                .setLimit(100);
        replica.must(command.build());
        command = report(Step.TAKE);
        command.getReportMirrorBuilder()
                .setChanges(replica.reader()
                        .get(OmTables.MIRRORS, Rows.bucket(V, B))
                        .orElseThrow()
                        .getChanges());
        replica.must(command.build());
        copySettings(replica.bucket(V, B).getOwner());
        endRound(0);
    }

    @AfterEach
    void close() {
        assertThat(replica.violations()).isEmpty();
        replica.close();
    }

    private static OmCommand.Builder report(Step step) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getReportMirrorBuilder().setVolume(V).setBucket(B).setStep(step).setLease(LEASE);
        return command;
    }

    private void endRound(int findings) {
        OmCommand.Builder command = report(Step.CONTINUE);
        command.getReportMirrorBuilder()
                .setEndsRound(true)
                .getStateBuilder()
                .getRunningBuilder()
                .setFindingCount(findings);
        replica.must(command.build());
    }

    private void asCopier(OmCommand.Builder command) {
        command.getMirrorBuilder().setLease(LEASE).setSite(true);
        replica.must(command.build());
    }

    private void copySettings(String owner) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getCopySettingsBuilder()
                .setVolume(V)
                .setBucket(B)
                .getSettingsBuilder()
                .setBucket(Portable.bucket(replica.bucket(V, B)).toBuilder().setOwner(owner));
        asCopier(command);
    }

    private void deleteKey() {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getDeleteKeyBuilder().setVolume(V).setBucket(B).setKey("key");
        asCopier(command);
    }

    private void force() {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getChangeMirrorBuilder().setVolume(V).setBucket(B).setForce(true);
        replica.must(command.build());
    }

    private Key lookUp(String name) {
        OmQuery.Builder query = OmQuery.newBuilder();
        query.getCallerBuilder().setGateway(true);
        query.setSnapshotNumber(SnapshotPath.isReserved(name) ? -1 : 0);
        query.getLookupKeyBuilder().setVolume(V).setBucket(B).setKey(name);
        return queries.answer(replica.reader(), query.build()).getKey().getKey();
    }

    /** The source has renamed the key, and can't read it any more. */
    @Test
    void roundsWithFindingsFreeNothingAndThePromotionShowsWhatTheyHaveDeleted() {
        deleteKey();
        endRound(1);
        endRound(1);
        force();

        assertThat(replica.freed()).isEmpty();
        String name = replica.rows(OmTables.SNAPSHOT_NAMES).getFirst().replace(Rows.keysOf(V, B), "");
        assertThat(name).startsWith("before-losses-");
        assertThat(lookUp(SnapshotPath.prefixOf(name) + "key").getLength()).isEqualTo(10);
    }

    @Test
    void theNextRoundWithoutFindingsFreesIt() {
        deleteKey();
        endRound(1);
        endRound(0);

        assertThat(replica.freed()).hasSize(1);
    }

    @Test
    void aRoundWhoseRightsAreOutdatedDoesNotOpenTheMirror() {
        OmCommand.Builder end = report(Step.CONTINUE);
        end.getReportMirrorBuilder().setEndsRound(true).setStaysClosed(true);
        replica.must(end.build());

        assertThatThrownBy(() -> lookUp("key")).hasMessageContaining("have changed at its source");
    }

    @Test
    void readersNeverSeeTheKeysOfOneRoundUnderTheRightsOfAnother() {
        String owner = replica.bucket(V, B).getOwner();
        copySettings("another owner");
        assertThatThrownBy(() -> lookUp("key")).hasMessageContaining("have changed at its source");
        deleteKey();

        force();
        assertThat(replica.bucket(V, B).getOwner()).isEqualTo(owner);
        assertThatThrownBy(() -> lookUp("key")).hasMessageContaining("have changed at its source");
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getContinueRestoreBuilder().setRow(Rows.bucket(V, B)).setLimit(100);
        replica.must(command.build());

        assertThat(lookUp("key").getLength()).isEqualTo(10);
    }
}
