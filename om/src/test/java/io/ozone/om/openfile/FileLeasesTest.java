package io.ozone.om.openfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileLeasesTest {
    private long nanos;
    private long term = 1;
    private final FileLeases leases = new FileLeases(Duration.ofNanos(10), () -> nanos, () -> term);

    @Test
    void aLeaseLastsOnePeriodFromItsRenewalOrFromANewTerm() {
        leases.renew(List.of(1L, 2L));
        nanos = 8;
        leases.renew(List.of(1L));
        nanos = 11;
        assertThat(List.of(1L, 2L, 3L)).filteredOn(leases::isExpired).containsExactly(2L, 3L);
        term++;
        assertThat(leases.isExpired(2)).isFalse();
        nanos = 22;
        assertThat(leases.isExpired(1)).isTrue();
    }
}
