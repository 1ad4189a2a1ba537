package io.ozone.scm.service;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.scm.ClusterVersionReply;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Activates cluster versions. SCM goes first. Datanodes learn the version from its heartbeat replies, and OM groups ask
 * for it, so a finalization that SCM has committed completes by itself.
 */
public final class Finalization {
    private static final Logger LOG = LoggerFactory.getLogger(Finalization.class);

    private final BlockSpace space;
    private final Nodes nodes;
    private final int initialVersion;
    private volatile IntFunction<Optional<String>> memberWithout = version -> Optional.empty();

    /** @param initialVersion of a new cluster */
    public Finalization(BlockSpace space, Nodes nodes, int initialVersion) {
        this.space = space;
        this.nodes = nodes;
        this.initialVersion = initialVersion;
    }

    /** @param finder names an SCM that keeps the group from a version */
    public void checkMembersBy(IntFunction<Optional<String>> finder) {
        memberWithout = finder;
    }

    /** Called when this SCM begins to lead. A cluster that has never had a datanode has nothing to roll back. */
    public void beginNewCluster() {
        if (space.version() < initialVersion
                && space.datanodes().isEmpty()
                && space.pipelines().isEmpty()
                && space.containers().size() == 0) {
            try {
                activate(initialVersion);
            } catch (OzoneException e) {
                LOG.warn("The new cluster stays at version {}: {}", space.version(), e.getMessage());
            }
        }
    }

    /** @throws OzoneException INVALID_STATE when an SCM, or a datanode that is not dead, may lack the version */
    public void activate(int version) {
        if (space.version() >= version) {
            return;
        }
        Optional<String> obstacle = memberWithout
                .apply(version)
                .map(reason -> "SCM " + reason)
                .or(() -> live().filter(info -> !ClusterVersion.supports(info.getVersions(), version))
                        .findFirst()
                        .map(info -> "datanode %s has not registered with a release that supports it"
                                .formatted(nodes.name(info.getDatanode().getUuid()))));
        if (obstacle.isPresent()) {
            throw ErrorCode.INVALID_STATE.failure("Cluster version %d can't be activated: %s", version, obstacle.get());
        }
        space.setVersion(version);
        LOG.info("Cluster version {} is active", version);
    }

    ClusterVersionReply describe() {
        int own = space.version();
        return ClusterVersionReply.newBuilder()
                .setOfScm(own)
                .setOfDatanodes(live().mapToInt(
                                info -> ClusterVersion.of(info.getVersions()).getActive())
                        .reduce(own, Math::min))
                .build();
    }

    private Stream<DatanodeInfo> live() {
        return nodes.describe().stream().filter(info -> info.getHealth() != NodeHealth.DEAD);
    }
}
