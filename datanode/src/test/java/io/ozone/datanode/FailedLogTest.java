package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.Block;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import java.nio.file.Path;
import java.util.Map;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedLogTest {
    private static final String APPEND = "RaftServerImpl.appendTransaction";

    @Test
    void aChunkThatAFailedLogRefusesLeavesTheBudgetToOtherPipelines(@TempDir Path directory) {
        ByteString data = Datanodes.data(4 << 20, 1);
        try (Datanodes nodes =
                new Datanodes(directory, 1, Map.of("hdds.container.ratis.leader.pending.bytes.limit", "6MB"))) {
            Pipeline failed = nodes.pipeline();
            DatanodeServer server = nodes.server(0);
            CodeInjectionForTesting.put(APPEND, (local, remote, arguments) -> {
                if (server.uuid().equals(local.toString())) {
                    throw new IllegalStateException("the log is expected to be opened but it is closed");
                }
                return false;
            });
            Throwable refusal = catchThrowable(
                    () -> DatanodeDataGrpc.newBlockingStub(nodes.channels().to(server.address()))
                            .write(Datanodes.chunk(failed, 1, 1, 0, data, true)));
            CodeInjectionForTesting.remove(APPEND);

            Block block = nodes.write(nodes.pipeline(), 2, 2, data);
            assertThat(nodes.read(0, block, 0, data.size())).isEqualTo(data);
            assertThat(Rpc.fromStatus(refusal).code()).isEqualTo(ErrorCode.IO_ERROR);
        }
    }
}
