package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredSizeTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theStoredGroupDecidesWhetherAPeerIsAlone(int size, @TempDir Path root) {
        try (TestGroup group = TestGroup.started(root, size)) {
            Peer self = group.leader().self();
            RaftOptions alone = RaftOptions.of(
                            group.groupId,
                            self,
                            List.of(self),
                            group.raftDirectory(self.id()),
                            group.storeDirectory(self.id()))
                    .withGroupSize(1);
            assertThat(new StoredMembership(alone).withStoredSize().isSinglePeer())
                    .isEqualTo(size == 1);
        }
    }
}
