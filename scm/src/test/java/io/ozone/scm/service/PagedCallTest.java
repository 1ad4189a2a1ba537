package io.ozone.scm.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.HeartbeatReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PagedCallTest {
    private final List<Heartbeat> taken = new ArrayList<>();
    private final PagedCall<Heartbeat, HeartbeatReply> call =
            new PagedCall<>(Heartbeat.getDefaultInstance(), null, (whole, replies) -> taken.add(whole));

    @BeforeEach
    void sendPages() {
        call.onNext(Heartbeat.newBuilder().setFullContainerReport(true).build());
        for (int id = 1; id <= 3; id++) {
            call.onNext(Heartbeat.newBuilder()
                    .addContainers(ContainerReport.newBuilder().setContainerId(id))
                    .build());
        }
    }

    @Test
    void thePagesMakeOneReport() {
        call.onCompleted();
        assertThat(taken)
                .singleElement()
                .matches(whole -> whole.getFullContainerReport() && whole.getContainersCount() == 3);
    }

    @Test
    void aBrokenCallReportsNothing() {
        call.onError(new IOException("reset"));
        assertThat(taken).isEmpty();
    }
}
