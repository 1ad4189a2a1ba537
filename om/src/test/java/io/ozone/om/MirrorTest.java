package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.snapshot.SnapshotReader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorTest {
    private static final String V = "vol0";
    private static final String B = "bucket";
    private static final long LEASE = 7;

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
        replica.must(Commands.versioning(V, B, Versioning.ENABLED));
        replica.must(report(Step.TAKE, LEASE, changes()));
    }

    @AfterEach
    void close() {
        assertThat(replica.violations()).isEmpty();
        replica.close();
    }

    private long changes() {
        return replica.reader()
                .get(OmTables.MIRRORS, Rows.bucket(V, B))
                .orElseThrow()
                .getChanges();
    }

    private static OmCommand report(Step step, long lease, long changes) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getReportMirrorBuilder()
                .setVolume(V)
                .setBucket(B)
                .setStep(step)
                .setLease(lease)
                .setChanges(changes);
        return command.build();
    }

    private void change(ChangeMirrorCommand.Builder change) {
        replica.must(OmCommand.newBuilder()
                .setChangeMirror(change.setVolume(V).setBucket(B))
                .build());
    }

    private OmCommand put() {
        Block block = replica.block(5);
        return Commands.of(Commands.open(V, B, "key", block).setCommit(Commands.commit(V, B, "key", 0, block)));
    }

    private static OmCommand copying(OmCommand command, String id, long millis) {
        OmCommand.Builder copy = command.toBuilder();
        copy.getMirrorBuilder()
                .setLease(LEASE)
                .getSourceBuilder()
                .setVersionId(id)
                .setModifiedMillis(millis);
        return copy.build();
    }

    private Key find(Reader rows, String id) {
        return Versions.find(rows, replica.bucket(V, B), "key", id);
    }

    @Test
    void clientsChangeNothing() {
        replica.must(copying(put(), "first", 1));
        replica.must(Commands.snapshot(V, B, "before"));

        for (OmCommand command : List.of(
                put(),
                Commands.of(Commands.open(V, B, "other")),
                Commands.of(Commands.upload(V, B, "other")),
                Commands.delete(V, B, "key"),
                Commands.deleteVersion(V, B, "key", "first"),
                Commands.tag(V, B, "key", Commands.pair("a", "b")),
                Commands.restore(V, B, "before", ""))) {
            assertThat(replica.apply(command).getMessage()).as("%s", command).contains("is a mirror");
        }
    }

    @Test
    void aGatewayThatHasLostItsLeaseChangesNothing() {
        long seen = changes();
        replica.must(report(Step.CONTINUE, LEASE, 0));
        assertThat(replica.refused(report(Step.TAKE, 8, seen))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
        assertThat(replica.refused(report(Step.PROMOTE, LEASE, 0))).isEqualTo(ErrorCode.INVALID_STATE);

        replica.must(report(Step.TAKE, 8, changes()));
        assertThat(replica.refused(copying(put(), "late", 1))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);

        replica.must(report(Step.TAKE, LEASE, changes()));
        change(ChangeMirrorCommand.newBuilder().setForce(true));
        assertThat(replica.refused(copying(put(), "late", 1))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
    }

    @Test
    void aPauseCancelsThePromotion() {
        change(ChangeMirrorCommand.newBuilder()
                .setRequest(MirrorRequest.newBuilder().setKind(MirrorPass.Kind.LAST)));
        change(ChangeMirrorCommand.newBuilder().setPaused(true));
        change(ChangeMirrorCommand.newBuilder().setPaused(false));
        replica.must(report(Step.TAKE, LEASE, changes()));

        assertThat(replica.refused(report(Step.PROMOTE, LEASE, 0))).isEqualTo(ErrorCode.INVALID_STATE);
    }

    @Test
    void aRestoredMirrorIsPaused() {
        Tx tx = replica.store().begin();
        tx.put(OmTables.META, OmTables.RESTORED, 1L);
        OmCommand.Builder confirm = OmCommand.newBuilder();
        confirm.getConfirmRestoreBuilder();

        new OmStateMachine().apply(tx, new Stamp(replica.index() + 1, 1), confirm.build());

        assertThat(tx.get(OmTables.MIRRORS, Rows.bucket(V, B)).orElseThrow().getPaused())
                .isTrue();
    }

    @Test
    void aVersionIsCopiedOnceAndIsNoncurrentSinceItsSuccessorsTime() {
        replica.must(copying(put(), "first", 100));
        assertThat(replica.refused(copying(put(), "first", 100))).isEqualTo(ErrorCode.KEY_ALREADY_EXISTS);
        replica.must(copying(Commands.delete(V, B, "key"), "marker", 200));
        assertThat(replica.refused(copying(put(), "first", 100))).isEqualTo(ErrorCode.KEY_ALREADY_EXISTS);

        assertThat(find(replica.reader(), "first").getNoncurrentMillis()).isEqualTo(200);
        assertThat(find(replica.reader(), "marker").getDeleteMarker()).isTrue();
        assertThat(replica.bucket(V, B).getVersioning()).isEqualTo(Versioning.ENABLED);
    }

    @Test
    void foreignIdsWorkInSnapshotsAndAfterTheirRestore() {
        replica.must(copying(put(), "first", 1));
        replica.must(copying(put(), "second", 2));
        change(ChangeMirrorCommand.newBuilder().setForce(true));
        long snapshot =
                replica.must(Commands.snapshot(V, B, "before")).getSnapshot().getNumber();

        replica.must(Commands.deleteVersion(V, B, "key", "first"));
        assertThat(find(replica.reader(), "first")).isNull();
        assertThat(replica.rows(OmTables.VERSION_IDS)).isEmpty();
        assertThat(find(new SnapshotReader(replica.reader(), snapshot), "first").getModifiedMillis())
                .isOne();

        String own = replica.must(put()).getVersionId();
        assertThat(own).endsWith("-1234");
        assertThat(find(replica.reader(), own.replace("-1234", ""))).isNull();

        replica.must(Commands.restore(V, B, "before", ""));
        RandomSnapshots.finishRestore(replica.reader(), V, B, replica::apply);
        assertThat(find(replica.reader(), "first")).isNotNull();
        assertThat(replica.key(V, B, "key")).contains(find(replica.reader(), "second"));
        assertThat(find(replica.reader(), own)).isNull();
        assertThat(replica.rows(OmTables.VERSION_IDS)).hasSize(1);
    }
}
