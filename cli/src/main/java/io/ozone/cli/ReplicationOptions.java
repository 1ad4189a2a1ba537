package io.ozone.cli;

import io.ozone.common.erasure.Schemes;
import io.ozone.wire.Replication;
import picocli.CommandLine.Option;

/** Options that select the replication. */
public final class ReplicationOptions {
    @Option(
            names = {"-t", "--type", "--replication-type"},
            paramLabel = "TYPE",
            description = "RATIS for full copies, EC for erasure coding, or STAND_ALONE for one copy.")
    private String type;

    @Option(
            names = {"-r", "--replication", "--factor"},
            paramLabel = "SCHEME",
            description = "The number of copies (1 or ONE, 3 or THREE), or an erasure code: xor-2-1 or"
                    + " rs-DATA-PARITY, such as rs-2-1, rs-4-2 or rs-6-3. A code needs DATA + PARITY datanodes, and"
                    + " survives the loss of PARITY. A code can include the cell size, as in rs-6-3-1024k.")
    private String copies;

    /** Null when not given. */
    public Replication replication() {
        return of(type, copies);
    }

    /** See {@link Schemes#parse(String, String)}; null when both are. */
    public static Replication of(String type, String copies) {
        if (type == null) {
            return copies == null ? null : Schemes.parse(copies);
        }
        return Schemes.parse(type, copies);
    }

    /** As {@link #of}, but the type RATIS alone leaves the number of copies to the bucket. */
    public static Replication forLoad(String type, String copies) {
        return copies == null && "RATIS".equalsIgnoreCase(type) ? null : of(type, copies);
    }
}
