package io.ozone.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.cli.Shell;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.om.CreateEncryptionKeyCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class CreateKeyTest {
    private final Shell shell = new Shell();
    private final List<CreateEncryptionKeyCommand> received = new CopyOnWriteArrayList<>();
    private Server om;

    @BeforeEach
    void start() throws IOException {
        om = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new OzoneManagerGrpc.OzoneManagerImplBase() {
                    @Override
                    public void submit(OmCommand command, StreamObserver<OmReply> observer) {
                        received.add(command.getCreateEncryptionKey());
                        Rpc.reply(observer, OmReply.getDefaultInstance());
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        om.shutdownNow();
    }

    /** An SSE-KMS key that is called "sts" must not become the key of the session tokens. */
    @ParameterizedTest
    @CsvSource({
        "createkey, s3, false, Key of SSE-S3 is there.",
        "createkey --rotate, s3, true, Key of SSE-S3 has a new version.",
        "createkey sts, kms/sts, false, Key sts is there.",
        "createkey payroll --rotate, kms/payroll, true, Key payroll has a new version.",
        "createkey --sts --rotate, sts, true, Key of STS has a new version."
    })
    void eachKindOfKeyHasItsOwnNameInOm(String line, String name, boolean rotate, String answer) {
        assertThat(s3(line)).as(shell.err()).isZero();

        assertThat(received)
                .containsExactly(CreateEncryptionKeyCommand.newBuilder()
                        .setName(name)
                        .setRotate(rotate)
                        .build());
        assertThat(shell.out().lines()).containsExactly(answer);
    }

    @Test
    void theKeyOfTheSessionTokensTakesNoName() {
        assertThat(s3("createkey payroll --sts")).isEqualTo(2);

        assertThat(shell.err()).contains("omit 'payroll' or --sts");
        assertThat(received).isEmpty();
    }

    private int s3(String line) {
        return shell.run(("s3 " + line + " -D ozone.om.address=127.0.0.1:" + om.getPort()).split(" ", -1));
    }
}
