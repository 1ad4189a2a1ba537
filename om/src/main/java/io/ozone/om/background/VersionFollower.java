package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.state.OmTables;
import io.ozone.raft.RaftNode;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.SetVersionCommand;
import io.ozone.wire.scm.ClusterVersionReply;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Activates SCM's cluster version in this OM group, once the datanodes have it and all members support it. */
public final class VersionFollower {
    private static final Logger LOG = LoggerFactory.getLogger(VersionFollower.class);

    private final RaftNode<OmCommand, OmReply> node;
    private final Supplier<List<GroupStatus>> others;
    private final ScmCalls scm;
    private final boolean takesOver;
    private volatile boolean hasAsked;
    private volatile String awaited = "OM asks SCM";

    /**
     * @param others the statuses of the other OMs that answer
     * @param takesOver whether this OM may replace another group, which SCM refuses only after this one's first epoch
     */
    public VersionFollower(
            RaftNode<OmCommand, OmReply> node, Supplier<List<GroupStatus>> others, ScmCalls scm, boolean takesOver) {
        this.takesOver = takesOver;
        this.node = node;
        this.others = others;
        this.scm = scm;
    }

    /** A new group takes its first command at SCM's version. */
    public Optional<OzoneException> obstacle() {
        try {
            if (!hasAsked && node.version() < ClusterVersion.LATEST && (takesOver || isUnused())) {
                return Optional.of(ErrorCode.NOT_READY.failure("OM asks SCM for the cluster version"));
            }
            return node.version() < ClusterVersion.OLDEST
                    ? Optional.of(ClusterVersion.tooOld(awaited))
                    : Optional.empty();
        } catch (OzoneException e) {
            return Optional.of(e); // the store is closed
        }
    }

    public void run() throws InterruptedException {
        if (node.version() == ClusterVersion.LATEST || !node.isLeader()) {
            return;
        }
        try {
            ClusterVersionReply reply = scm.clusterVersion();
            // An empty namespace has nothing to roll back, and a take-over must fence the former OMs. Neither waits for
            // an absent member or datanode.
            boolean atOnce = takesOver || isUnused();
            int version = Math.min(ClusterVersion.LATEST, atOnce ? reply.getOfScm() : reply.getOfDatanodes());
            Optional<String> obstacle = version > node.version()
                    ? findMemberWithout(version, atOnce)
                    : Optional.of("OM waits for SCM, and the logs of the datanodes say why");
            obstacle.ifPresent(reason -> awaited = reason);
            if (obstacle.isEmpty()) {
                new Proposals(node)
                        .propose(OmCommand.newBuilder()
                                .setSetVersion(SetVersionCommand.newBuilder().setVersion(version))
                                .build());
                LOG.info("Cluster version {} is active", version);
            }
            hasAsked = true;
        } catch (OzoneException e) {
            if (e.code().retry() == ErrorCode.Retry.NEVER) {
                throw e;
            }
            awaited = "OM asks SCM (" + e.getMessage() + ")";
        }
    }

    private Optional<String> findMemberWithout(int version, boolean atOnce) {
        List<GroupStatus> statuses = others.get();
        return atOnce && statuses.stream().allMatch(status -> ClusterVersion.supports(status.getVersions(), version))
                ? Optional.empty()
                : node.findMemberWithout(version, statuses).map(reason -> "OM " + reason);
    }

    private boolean isUnused() {
        return Stream.of(OmTables.VOLUMES, OmTables.S3_SECRETS, OmTables.GROUPS).allMatch(table -> {
            try (Cursor<String, ?> rows = node.store().reader().scan(table, null, null)) {
                return !rows.next();
            }
        });
    }
}
