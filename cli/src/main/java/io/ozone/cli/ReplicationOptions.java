package io.ozone.cli;

import io.ozone.common.erasure.Schemes;
import io.ozone.wire.Replication;
import picocli.CommandLine.Option;

/** Options that select the replication. */
public final class ReplicationOptions {
    @Option(
            names = {"-t", "--type", "--replication-type"},
            paramLabel = "TYPE",
            description = "RATIS for copies, EC for an erasure code.")
    private String type;

    @Option(
            names = {"-r", "--replication", "--factor"},
            paramLabel = "SCHEME",
            description =
                    "1 or ONE, 3 or THREE; or rs-3-2, rs-6-3, rs-10-4 or xor-2-1, also with the size of a cell: rs-6-3-1024k.")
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
}
