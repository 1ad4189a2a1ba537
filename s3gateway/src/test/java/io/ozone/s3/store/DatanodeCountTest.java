package io.ozone.s3.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.OperationalState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatanodeCountTest {
    private final List<DatanodeInfo> known = new ArrayList<>();
    private final DatanodeCount count = new DatanodeCount(this::askScm, Clock.SYSTEM);

    private List<DatanodeInfo> askScm() {
        if (known.isEmpty()) {
            throw ErrorCode.NOT_READY.failure("No SCM leads");
        }
        return known;
    }

    private void add(String host, OperationalState state) {
        known.add(DatanodeInfo.newBuilder()
                .setDatanode(Datanode.newBuilder().setHost(host))
                .setOperationalState(state)
                .build());
    }

    @Test
    void replacedAndLeavingDatanodesDoNotCount() {
        add("a", OperationalState.IN_SERVICE);
        add("a", OperationalState.IN_SERVICE);
        add("b", OperationalState.IN_MAINTENANCE);
        add("c", OperationalState.DECOMMISSIONING);
        add("d", OperationalState.DECOMMISSIONED);

        assertThat(count.require()).isEqualTo(2);
    }

    @Test
    void theCountIsNeverGuessed() {
        assertThatThrownBy(count::require).hasMessageContaining("ozone.s3.standard-ia.code");

        add("a", OperationalState.IN_SERVICE);
        assertThat(count.find()).hasValue(1);
    }
}
