package io.ozone.common.erasure;

import io.ozone.wire.Replication;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A replication that is proposed to operators, with what it costs and survives. */
@NullMarked
public record Offer(Replication replication) {
    /** Returns the replications that so many datanodes can write: first replicas, then the codes by their width. */
    public static List<Offer> forDatanodes(int datanodes) {
        return Stream.of("3", "1", "rs-2-1", "rs-2-2", "rs-3-1", "rs-3-2", "rs-4-2", "rs-6-3", "rs-10-4")
                .map(Schemes::parse)
                .filter(replication -> replication.getFactor() <= datanodes)
                .map(Offer::new)
                .collect(Collectors.toList());
    }

    /** The bytes on the disks for each byte of a large key, to two decimal places. */
    public BigDecimal cost() {
        return BigDecimal.valueOf(replication.getFactor())
                .divide(BigDecimal.valueOf(dataShards()), 2, RoundingMode.HALF_UP)
                .stripTrailingZeros();
    }

    /** How many datanodes can be lost without a loss of data. */
    public int survivedFailures() {
        return replication.getFactor() - dataShards();
    }

    /** Whether it can be spread so that one of three zones can be lost. */
    public boolean survivesZone() {
        return Schemes.isStriped(replication) ? Zones.canSurvive(replication.getCode()) : replication.getFactor() > 1;
    }

    private int dataShards() {
        return Schemes.isStriped(replication) ? replication.getCode().getData() : 1;
    }

    /** As an operator types it: 3, rs-2-1, rs-6-3-512k. */
    public String name() {
        return Schemes.name(replication).replaceAll("^.*/|-1024k$", "");
    }

    /** For example "1.5 TB for each TB, survives 1 lost datanode". */
    public String summary() {
        int failures = survivedFailures();
        return cost().toPlainString() + " TB for each TB, survives " + (failures == 0 ? "no" : failures)
                + (failures > 1 ? " lost datanodes" : " lost datanode");
    }
}
