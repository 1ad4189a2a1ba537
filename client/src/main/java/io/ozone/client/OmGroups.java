package io.ozone.client;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.om.BucketPlace;
import io.ozone.wire.om.GroupList;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.JoinRootCommand;
import io.ozone.wire.om.ListGroupsQuery;
import io.ozone.wire.om.MoveBucketCommand;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.ServiceListQuery;
import io.ozone.wire.om.Services;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** For administrators: the OM groups of a cluster, and the moves of buckets between them. */
@NullMarked
public final class OmGroups {
    /** The name of the group that the cluster has begun with. */
    public static final String ROOT = "";

    private static final String ROOT_NAME = "root";

    private final OmCalls om;
    private final KnownPeers rootAddresses;

    OmGroups(OmCalls om, KnownPeers rootAddresses) {
        this.om = om;
        this.rootAddresses = rootAddresses;
    }

    /** Operators call the root "root", which no other group may be named. */
    public static String fromName(String name) {
        return name.equals(ROOT_NAME) ? ROOT : name;
    }

    /** The reverse of {@link #fromName}. */
    public static String toName(String group) {
        return group.equals(ROOT) ? ROOT_NAME : group;
    }

    /**
     * Makes an OM service of this cluster that has never been used a group. Repeat it after a failure, or to give the
     * group other addresses.
     *
     * @param addresses host:port of each of its OMs
     */
    public void add(String name, List<String> addresses) {
        om.requireVersion("OM groups", ClusterVersion.OM_GROUPS);
        OmQuery.Builder services = OmQuery.newBuilder().setServiceList(ServiceListQuery.getDefaultInstance());
        OmAnswer root = om.queryLeader(services);
        Services joining = om.queryAt(addresses, services).getServices();
        String clusterId = joining.getClusterId();
        if (!clusterId.equals(root.getServices().getClusterId())) {
            throw ErrorCode.WRONG_CLUSTER.failure(
                    "The OMs at %s belong to cluster %s. Initialise them with this cluster's SCMs",
                    String.join(",", addresses), clusterId);
        }
        if (joining.getHistory() == root.getServices().getHistory()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The OMs at %s are the root group. Name the addresses of a new OM service",
                    String.join(",", addresses));
        }
        GroupState known = root.getGroups();
        long family = known.getFamily() != 0 ? known.getFamily() : new SecureRandom().nextLong() | 1;
        om.submitAt(
                addresses,
                OmCommand.newBuilder()
                        .setJoinRoot(JoinRootCommand.newBuilder()
                                .setName(name)
                                .setFamily(family)
                                .addAllRootAddresses(rootAddresses.addresses())
                                .setIsKnown(known.getOthersList().stream()
                                        .anyMatch(group -> group.getName().equals(name)))));
        OmCommand.Builder add = OmCommand.newBuilder();
        add.getAddGroupBuilder()
                .setFamily(family)
                .getGroupBuilder()
                .setName(name)
                .addAllAddresses(addresses);
        om.submit(add);
    }

    /** All but the root. */
    public List<OmGroup> list() {
        return om.queryLeader(OmQuery.newBuilder().setServiceList(ServiceListQuery.getDefaultInstance()))
                .getGroups()
                .getOthersList();
    }

    /** All groups with their loads, and the moves that run. */
    public GroupList describe() {
        om.requireVersion("OM groups", ClusterVersion.OM_GROUPS);
        return om.queryLeader(OmQuery.newBuilder().setListGroups(ListGroupsQuery.getDefaultInstance()))
                .getGroupList();
    }

    /**
     * Begins a move, which OM then finishes by itself. {@link #find} shows how far it is.
     *
     * @param force also if clients of a release before 0.4 use the bucket, which can't follow it
     */
    public void move(String volume, String bucket, String group, boolean force) {
        om.requireVersion("OM groups", ClusterVersion.OM_GROUPS);
        om.submit(OmCommand.newBuilder()
                .setMoveBucket(moving(volume, bucket).setGroup(group).setForce(force)));
    }

    /** Fails if the target has the bucket already. */
    public void cancelMove(String volume, String bucket) {
        om.submit(OmCommand.newBuilder().setMoveBucket(moving(volume, bucket)));
    }

    private static MoveBucketCommand.Builder moving(String volume, String bucket) {
        return MoveBucketCommand.newBuilder().setName("/" + volume + "/" + bucket);
    }

    /** Follows links. */
    public BucketPlace find(String volume, String bucket) {
        return om.findBucket("/" + volume + "/" + bucket);
    }
}
