package io.ozone.scm.state;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Reader;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmReply;
import java.util.concurrent.CompletableFuture;

/** Takes commands and reads rows: the Raft group of the SCMs or, in the simulation, a store without one. */
public interface ScmLog {
    /**
     * Replicates and applies a command. The reply may have an application error. The future fails when the command may
     * not have been applied, and with NOT_LEADER when this SCM does not lead.
     */
    CompletableFuture<ScmReply> submit(ScmCommand command);

    /** The rows as of the last applied command. */
    Reader reader();

    /** The Raft term, which commands to datanodes carry. */
    long term();

    /** The active cluster version. */
    default int version() {
        return ClusterVersion.LATEST;
    }
}
