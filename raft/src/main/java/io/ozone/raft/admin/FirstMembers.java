package io.ozone.raft.admin;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftStart;
import io.ozone.raft.storage.MemberMark;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * The members with which a peer starts while its log does not record them.
 *
 * <p>A member votes. A peer that may have lost its log must not vote before the leader has added it, however often it
 * is killed until then. A founder of the group must start as a member, however often it is killed before its first
 * entry, or founders would wait for each other. Both hold because a founder writes its {@link MemberMark} before it
 * starts, and an added peer writes its own when it has become a member.
 */
public final class FirstMembers {
    private FirstMembers() {}

    /**
     * Returns the first members for {@code RaftOptions.of}.
     *
     * @param founders the first members of a new group
     * @param founds asked once for each directory: whether there is no group yet and this peer founds it
     * @return empty when the leader is to add this peer
     */
    public static List<Peer> of(Path raftDirectory, UUID group, List<Peer> founders, BooleanSupplier founds) {
        MemberMark mark = MemberMark.in(raftDirectory);
        if (mark.exists()) {
            return founders;
        }
        // A log without a mark: the peer was killed while it caught up, and must not found another group.
        if (RaftStart.hasLog(raftDirectory, group) || !founds.getAsBoolean()) {
            return List.of();
        }
        mark.create();
        return founders;
    }

    /**
     * The id with which a peer starts that {@link #of} has given no members. A restore gives a group a new id, so that
     * the former members can't overwrite it. A peer without a log takes that id over.
     */
    public static UUID groupToJoin(Path raftDirectory, UUID own, GroupCalls others) {
        UUID found = RaftStart.hasLog(raftDirectory, own)
                ? own
                : others.findGroupId().orElse(own);
        try {
            if (!found.equals(own)) {
                // Ratis would start a group for each directory.
                StoreFiles.delete(raftDirectory.resolve(own.toString()));
            }
            return found;
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be prepared: %s", raftDirectory, IoReason.of(e));
        }
    }
}
