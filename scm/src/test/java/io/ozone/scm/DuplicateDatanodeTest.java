package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.ListDatanodesReply;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.RegisterRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several processes with one datanode's UUID. */
class DuplicateDatanodeTest {
    private static final String UUID = "00000000-0000-0000-0000-000000000001";
    private static final DatanodeCommand COMMAND =
            DatanodeCommand.newBuilder().setCancelCopy(7).build();

    private SimulatedScm scm;
    private long started;

    @BeforeEach
    void start(@TempDir Path directory) {
        scm = new SimulatedScm(directory, Settings.defaults(), 0, new Random(1));
    }

    @AfterEach
    void stop() {
        scm.close();
    }

    @Test
    void aCloneIsRefusedAndGetsNoCommands() {
        Daemon original = new Daemon("original", 5);
        live(2, original);
        Daemon clone = new Daemon("clone", 5);
        live(100, clone, original);
        scm.components().commands.offer(UUID, "key", COMMAND);
        live(2, clone, original);

        assertThat(listed().getDatanode().getHost()).isEqualTo("original");
        assertThat(listed().getDuplicatesList()).containsExactly("clone:9859");
        assertThat(clone.refusal).isEqualTo(ErrorCode.INVALID_STATE);
        assertThat(clone.commands).isEmpty();
        assertThat(original.commands).contains(COMMAND);

        live(30, original);
        assertThat(listed().getDuplicatesList()).isEmpty();
    }

    /** Heartbeats don't report every commit, so SCM's last report of the original is older than the clone's. */
    @Test
    void aFreshCloneDoesNotWinByAnOldReportOfTheOriginal() {
        Daemon original = new Daemon("original", 5);
        live(2, original);
        original.bcsid = 9;
        live(20, new Daemon("clone", 9), original);

        assertThat(listed().getDatanode().getHost()).isEqualTo("original");
    }

    @Test
    void aRestartIsAcceptedAtOnceAndAMoveWithinSeconds() {
        live(2, new Daemon("original", 5));
        Daemon restarted = new Daemon("original", 5);
        live(1, restarted);
        assertThat(restarted.registered).isTrue();

        live(12, new Daemon("elsewhere", 5));
        assertThat(listed().getDatanode().getHost()).isEqualTo("elsewhere");
        assertThat(listed().getDuplicatesList()).isEmpty();
    }

    @Test
    void theOriginalDisplacesACloneThatStartedWhileItWasDown() {
        live(5, new Daemon("original", 9));
        Daemon clone = new Daemon("clone", 5);
        live(20, clone);
        live(5, clone, new Daemon("original", 9));
        assertThat(listed().getDatanode().getHost()).isEqualTo("original");

        live(200, clone);
        assertThat(listed().getDatanode().getHost())
                .as("the clone lacks writes")
                .isEqualTo("original");
    }

    @Test
    void theOldMachineDoesNotDisplaceADatanodeThatHasMovedAndWritten() {
        live(5, new Daemon("old", 5));
        Daemon moved = new Daemon("new", 9);
        live(20, moved);
        live(20, new Daemon("old", 5), moved);

        assertThat(listed().getDatanode().getHost()).isEqualTo("new");
    }

    @Test
    void aCloneThatReachesARestartedScmFirstWaitsForTheOriginal() {
        Daemon original = new Daemon("original", 5);
        live(5, original);
        scm.restart();
        Daemon clone = new Daemon("clone", 5);
        live(5, clone);
        assertThat(clone.registered).isFalse();

        live(20, clone, original);
        assertThat(listed().getDatanode().getHost()).isEqualTo("original");
    }

    @Test
    void aCloneThatNamesTheOriginalsAddressIsRefusedToo() {
        Daemon original = new Daemon("original", 5);
        live(2, original);
        Daemon clone = new Daemon("original", 5);
        live(10, clone, original);
        scm.components().commands.offer(UUID, "key", COMMAND);
        live(2, clone, original);

        assertThat(clone.refusal).isEqualTo(ErrorCode.INVALID_STATE);
        assertThat(clone.commands).doesNotContain(COMMAND);
        assertThat(original.commands).contains(COMMAND);
    }

    private void live(int seconds, Daemon... processes) {
        for (int second = 0; second < seconds; second++) {
            List.of(processes).forEach(Daemon::call);
            scm.clock.advance(Duration.ofSeconds(1));
            scm.run();
        }
    }

    private DatanodeInfo listed() {
        return SimulatedScm.<ListDatanodesReply>call(observer -> scm.components()
                        .adminService
                        .listDatanodes(ListDatanodesRequest.getDefaultInstance(), observer))
                .getDatanodes(0);
    }

    private final class Daemon {
        final long number = ++started;
        final long startedMillis = scm.clock.millis();
        final List<DatanodeCommand> commands = new ArrayList<>();
        final String host;
        long bcsid;
        boolean registered;
        ErrorCode refusal;

        Daemon(String host, long bcsid) {
            this.host = host;
            this.bcsid = bcsid;
        }

        void call() {
            if (!registered) {
                register();
            }
            if (registered) {
                scm.components()
                        .datanodeService
                        .sendHeartbeat(
                                Heartbeat.newBuilder()
                                        .setActiveVersion(ClusterVersion.LATEST)
                                        .setDatanodeUuid(UUID)
                                        .setProcess(number)
                                        .build(),
                                new SimulatedScm.Recorder<>(this::obey, new AtomicReference<>()));
            }
        }

        private void obey(HeartbeatReply reply) {
            registered &= !reply.getRegisterAgain();
            commands.addAll(reply.getCommandsList());
        }

        private void register() {
            RegisterRequest request = RegisterRequest.newBuilder()
                    .setVersions(ClusterVersion.report(ClusterVersion.LATEST))
                    .setDatanode(
                            Datanode.newBuilder().setUuid(UUID).setHost(host).setDataPort(9859))
                    .setProcess(number)
                    .setUptimeMillis(scm.clock.millis() - startedMillis)
                    .addContainers(ContainerReport.newBuilder()
                            .setContainerId(1)
                            .setState(ContainerState.CONTAINER_OPEN)
                            .setBcsid(bcsid))
                    .build();
            try {
                SimulatedScm.<RegisterReply>call(
                        observer -> scm.components().datanodeService.register(request, observer));
                registered = true;
            } catch (OzoneException e) {
                refusal = e.code();
            }
        }
    }
}
