package io.ozone.om.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.kv.Reader;
import io.ozone.om.home.Homes;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.Addressee;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmGroupsGrpc;
import io.ozone.wire.om.OmGroupsGrpc.OmGroupsBlockingStub;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Calls to the leaders of the family's groups, this one included. Thread-safe. */
public final class OtherGroups {
    /** Outlasts an election. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String clusterId;
    private final Channels channels;
    private final Supplier<Reader> stored;
    private final Supplier<List<String>> ownAddresses;
    private final Map<String, LeaderCalls> leaders = new ConcurrentHashMap<>();

    /** @param ownAddresses at which this group's OMs serve clients */
    public OtherGroups(
            String clusterId, Channels channels, Supplier<Reader> stored, Supplier<List<String>> ownAddresses) {
        this.clusterId = clusterId;
        this.channels = channels;
        this.stored = stored;
        this.ownAddresses = ownAddresses;
    }

    public List<String> ownAddresses() {
        return ownAddresses.get();
    }

    <T> T call(String group, BiFunction<OmGroupsBlockingStub, Addressee, T> call) {
        Addressee to = addressee(Homes.stateOf(stored.get()), group);
        return leaders.computeIfAbsent(group, this::connect)
                .call((channel, time) ->
                        call.apply(OmGroupsGrpc.newBlockingStub(channel).withDeadlineAfter(time), to));
    }

    private Addressee addressee(GroupState state, String group) {
        return Addressee.newBuilder()
                .setClusterId(clusterId)
                .setFamily(state.getFamily())
                .setGroup(group)
                .build();
    }

    private LeaderCalls connect(String group) {
        KnownPeers peers = KnownPeers.following(() -> Homes.findGroup(Homes.stateOf(stored.get()), group)
                .<List<String>>map(OmGroup::getAddressesList)
                .orElseGet(ownAddresses));
        return new LeaderCalls(
                "OM of " + Homes.describe(group), channels, peers, RetryPolicy.growing(TIMEOUT, TIMEOUT), (_, _) -> {});
    }

    /** OMs that have lost their state, or stand at another group's address, must not answer for that group. */
    public void requireAddressee(Reader rows, Addressee to) {
        GroupState state = Homes.stateOf(rows);
        if (state.getFamily() == 0 || !to.equals(addressee(state, state.getName()))) {
            throw new Refusal(
                    ErrorCode.CONFIGURATION,
                    "The OMs at " + String.join(",", ownAddresses()) + " are not " + Homes.describe(to.getGroup())
                            + " of the caller's cluster");
        }
    }
}
