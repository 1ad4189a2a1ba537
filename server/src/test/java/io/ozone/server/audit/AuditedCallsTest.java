package io.ozone.server.audit;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.ozone.common.batch.CallBatches;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.server.Metrics;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.Identity;
import io.ozone.wire.BatchedCall;
import io.ozone.wire.Caller;
import io.ozone.wire.om.CreateVolumeCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OzoneManagerGrpc;
import io.ozone.wire.om.OzoneManagerGrpc.OzoneManagerBlockingStub;
import io.ozone.wire.om.OzoneManagerGrpc.OzoneManagerImplBase;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.raft.Updates;
import io.ozone.wire.raft.UpdatesRequest;
import io.ozone.wire.security.AccessGrant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Calls over gRPC, and the lines that they leave in the file. */
class AuditedCallsTest {
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}";
    private static final Caller ANNA = Caller.newBuilder()
            .setUser("anna")
            .setSourceAddress("192.0.2.7")
            .setRequestId("17")
            .build();

    /** Refuses volumes without an owner. The owner "hive" signs in, and "job" does so with a token that Hive got. */
    private static final class Volumes extends OzoneManagerImplBase {
        @Override
        public void submit(OmCommand command, StreamObserver<OmReply> replies) {
            String owner = command.getCreateVolume().getOwner();
            if (owner.equals("hive") || owner.equals("job")) {
                AccessGrant.Builder grant = AccessGrant.newBuilder()
                        .setUser(owner.equals("job") ? "anna" : "hive")
                        .setRealUser(owner.equals("job") ? "hive" : "");
                Identity.OBSERVER.get().accept(new Identity(null, grant.build(), null));
            }
            if (command.hasCreateVolume()
                    && command.getCreateVolume().getOwner().isEmpty()) {
                Rpc.fail(replies, ErrorCode.INVALID_ARGUMENT.failure("No owner | of this\nvolume"));
            } else {
                Rpc.reply(replies, OmReply.getDefaultInstance());
            }
        }
    }

    /** Has one entry. */
    private static final class Feed extends LogFeedGrpc.LogFeedImplBase {
        @Override
        public void dBUpdates(UpdatesRequest request, StreamObserver<Updates> replies) {
            Updates.Builder reply = Updates.newBuilder();
            if (request.getAfterIndex() < 0) {
                reply.addEntriesBuilder();
            }
            Rpc.reply(replies, reply.build());
        }
    }

    @TempDir
    Path directory;

    private final Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.OM);
    private final Metrics metrics = new Metrics();
    private final Channels channels = new Channels();
    private Path path;
    private AuditFile file;
    private GrpcServer server;
    private OzoneManagerBlockingStub om;

    @BeforeEach
    void open() {
        path = directory.resolve("logs/audit.log");
        file = new AuditFile(
                "OMAudit",
                path,
                new RotatingFile(path, 1 << 20, 2, Duration.ofDays(1), Clock.SYSTEM),
                100_000,
                Clock.SYSTEM);
        file.setContext(logger.getLoggerContext());
        file.start();
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
        logger.addAppender(file);
        AuditLog log = new AuditLog(AuditLog.OM, List.of("DELETE_KEYS"), metrics);
        server = GrpcServer.open(
                "test",
                "127.0.0.1",
                0,
                Runnable::run,
                List.of(new Volumes(), new Feed()),
                List.of(metrics.calls(), new AuditedCalls(log, Set.of())));
        om = OzoneManagerGrpc.newBlockingStub(channels.to(server.address()));
    }

    @AfterEach
    void close() {
        logger.detachAndStopAllAppenders();
        logger.setLevel(Level.OFF);
        logger.setAdditive(true);
        channels.close();
        server.close();
        metrics.close();
    }

    private void createVolume(Caller caller, String name, String owner) {
        CreateVolumeCommand command =
                CreateVolumeCommand.newBuilder().setVolume(name).setOwner(owner).build();
        om.submit(OmCommand.newBuilder()
                .setCaller(caller)
                .setCreateVolume(command)
                .build());
    }

    private List<String> lines() throws IOException {
        file.stop();
        return Files.readAllLines(path);
    }

    @Test
    void eachCallIsOneLine() throws IOException {
        createVolume(ANNA, "v1", "bert");
        assertThatThrownBy(() -> createVolume(ANNA, "v2", "")).isInstanceOf(StatusRuntimeException.class);

        List<String> lines = lines();
        assertThat(lines).hasSize(2);
        assertThat(lines.get(0))
                .matches(TIME + " \\| INFO  \\| OMAudit \\| user=anna \\| ip=192\\.0\\.2\\.7 \\| op=CREATE_VOLUME"
                        + " \\{volume=v1, owner=bert, request=17} \\| ret=SUCCESS \\| ms=\\d+");
        assertThat(lines.get(1))
                .matches(TIME + " \\| ERROR \\| OMAudit \\| user=anna \\| ip=192\\.0\\.2\\.7 \\| op=CREATE_VOLUME"
                        + " \\{volume=v2, request=17} \\| ret=FAILURE INVALID_ARGUMENT: No owner \\\\x7C of"
                        + " this\\\\x0Avolume \\| ms=\\d+");
    }

    @Test
    void aMalformedCallInABatchIsWrittenWithItsReason() throws IOException {
        BatchedCall malformed = BatchedCall.newBuilder()
                .setRequest(ByteString.copyFrom(new byte[1]))
                .build();

        om.queryBatch(CallBatches.encode(List.of(malformed))).forEachRemaining(replies -> {});

        assertThat(lines()).singleElement().asString().contains("FAILURE INVALID_ARGUMENT", "is malformed");
    }

    @Test
    void aProxyCallNamesBothUsersAndNoAddressThatItClaims() throws IOException {
        createVolume(ANNA, "v1", "hive");
        createVolume(ANNA, "v2", "job");

        List<String> lines = lines();
        assertThat(lines.get(0)).contains("user=hive |", "acts_for=anna").doesNotContain("192.0.2.7");
        assertThat(lines.get(1)).contains("user=anna |", "real_user=hive").doesNotContain("acts_for");
    }

    @Test
    void noNameForgesLinesOrFields() throws IOException {
        String forged = "v\r\n2026-01-01 00:00:00.000 | INFO  | OMAudit | user=root\u2028, owner=root} | ret=SUCCESS";
        createVolume(Caller.newBuilder().setUser(forged).build(), forged, "anna");

        List<String> lines = lines();
        assertThat(lines).hasSize(1);
        String[] fields = lines.get(0).split(" \\| ");
        assertThat(fields).hasSize(8);
        assertThat(fields[5].split(", ")).hasSize(2);
    }

    @Test
    void operationsAreLeftOutUnlessTheLogIsDebugged() throws IOException {
        OmCommand delete = OmCommand.newBuilder()
                .setDeleteKeys(DeleteKeysCommand.newBuilder().addKeys("k1").addKeys("k2"))
                .build();
        om.submit(delete);
        logger.setLevel(Level.DEBUG);
        om.submit(delete);

        assertThat(lines()).singleElement(as(STRING)).contains(" | DEBUG | ", "DELETE_KEYS {keys=k1, keys=k2");
    }

    @Test
    void aPollForUpdatesIsWrittenWhenItGetsSome() throws IOException {
        LogFeedGrpc.LogFeedBlockingStub feed = LogFeedGrpc.newBlockingStub(channels.to(server.address()));

        for (int after : List.of(-1, 0, 0)) {
            var unused = feed.dBUpdates(
                    UpdatesRequest.newBuilder().setAfterIndex(after).build());
        }

        assertThat(lines()).singleElement(as(STRING)).contains("op=DBUPDATES {after_index=-1} | ret=SUCCESS");
    }

    @Test
    void aSecretIsNotWritten() throws IOException {
        om.submit(OmCommand.newBuilder()
                .setSetS3Secret(
                        SetS3SecretCommand.newBuilder().setAccessId("anna").setSecret("sesame"))
                .build());

        assertThat(lines()).singleElement(as(STRING)).contains("access_id=anna").doesNotContain("sesame");
    }

    @Test
    void aFullQueueLosesLinesButNoCalls() throws IOException {
        Files.writeString(directory.resolve("logs"), "No directory can be here");
        List<String> keys = Collections.nCopies(100, "a key of some length");
        OmCommand large = OmCommand.newBuilder()
                .setDeleteKeys(DeleteKeysCommand.newBuilder().addAllKeys(keys))
                .build();
        logger.setLevel(Level.DEBUG);
        int calls = 100;
        for (int i = 0; i < calls; i++) {
            om.submit(large);
        }
        long lost = file.lostLines();
        assertThat(lost).isBetween(1L, calls - 1L);
        assertThat(metrics.scrape()).contains("ozone_audit_lines_lost_total " + (double) lost);

        Files.delete(directory.resolve("logs"));

        List<String> missing = new ArrayList<>(lines());
        int written = missing.size();
        missing.removeIf(line -> !line.contains(" lines are missing here"));
        assertThat(written - missing.size()).isEqualTo((int) (calls - lost));
        // More than one line tells of it when the writer has prepared some while others were lost.
        assertThat(missing.stream()
                        .mapToLong(line -> Long.parseLong(line.split("[|] ")[3].split(" ")[0]))
                        .sum())
                .isEqualTo(lost);
    }
}
