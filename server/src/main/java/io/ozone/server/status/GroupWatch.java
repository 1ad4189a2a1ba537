package io.ozone.server.status;

import com.google.common.collect.Maps;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.ServiceNodes;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.wire.raft.FurtherGroup;
import io.ozone.wire.raft.GroupPeer;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Asks each member of a Raft group how far it is. One thread refreshes; any may read. */
public final class GroupWatch {
    private static final int MOST_REMEMBERED = 10_000;

    private final String name;
    private final String role;
    private final Clock clock;
    private final Supplier<Map<String, String>> addresses;
    private List<Seen> seen = List.of();
    private volatile List<Member> members = List.of();
    /** The members in the Raft log, as last heard. */
    private volatile List<GroupPeer> voters = List.of();

    /** The host in the Raft address of each member that has answered, by its address for clients. */
    private final Map<String, String> hosts = new ConcurrentHashMap<>();

    private volatile Optional<OzoneException> refusal = Optional.empty();
    private volatile Map<FurtherGroup, GroupWatch> further = Map.of();
    private volatile String followedId = "";
    private volatile List<DaemonVersions> versions = List.of();

    /**
     * OUTSIDE = it answers, and waits to be added or was removed. UNLISTED = the group has it, but the settings don't,
     * so it can't be asked.
     */
    public enum State {
        LEADER,
        FOLLOWER,
        OUTSIDE,
        UNREACHABLE,
        UNLISTED
    }

    /**
     * @param entriesBehind the leader, by its last answer
     * @param millisBehind for how long it has lacked an entry that the leader had applied
     * @param failure why it is unreachable
     */
    public record Member(
            String id,
            String address,
            State state,
            Optional<Long> appliedIndex,
            Optional<Long> entriesBehind,
            long millisBehind,
            String failure) {
        /** Whether it is a member that answers. */
        public boolean answers() {
            return state == State.LEADER || state == State.FOLLOWER;
        }
    }

    private static final class Seen {
        final String id;
        final String address;
        /** An SCM's id in its group differs from its node id, and is known once the SCM has answered. */
        String raftId;

        Optional<Long> applied = Optional.empty();
        /** Entries that it lacks, with the time at which the leader was first seen to have them. */
        final NavigableMap<Long, Long> lacking = new TreeMap<>();

        Seen(String id, String address) {
            this.id = id;
            this.raftId = id;
            this.address = address;
        }
    }

    /** @param addresses of the members that the settings list, by node id */
    GroupWatch(String name, Supplier<Map<String, String>> addresses, Clock clock) {
        this(name, name, addresses, clock);
    }

    private GroupWatch(String name, String role, Supplier<Map<String, String>> addresses, Clock clock) {
        this.name = name;
        this.role = role;
        this.clock = clock;
        this.addresses = addresses;
    }

    public static GroupWatch ofOm(Settings settings, Clock clock) {
        return of(ServiceNodes.Kind.OM, settings, OmEndpoints::namedOrLocal, clock);
    }

    private GroupWatch watchOf(FurtherGroup group) {
        Map<String, String> listed = Maps.toMap(group.getEndpointsList(), address -> address);
        return further.getOrDefault(
                group, new GroupWatch("'" + group.getName() + "' " + role, role, () -> listed, clock));
    }

    /** The OM groups besides this root, as its members have last named them. The caller refreshes them. */
    public List<GroupWatch> further() {
        return List.copyOf(further.values());
    }

    public static GroupWatch ofScm(Settings settings, Clock clock) {
        return of(ServiceNodes.Kind.SCM, settings, ScmEndpoints.CLIENT::ofOrLocal, clock);
    }

    private static GroupWatch of(
            ServiceNodes.Kind kind, Settings settings, Function<Settings, List<String>> endpoints, Clock clock) {
        return new GroupWatch(
                kind.name(),
                settings.follow(latest -> {
                    List<String> listed = endpoints.apply(latest);
                    List<String> ids = ServiceNodes.of(kind, latest)
                            .map(group -> group.nodes().stream()
                                    .map(ServiceNodes.Node::id)
                                    .toList())
                            .orElse(listed);
                    return IntStream.range(0, ids.size()).boxed().collect(Collectors.toMap(ids::get, listed::get));
                }),
                clock);
    }

    /** "OM" or "SCM", after the name of an OM group besides the root. */
    public String name() {
        return name;
    }

    /** "OM" or "SCM". */
    String role() {
        return role;
    }

    /** Whether the peers of a cluster of nodes run it. */
    public boolean isOfPeers() {
        return name.equals(role);
    }

    /** Empty before the first refresh. */
    public List<Member> members() {
        return members;
    }

    /** The number of members that count for a majority, whatever the settings list. */
    public int size() {
        return voters.size();
    }

    public Optional<Member> leader() {
        return members.stream().filter(member -> member.state() == State.LEADER).findAny();
    }

    long answering() {
        return members.stream().filter(Member::answers).count();
    }

    /** A leader keeps its role for some seconds after it has lost its majority. */
    boolean lacksMajority() {
        return members.stream()
                        .filter(member -> member.answers() || member.state() == State.UNLISTED)
                        .count()
                <= size() / 2;
    }

    /** How many more machines may fail; negative when the group has no majority. */
    int spare(Predicate<Member> counts) {
        List<Long> onHosts = members.stream()
                .filter(counts)
                .collect(Collectors.groupingBy(this::hostOf, Collectors.counting()))
                .values()
                .stream()
                .sorted()
                .toList();
        // The machines with the fewest members are those that are left.
        long left = 0;
        int needed = 0;
        for (; left <= size() / 2; needed++) {
            if (needed == onHosts.size() || leader().isEmpty()) {
                return -1;
            }
            left += onHosts.get(needed);
        }
        return onHosts.size() - needed;
    }

    /** Whether the state of this group matters for a stop of the host. All hosts need the root and SCM. */
    public boolean concerns(Predicate<String> isHost) {
        return isOfPeers()
                || !votersOn(isHost).isEmpty()
                || members.stream().map(this::hostOf).anyMatch(isHost);
    }

    public List<GroupPeer> votersOn(String host) {
        return votersOn(host::equalsIgnoreCase);
    }

    public List<GroupPeer> votersOn(Predicate<String> isHost) {
        return voters.stream()
                .filter(peer -> isHost.test(hostOf(peer.getRaftAddress())))
                .toList();
    }

    /** The name that the group uses, which may differ from that in the caller's settings. */
    public String hostOf(Member member) {
        return hosts.getOrDefault(member.address(), hostOf(member.address()));
    }

    /** Present when members have refused the caller, and none has answered. */
    Optional<OzoneException> refusal() {
        return refusal;
    }

    /** The member that the others follow, if the settings lack it. */
    public Optional<Member> unlistedLeader() {
        return members.stream()
                .filter(member ->
                        member.state() == State.UNLISTED && member.id().equals(followedId))
                .findAny();
    }

    /** Of the members that answer and take part in the group. */
    List<DaemonVersions> versions() {
        return versions;
    }

    public void refresh(Channels channels) throws InterruptedException {
        refresh(channels, new HashMap<>());
    }

    /** @param silent see {@link Answers#of} */
    void refresh(Channels channels, Map<String, OzoneException> silent) throws InterruptedException {
        Map<String, String> listed = addresses.get();
        Answers<GroupStatus> answers = Answers.of(
                channels,
                listed,
                silent,
                (channel, time) -> RaftAdminGrpc.newFutureStub(channel)
                        .withDeadlineAfter(time)
                        .getGroup(GroupRequest.getDefaultInstance()));
        refusal = answers.failures().values().stream()
                .filter(failure -> failure.code() == ErrorCode.PERMISSION_DENIED
                        && answers.replies().isEmpty())
                .findAny();
        update(
                listed,
                answers.replies(),
                Maps.transformValues(answers.failures(), failure -> String.valueOf(failure.getMessage())));
    }

    /** All by node id. */
    void update(Map<String, String> listed, Map<String, GroupStatus> answers, Map<String, String> failures) {
        List<Seen> before = seen;
        seen = new TreeMap<>(listed)
                .entrySet().stream()
                        .map(member -> before.stream()
                                .filter(known -> known.id.equals(member.getKey()))
                                .findAny()
                                .orElseGet(() -> new Seen(member.getKey(), member.getValue())))
                        .toList();
        Optional<GroupStatus> leader = answers.values().stream()
                .filter(status -> status.getLeaderId().equals(status.getSelf().getId()))
                .max(Comparator.comparingLong(GroupStatus::getTerm));
        followedId = answers.values().stream()
                .max(Comparator.comparingLong(GroupStatus::getTerm))
                .map(GroupStatus::getLeaderId)
                .orElse("");
        versions = new TreeMap<>(answers)
                .entrySet().stream()
                        .filter(answer -> answer.getValue().getHasLog())
                        .map(answer -> DaemonVersions.of(
                                role, answer.getKey(), answer.getValue().getVersions()))
                        .toList();
        leader.or(() -> answers.values().stream().max(Comparator.comparingLong(GroupStatus::getAppliedIndex)))
                .ifPresent(status -> voters = status.getPeersList());
        answers.values().stream()
                .filter(status -> status.getFurtherGroupsCount() > 0)
                .max(Comparator.comparingLong(GroupStatus::getAppliedIndex))
                .ifPresent(status -> further = Maps.toMap(status.getFurtherGroupsList(), this::watchOf));
        List<Member> found = new ArrayList<>();
        for (Seen member : seen) {
            found.add(describe(member, answers.get(member.id), leader, failures.getOrDefault(member.id, "")));
        }
        for (GroupPeer peer : unlisted(answers.keySet())) {
            found.add(new Member(
                    peer.getId(),
                    peer.getRaftAddress(),
                    State.UNLISTED,
                    Optional.empty(),
                    Optional.empty(),
                    0,
                    "not in the settings"));
        }
        members = List.copyOf(found);
    }

    /** Each peer of the settings accounts for one voter: by its id, or by its host if the peer is silent. */
    private List<GroupPeer> unlisted(Set<String> answering) {
        List<GroupPeer> rest = new ArrayList<>(voters);
        List<String> silentHosts = new ArrayList<>();
        for (Seen member : seen) {
            if (!rest.removeIf(peer -> peer.getId().equals(member.raftId)) && !answering.contains(member.id)) {
                silentHosts.add(hostOf(member.address));
            }
        }
        rest.removeIf(peer -> silentHosts.remove(hostOf(peer.getRaftAddress())));
        return rest;
    }

    private static String hostOf(String address) {
        return Units.parseAddress(address, "", 0).getHostString();
    }

    /** Under load a follower is always some entries behind. It lags when it lacks what the leader had earlier. */
    private Member describe(Seen member, @Nullable GroupStatus answer, Optional<GroupStatus> leader, String failure) {
        long now = clock.millis();
        if (answer != null) {
            member.applied = Optional.of(answer.getAppliedIndex());
            member.raftId = answer.getSelf().getId();
            if (!answer.getSelf().getRaftAddress().isEmpty()) {
                hosts.put(member.address, hostOf(answer.getSelf().getRaftAddress()));
            }
        }
        if (member.lacking.size() < MOST_REMEMBERED) {
            leader.ifPresent(status -> member.lacking.putIfAbsent(status.getAppliedIndex(), now));
        }
        member.lacking.headMap(member.applied.orElse(-1L), true).clear();
        long lag =
                member.lacking.isEmpty() ? 0 : now - member.lacking.firstEntry().getValue();
        Optional<Long> behind =
                leader.flatMap(status -> member.applied.map(index -> Math.max(0, status.getAppliedIndex() - index)));
        return new Member(member.id, member.address, state(answer, leader), member.applied, behind, lag, failure);
    }

    private static State state(@Nullable GroupStatus answer, Optional<GroupStatus> leader) {
        if (answer == null) {
            return State.UNREACHABLE;
        }
        if (leader.equals(Optional.of(answer))) {
            return State.LEADER;
        }
        return leader.orElse(answer).getPeersList().stream()
                        .anyMatch(peer -> peer.getId().equals(answer.getSelf().getId()))
                ? State.FOLLOWER
                : State.OUTSIDE;
    }
}
