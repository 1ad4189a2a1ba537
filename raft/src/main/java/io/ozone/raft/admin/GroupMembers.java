package io.ozone.raft.admin;

import io.ozone.common.text.UnlistedMember;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes a group's members to operators. The members come from the Raft log. Changed settings remove no member,
 * because one host's wrong list must not shrink the group, so every difference is reported.
 */
public final class GroupMembers {
    private final String service;
    private final RaftNode<?, ?> node;
    private final IntSupplier listedCount;
    private final Predicate<Peer> isListed;

    /**
     * @param service "OM" or "SCM"
     * @param listedCount the number of peers in the settings
     * @param isListed whether the settings list another member
     */
    public GroupMembers(String service, RaftNode<?, ?> node, IntSupplier listedCount, Predicate<Peer> isListed) {
        this.service = service;
        this.node = node;
        this.listedCount = listedCount;
        this.isListed = isListed.or(member -> member.id().equals(node.self().id()));
    }

    /** Such as "OM group: a:9872, b:9872, c:9872". */
    public String summary() {
        String addresses = node.peers().stream().map(Peer::address).sorted().collect(Collectors.joining(", "));
        return service + " group: " + (addresses.isEmpty() ? "not known yet" : addresses);
    }

    /** Empty unless this peer is a member with a leader, because its list may be outdated otherwise. */
    public List<Peer> current() {
        return node.isMember() && node.leaderId().isPresent() ? List.copyOf(node.peers()) : List.of();
    }

    /** The number of peers in the settings that are not in the group. */
    public long countMissing() {
        return Math.max(
                0,
                listedCount.getAsInt() - node.peers().stream().filter(isListed).count());
    }

    public List<Peer> unlisted() {
        return node.peers().stream().filter(isListed.negate()).toList();
    }

    /** Why calls can't be sent to a leader. Only the settings have the addresses of a member's services. */
    public Optional<String> findLeaderObstacle() {
        if (node.leaderId().isEmpty()) {
            return Optional.of("the " + service + " group has no leader");
        }
        return node.leader()
                .filter(isListed.negate())
                .map(leader -> new UnlistedMember(service, leader.id(), leader.address()))
                .map(leader -> leader.problemAsLeader() + ". " + leader.nextStepAsLeader());
    }

    /** How the group differs from the settings. A peer that waits to be added does not know that yet. */
    public List<String> warnings() {
        if (!node.isMember()) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        unlisted()
                .forEach(member -> warnings.add(new UnlistedMember(service, member.id(), member.address()).warning()));
        int listed = listedCount.getAsInt();
        long joined = listed - countMissing();
        if (joined < listed) {
            warnings.add(
                    "Only %d of the %d %ss in the settings %s in the group. Start the others, or take them out of the settings"
                            .formatted(joined, listed, service, joined == 1 ? "is" : "are"));
        }
        return warnings;
    }

    /** The summary and the warnings. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(summary()));
        lines.addAll(warnings());
        return lines;
    }

    /** Only the leader hears from the other members, so only it can tell whether they follow. */
    public String roleOf(Peer member) {
        if (node.leaderId().filter(member.id()::equals).isPresent()) {
            return "leader";
        }
        if (!node.isLeader()) {
            return "member";
        }
        return node.membership().isSilent(member.id()) ? "does not answer" : "follower";
    }
}
