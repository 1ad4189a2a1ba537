package io.ozone.scm.service;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Units;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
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

    private final LeaderGate gate;
    private final BlockSpace space;
    private final Nodes nodes;
    private final int initialVersion;
    private volatile IntFunction<Optional<String>> memberWithout = version -> Optional.empty();

    /** @param initialVersion of a new cluster */
    public Finalization(LeaderGate gate, BlockSpace space, Nodes nodes, int initialVersion) {
        this.gate = gate;
        this.space = space;
        this.nodes = nodes;
        this.initialVersion = Math.max(initialVersion, ClusterVersion.OLDEST);
    }

    /** @param finder names an SCM that keeps the group from a version */
    public void checkMembersBy(IntFunction<Optional<String>> finder) {
        memberWithout = finder;
    }

    /** Called when this SCM begins to lead. A cluster that has never had a datanode has nothing to roll back. */
    public void beginNewCluster() {
        if (space.datanodes().isEmpty()
                && space.pipelines().isEmpty()
                && space.containers().size() == 0) {
            try {
                activate(initialVersion);
            } catch (OzoneException e) {
                LOG.warn("The new cluster stays at version {}: {}", space.version(), e.getMessage());
            }
        }
    }

    /**
     * Called after each registration. The last datanode of a cluster that was stopped at a version below {@link
     * ClusterVersion#OLDEST} completes its upgrade.
     *
     * @throws OzoneException NOT_READY until then
     */
    void requireOldest() {
        if (version() < ClusterVersion.OLDEST) {
            Optional<String> obstacle =
                    gate.isOpen() ? tryToActivate(ClusterVersion.OLDEST) : Optional.of("this SCM waits for its leader");
            if (obstacle.isPresent()) {
                throw ClusterVersion.tooOld(obstacle.get());
            }
        }
    }

    /** @throws OzoneException INVALID_STATE when an SCM, or a datanode that is not dead, may lack the version */
    public void activate(int version) {
        Optional<String> obstacle = version() < version ? tryToActivate(version) : Optional.empty();
        if (obstacle.isPresent()) {
            throw ErrorCode.INVALID_STATE.failure("Cluster version %d can't be activated: %s", version, obstacle.get());
        }
    }

    /** For a process that runs all daemons of its cluster, so that no absent one can have another release. */
    public void activateUnchecked(int version) {
        gate.require(ScmEndpoints.CLIENT);
        if (version() < version) {
            space.setVersion(version);
        }
    }

    /** Returns the obstacle, if there is one. */
    private Optional<String> tryToActivate(int version) {
        Stream<Datanode> older = live().filter(info -> !ClusterVersion.supports(info.getVersions(), version))
                .map(DatanodeInfo::getDatanode);
        Optional<String> obstacle = Stream.concat(older, unrecordedMembers())
                .findFirst()
                .map(datanode -> "datanode %s has not registered with a release that supports it"
                        .formatted(Units.format(datanode.getHost(), datanode.getDataPort())))
                .or(() -> memberWithout.apply(version).map(reason -> "SCM " + reason));
        if (obstacle.isEmpty()) {
            space.setVersion(version);
            LOG.info("Cluster version {} is active", version);
        }
        return obstacle;
    }

    /** Release 0.1 recorded datanodes only in their pipelines. */
    private Stream<Datanode> unrecordedMembers() {
        return space.pipelines().stream()
                .filter(pipeline -> pipeline.getState() != PipelineState.PIPELINE_CLOSED)
                .flatMap(pipeline -> pipeline.getMembersList().stream())
                .filter(member ->
                        nodes.isAwaited(member.getUuid()) && !space.datanodes().containsKey(member.getUuid()));
    }

    int version() {
        return space.version();
    }

    ClusterVersionReply describe() {
        int own = space.version();
        // A datanode that has not registered takes no writes below the oldest version, so OM need not wait for it.
        int ofDatanodes = live().map(DatanodeInfo::getVersions)
                .mapToInt(range -> range.getHighest() == 0 ? ClusterVersion.OLDEST : range.getActive())
                .reduce(own, Math::min);
        return ClusterVersionReply.newBuilder()
                .setOfScm(own)
                .setOfDatanodes(ofDatanodes)
                .build();
    }

    private Stream<DatanodeInfo> live() {
        return nodes.describe().stream().filter(info -> info.getHealth() != NodeHealth.DEAD);
    }
}
