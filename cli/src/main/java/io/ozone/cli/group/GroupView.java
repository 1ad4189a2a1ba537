package io.ozone.cli.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.text.UnlistedMember;
import io.ozone.wire.raft.GroupPeer;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of a group, from concurrent queries to all peers. Where their replies differ, the leader with the highest
 * term counts.
 */
final class GroupView {
    /** @param status null when the call failed */
    private record Answer(Endpoint endpoint, GroupStatus status, OzoneException failure) {
        boolean claimsToLead() {
            return status != null
                    && !status.getLeaderId().isEmpty()
                    && status.getLeaderId().equals(status.getSelf().getId());
        }
    }

    private final String service;
    private final List<Answer> answers;
    private final Optional<Answer> leading;
    private final List<Member> members;

    private GroupView(String service, List<Answer> answers) {
        this.service = service;
        this.answers = answers;
        // An isolated leader may not know yet that another was elected, so the highest term counts.
        this.leading = answers.stream()
                .filter(Answer::claimsToLead)
                .max(Comparator.comparingLong(answer -> answer.status().getTerm()));
        this.members = members();
    }

    /** @param timeout of the call to each peer */
    static GroupView query(String service, Channels channels, List<Endpoint> endpoints, Duration timeout) {
        List<MemberReply<GroupStatus>> replies = MemberReply.askAll(
                channels,
                endpoints,
                channel -> RaftAdminGrpc.newFutureStub(channel)
                        .withDeadlineAfter(timeout)
                        .getGroup(GroupRequest.getDefaultInstance()));
        List<Answer> answers = new ArrayList<>();
        for (MemberReply<GroupStatus> reply : replies) {
            try {
                answers.add(new Answer(reply.endpoint(), reply.await(), null));
            } catch (OzoneException e) {
                answers.add(new Answer(reply.endpoint(), null, e));
            }
        }
        return new GroupView(service, answers);
    }

    /** The configured peers in the order of the settings, then the members that the settings do not list. */
    List<Member> all() {
        return members;
    }

    Optional<Member> leader() {
        return members.stream()
                .filter(member -> member.role() == Member.Role.LEADER)
                .findFirst();
    }

    /** The group's members according to the leader, or else to the peer that has applied most of the log. */
    private List<GroupPeer> peers() {
        return leading.map(Answer::status)
                .or(() -> answers.stream()
                        .map(Answer::status)
                        .filter(Objects::nonNull)
                        .max(Comparator.comparingLong(GroupStatus::getAppliedIndex)))
                .map(GroupStatus::getPeersList)
                .orElse(List.of());
    }

    /** The group's members according to the leader, each once. */
    List<Member> present() {
        return peers().stream()
                .map(peer -> members.stream()
                        .filter(member -> peer.getId().equals(member.id()))
                        .min(Comparator.comparing(member -> !member.answers()))
                        .orElseThrow())
                .toList();
    }

    /** @throws OzoneException NOT_READY when no member leads */
    Member requireLeader() {
        return leader().orElseThrow(() -> noLeader());
    }

    private OzoneException noLeader() {
        if (answers.stream().allMatch(answer -> answer.failure() != null)) {
            List<ErrorCode> codes = answers.stream()
                    .map(answer -> answer.failure().code())
                    .distinct()
                    .toList();
            ErrorCode code = codes.size() == 1 ? codes.get(0) : ErrorCode.UNREACHABLE;
            return code.failure(
                    "no %s answers: %s",
                    service,
                    answers.stream()
                            .map(answer -> answer.endpoint().address() + ": "
                                    + answer.failure().getMessage())
                            .collect(Collectors.joining("; ")));
        }
        Optional<String> named = answers.stream()
                .filter(answer -> answer.status() != null)
                .map(answer -> answer.status().getLeaderId())
                .filter(id -> !id.isEmpty())
                .findFirst();
        return ErrorCode.NOT_READY.failure(
                "no %s leads: %s; %s",
                service,
                members.stream()
                        .map(member -> member.label() + " " + member.role())
                        .collect(Collectors.joining(", ")),
                named.map(id -> "they know " + id + " as their leader")
                        .orElse("a leader needs a majority of the members"));
    }

    /**
     * The member with this id in the group or in the settings.
     *
     * @throws OzoneException INVALID_ARGUMENT when there is none, NOT_READY when there is no leader
     */
    Member require(String name) {
        requireLeader();
        return present().stream()
                .filter(member -> member.isNamed(name))
                .findFirst()
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                        "'%s' is not a member of the %s group; its members are %s",
                        name, service, present().stream().map(Member::label).collect(Collectors.joining(", "))));
    }

    /** Remarks about peers that did not answer, and about differences between the group and the settings. */
    List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        for (Answer answer : answers) {
            String peer = answer.endpoint().node() == null
                    ? answer.endpoint().address()
                    : answer.endpoint().node() + " at " + answer.endpoint().address();
            if (answer.failure() != null) {
                remarks.add(peer + " does not answer: " + answer.failure().getMessage());
            } else if (leading.isPresent() && !sameCluster(answer.status())) {
                remarks.add(
                        peer + " belongs to another cluster, " + answer.status().getClusterId());
            }
        }
        // A single address does not claim to be the list of members.
        if (answers.stream().allMatch(answer -> answer.endpoint().node() != null)) {
            for (Member member : members) {
                if (member.role() == Member.Role.UNLISTED) {
                    remarks.add(new UnlistedMember(service, member.id(), member.raftAddress()).warning());
                } else if (member.id() == null && leading.isPresent()) {
                    remarks.add(member.label() + " is in the settings, but not in the group");
                }
            }
        }
        return remarks;
    }

    private List<Member> members() {
        List<Member> found = new ArrayList<>();
        answers.forEach(answer -> found.add(answer.status() == null ? unreachable(answer.endpoint()) : member(answer)));
        for (GroupPeer peer : peers()) {
            if (found.stream().noneMatch(member -> peer.getId().equals(member.id()))) {
                found.add(
                        new Member(null, peer.getId(), null, peer.getRaftAddress(), Member.Role.UNLISTED, null, null));
            }
        }
        return List.copyOf(found);
    }

    private Member member(Answer answer) {
        GroupStatus status = answer.status();
        GroupPeer self = status.getSelf();
        GroupStatus authority = leading.map(Answer::status).orElse(status);
        boolean belongs = sameCluster(status)
                && authority.getPeersList().stream()
                        .anyMatch(peer -> peer.getId().equals(self.getId()));
        boolean leads = leading.isPresent() && leading.get() == answer;
        Member.Role role = !belongs ? Member.Role.NOT_A_MEMBER : leads ? Member.Role.LEADER : Member.Role.FOLLOWER;
        return new Member(
                answer.endpoint().node(),
                self.getId().isEmpty() ? null : self.getId(),
                answer.endpoint().address(),
                self.getRaftAddress().isEmpty() ? answer.endpoint().raftAddress() : self.getRaftAddress(),
                role,
                status.getTerm(),
                status.getAppliedIndex());
    }

    /** SCM's ids in the group differ from those in the settings, so the Raft address also identifies the member. */
    private Member unreachable(Endpoint endpoint) {
        Optional<GroupPeer> known = peers().stream()
                .filter(peer -> peer.getId().equals(endpoint.node()))
                .findFirst()
                .or(() -> peers().stream()
                        .filter(peer -> peer.getRaftAddress().equals(endpoint.raftAddress()) && !isAnother(peer))
                        .findFirst());
        return new Member(
                endpoint.node(),
                known.map(GroupPeer::getId).orElse(null),
                endpoint.address(),
                known.map(GroupPeer::getRaftAddress).orElse(endpoint.raftAddress()),
                Member.Role.UNREACHABLE,
                null,
                null);
    }

    /** Whether another endpoint has this peer's id. */
    private boolean isAnother(GroupPeer peer) {
        return answers.stream()
                .anyMatch(answer -> peer.getId().equals(answer.endpoint().node())
                        || answer.status() != null
                                && peer.getId().equals(answer.status().getSelf().getId()));
    }

    private boolean sameCluster(GroupStatus status) {
        return leading.isEmpty() || leading.get().status().getClusterId().equals(status.getClusterId());
    }
}
