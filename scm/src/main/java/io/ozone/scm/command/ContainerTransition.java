package io.ozone.scm.command;

import static io.ozone.scm.command.ScmStateMachine.refuse;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ContainerTransitions;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerEvent;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.ContainerTransitionCommand;
import io.ozone.wire.scm.ScmReply;
import java.util.Optional;

/** Applies an event to a container's state. A container that takes no more writes belongs to no pipeline. */
final class ContainerTransition {
    private ContainerTransition() {}

    static ScmReply apply(Tx tx, Stamp stamp, ContainerTransitionCommand command) {
        Optional<ContainerRow> found = tx.get(ScmTables.CONTAINERS, command.getId());
        if (found.isEmpty()) {
            return refuse(ErrorCode.CONTAINER_NOT_FOUND, "There is no container %d", command.getId());
        }
        ContainerRow row = found.get();
        Optional<ContainerState> next = ContainerTransitions.next(row.getState(), command.getEvent());
        if (next.isEmpty()) {
            return refuse(
                    ErrorCode.INVALID_STATE,
                    "Container %d is %s, where %s has no meaning",
                    row.getId(),
                    row.getState(),
                    command.getEvent());
        }
        if (next.get() == row.getState()) {
            return ScmStateMachine.DONE;
        }
        ContainerRow.Builder changed = row.toBuilder()
                .setState(next.get())
                .setStateChangedMillis(stamp.timeMillis())
                .clearOrigins()
                .clearEndedPipelineId();
        if (next.get() == ContainerState.CONTAINER_QUASI_CLOSED) {
            tx.get(ScmTables.PIPELINES, row.getPipelineId())
                    .ifPresent(pipeline ->
                            pipeline.getMembersList().forEach(member -> changed.addOrigins(member.getUuid())));
            if (stamp.version() >= ClusterVersion.BACKUPS) {
                changed.setEndedPipelineId(row.getPipelineId());
            }
        }
        if (next.get() != ContainerState.CONTAINER_CLOSING) {
            changed.clearPipelineId();
        }
        // A restored container keeps what it closed with.
        if (next.get() == ContainerState.CONTAINER_CLOSED && command.getEvent() != ContainerEvent.RESTORE) {
            changed.setUsedBytes(command.getUsedBytes())
                    .setKeyCount(command.getKeyCount())
                    .setBcsid(command.getBcsid())
                    .setLogTerm(command.getLogTerm());
        }
        changed.setDeletedTransaction(Math.max(row.getDeletedTransaction(), command.getDeletedTransaction()));
        tx.put(ScmTables.CONTAINERS, row.getId(), changed.build());
        return ScmStateMachine.DONE;
    }
}
