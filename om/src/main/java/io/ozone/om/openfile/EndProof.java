package io.ozone.om.openfile;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Block;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.FindEndReply;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Whether the answers of replicas prove a block's end. One closed replica does not: SCM also closes containers whose
 * replicas it has yet to merge.
 *
 * @param end the longest answer that counts
 */
@NullMarked
record EndProof(Block end, boolean holds, boolean isOnMajority) {
    /** @param answers by the UUIDs of their datanodes */
    static EndProof of(Block known, Pipeline replicas, Map<String, FindEndReply> answers) {
        List<FindEndReply> leaders =
                answers.values().stream().filter(FindEndReply::getLeads).toList();
        if (!leaders.isEmpty()) {
            return new EndProof(longest(known, leaders), true, true);
        }
        // An acknowledged write is in the logs of a majority, and a member applies its log before its replica ends.
        long logs = answers.entrySet().stream()
                .filter(answer ->
                        hasEnded(answer.getValue()) && !answer.getValue().getIncomplete())
                .map(answer -> answer.getValue().getOrigin().isEmpty()
                        ? answer.getKey()
                        : answer.getValue().getOrigin())
                .distinct()
                .count();
        // Repairs and the balancer can leave only copies of one member's replica.
        long closed = answers.values().stream()
                .filter(answer -> answer.getState() == ContainerState.CONTAINER_CLOSED)
                .count();
        int half = replicas.getReplication().getFactor() / 2;
        boolean holds = logs > half || (closed > half && answers.size() == replicas.getMembersCount());
        Block end = longest(known, answers.values());
        long holders = answers.values().stream()
                .filter(answer -> answer.getBlock().getLength() == end.getLength())
                .count();
        return new EndProof(end, holds, holders > half);
    }

    /** Waits for the merge of a segment that only one member has kept from an uncommitted entry. */
    Block durableEnd() {
        return new EndProof(end, holds && isOnMajority, isOnMajority).provenEnd();
    }

    /** @throws io.ozone.common.error.OzoneException BUSY without a proof */
    Block provenEnd() {
        if (!holds) {
            throw ErrorCode.BUSY.failure(
                    "The file is being written, and the datanodes of container %d can't prove its length now. Start"
                            + " them. If they are lost, run 'ozone admin om lease recover --force'",
                    end.getId().getContainerId());
        }
        return end;
    }

    private static boolean hasEnded(FindEndReply answer) {
        return answer.getState() == ContainerState.CONTAINER_CLOSED
                || answer.getState() == ContainerState.CONTAINER_QUASI_CLOSED;
    }

    private static Block longest(Block known, Collection<FindEndReply> answers) {
        return answers.stream()
                .map(FindEndReply::getBlock)
                .reduce(known, (one, other) -> other.getLength() > one.getLength() ? other : one);
    }
}
