package io.ozone.scm.command;

import static io.ozone.scm.command.ScmStateMachine.refuse;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.scm.state.Sequences;
import io.ozone.wire.ContainerState;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.CreateContainerCommand;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.scm.Sequence;
import java.util.List;
import java.util.Optional;

/** Creates an open container in an open pipeline, with an id that was reserved before, or adopts closed ones. */
final class CreateContainer {
    private CreateContainer() {}

    static ScmReply apply(Tx tx, Stamp stamp, CreateContainerCommand command) {

        long next = tx.get(ScmTables.SEQUENCES, Sequences.CONTAINER_ID)
                .map(Sequence::getNext)
                .orElse(1L);
        if (command.getAdoptedCount() > 0) {
            return adopt(tx, stamp, command.getAdoptedList(), next);
        }
        ContainerRow row = command.getContainer();
        if (row.getId() <= 0 || row.getId() >= next || tx.contains(ScmTables.CONTAINERS, row.getId())) {
            return refuse(ErrorCode.INVALID_STATE, "Container id %d is taken or was not reserved", row.getId());
        }
        Optional<PipelineRow> pipeline = tx.get(ScmTables.PIPELINES, row.getPipelineId());
        if (pipeline.isEmpty() || pipeline.get().getState() != PipelineState.PIPELINE_OPEN) {
            return refuse(ErrorCode.INVALID_STATE, "Pipeline %s is not open", row.getPipelineId());
        }
        ContainerRow created = row.toBuilder()
                .setState(ContainerState.CONTAINER_OPEN)
                .setReplication(pipeline.get().getReplication())
                .setCreatedMillis(stamp.timeMillis())
                .setStateChangedMillis(stamp.timeMillis())
                .build();
        tx.put(ScmTables.CONTAINERS, row.getId(), created);
        return ScmStateMachine.DONE;
    }

    private static ScmReply adopt(Tx tx, Stamp stamp, List<ContainerRow> rows, long next) {
        for (ContainerRow row : rows) {
            boolean taken = tx.get(ScmTables.CONTAINERS, row.getId())
                    .filter(known -> !known.getAdopted())
                    .isPresent();
            if (row.getId() <= 0 || row.getId() >= next || taken) {
                return refuse(ErrorCode.INVALID_STATE, "Container id %d is taken or was not reserved", row.getId());
            }
        }
        rows.forEach(row -> tx.put(
                ScmTables.CONTAINERS,
                row.getId(),
                row.toBuilder()
                        .setAdopted(true)
                        .setState(ContainerState.CONTAINER_CLOSED)
                        .setCreatedMillis(stamp.timeMillis())
                        .setStateChangedMillis(stamp.timeMillis())
                        .build()));
        return ScmStateMachine.DONE;
    }
}
