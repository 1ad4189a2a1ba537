package io.ozone.raft;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.raft.ratis.MembershipFiles;
import io.ozone.raft.storage.MemberMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ratis' file with the group's membership, which is its only record once the log is purged. */
final class StoredMembership {
    private static final Logger LOG = LoggerFactory.getLogger(StoredMembership.class);

    private final RaftOptions options;
    private final Path file;
    private final Path setAside;

    StoredMembership(RaftOptions options) {
        this.options = options;
        this.file = options.logDirectory().resolve("current").resolve(MembershipFiles.CURRENT);
        this.setAside = file.resolveSibling(MembershipFiles.SET_ASIDE);
    }

    /** Settings that list one peer remove no member, and only a peer that is really alone may ignore leases. */
    RaftOptions withStoredSize() {
        if (!options.isSinglePeer()) {
            return options;
        }
        RaftConfigurationProto group = readOrEmpty();
        int size = isDamaged() ? 2 : Math.max(group.getPeersCount(), group.getOldPeersCount());
        return size > 1 ? options.withGroupSize(size) : options;
    }

    /**
     * The members that Ratis uses while it knows no entry with a membership: when the file is damaged, or names an
     * entry that the log has not reached. The first members may be this peer alone, which would then elect itself.
     *
     * @return empty if the members are in doubt; the peer then neither votes nor leads
     */
    List<RaftPeer> fallback(boolean hasEntries) {
        RaftConfigurationProto group = readOrEmpty();
        if (group.getPeersCount() == 0) {
            return isLost(hasEntries)
                    ? List.of()
                    : options.firstMembers().stream().map(Membership::toRatis).toList();
        }
        List<RaftPeer> members = ProtoUtils.toRaftPeers(group.getPeersList());
        // One list can't stand for the two majorities of an unfinished change.
        return members.stream().anyMatch(this::isSelf) && group.getOldPeersCount() == 0 ? members : List.of();
    }

    /** @param known the members that Ratis has found in the file, the log or the fallback */
    void requireKnown(List<Peer> known, boolean hasEntries) {
        if (known.isEmpty() && isLost(hasEntries)) {
            throw ErrorCode.CORRUPT.failure(
                    "Peer %s does not know its group's members: %s is empty, damaged or missing, as after a full disk."
                            + " Copy that file from the leader, or from the member that led last. %s, and delete %s",
                    options.self().id(),
                    file,
                    firstMembersAreTooFew()
                            ? "If the group never had another, list only this peer in the settings"
                            : "If no member has it, list exactly the group's members in the settings",
                    setAside);
        }
    }

    /** A founder that has lost its directories gets the log from its beginning, where it was the only member. */
    void requireMayLead(RaftConfiguration group) {
        // Ratis needs no votes until the entry that completes the change to two members.
        Collection<RaftPeer> electors =
                group.getPreviousPeers().isEmpty() ? group.getCurrentPeers() : group.getPreviousPeers();
        if (electors.stream().allMatch(this::isSelf)
                && options.groupSize() > 1
                && options.firstMembers().isEmpty()
                && !MemberMark.in(options.raftDirectory()).exists()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Peer %s has not been added to its group yet, and its log ends at a time when it was the only"
                            + " member. Move %s and %s aside, and start it when the others have a leader",
                    options.self().id(), options.raftDirectory(), options.storeDirectory());
        }
    }

    /** Whether a peer that has run as a member finds its group neither in the file nor in its first members. */
    private boolean isLost(boolean hasEntries) {
        if (options.firstMembers().isEmpty()) {
            return false;
        }
        return Files.notExists(latest()) ? hasEntries && firstMembersAreTooFew() : isDamaged();
    }

    /** The lost membership may be newer than the settings, so they tell neither the members nor their number. */
    private boolean isDamaged() {
        return !Files.notExists(latest()) && readOrEmpty().getPeersCount() == 0;
    }

    private boolean firstMembersAreTooFew() {
        return options.firstMembers().size() < options.groupSize();
    }

    void write(LogEntryProto membership) throws IOException {
        RaftLogFiles.replace(file, membership.toByteArray());
        if (Files.exists(setAside)) {
            Files.delete(setAside);
        }
    }

    /** A file that was set aside still shows that this peer was a member. */
    private Path latest() {
        return Files.notExists(file) && Files.exists(setAside) ? setAside : file;
    }

    private boolean isSelf(RaftPeer peer) {
        return peer.getId().toString().equals(options.self().id());
    }

    private RaftConfigurationProto readOrEmpty() {
        try {
            return LogEntryProto.parseFrom(Files.readAllBytes(latest())).getConfigurationEntry();
        } catch (IOException e) {
            LOG.debug("{} can't be read", file, e);
            return RaftConfigurationProto.getDefaultInstance();
        }
    }
}
