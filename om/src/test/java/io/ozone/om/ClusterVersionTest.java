package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.SetVersionCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterVersionTest {
    /** A leader of the earlier release passes the fields of a new gateway into the log, and ignores them itself. */
    @Test
    void applyIgnoresWhatTheEarlierReleaseIgnoresUntilTheVersionIsActive(@TempDir Path store) {
        try (OfflineReplica<OmCommand, OmReply> replica = OmRestore.open(store)) {
            replica.submit(1, Commands.of(Commands.volume("volume")));
            replica.submit(1, Commands.of(Commands.bucket("volume", "bucket")));
            OmCommand.Builder upload = Commands.of(
                    Commands.upload("volume", "bucket", "key").setIdRandomness(ByteString.copyFrom(new byte[16])))
                    .toBuilder();
            assertThat(replica.submit(1, upload.setBucketId(999).build()).getUploadId())
                    .isEqualTo(Rows.uploadId(replica.store().applied().index()));

            replica.submit(1, activation(3));
            replica.submit(1, activation(2));
            assertThat(replica.version()).isEqualTo(3);
            assertThat(replica.submit(1, upload.build()).getError()).isEqualTo("BUCKET_NOT_FOUND");
            assertThat(replica.submit(1, upload.clearBucketId().build()).getUploadId())
                    .isEqualTo(Rows.uploadId(replica.store().applied().index()) + "0".repeat(32));
            assertThatThrownBy(() -> replica.submit(1, activation(99)))
                    .hasMessageContaining("includes cluster version 99");
        }
    }

    private static OmCommand activation(int version) {
        return OmCommand.newBuilder()
                .setSetVersion(SetVersionCommand.newBuilder().setVersion(version))
                .build();
    }
}
