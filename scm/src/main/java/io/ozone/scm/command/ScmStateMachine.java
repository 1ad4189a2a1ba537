package io.ozone.scm.command;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.raft.state.CommandRegistry;
import io.ozone.raft.state.ReplicatedState;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmCommand.CommandCase;
import io.ozone.wire.scm.ScmReply;

/** SCM's state machine: it dispatches every command to its {@code apply}. */
public final class ScmStateMachine implements ReplicatedState<ScmCommand, ScmReply> {
    static final ScmReply DONE = ScmReply.getDefaultInstance();

    private static final CommandRegistry<ScmCommand, CommandCase, ScmReply> COMMANDS =
            CommandRegistry.<ScmCommand, CommandCase, ScmReply>of(CommandCase.class, ScmCommand::getCommandCase)
                    .on(CommandCase.CREATE_PIPELINE, ScmCommand::getCreatePipeline, CreatePipeline::apply)
                    .on(CommandCase.SET_PIPELINE_STATE, ScmCommand::getSetPipelineState, SetPipelineState::apply)
                    .on(CommandCase.REMOVE_PIPELINE, ScmCommand::getRemovePipeline, RemovePipeline::apply)
                    .on(CommandCase.CREATE_CONTAINER, ScmCommand::getCreateContainer, CreateContainer::apply)
                    .on(
                            CommandCase.CONTAINER_TRANSITION,
                            ScmCommand::getContainerTransition,
                            ContainerTransition::apply)
                    .on(CommandCase.RESERVE_IDS, ScmCommand::getReserveIds, ReserveIds::apply)
                    .on(CommandCase.ADD_DELETED_BLOCKS, ScmCommand::getAddDeletedBlocks, AddDeletedBlocks::apply)
                    .on(
                            CommandCase.REMOVE_DELETED_BLOCKS,
                            ScmCommand::getRemoveDeletedBlocks,
                            RemoveDeletedBlocks::apply)
                    .on(CommandCase.PUT_NODE, ScmCommand::getPutNode, PutNode::apply)
                    .on(
                            CommandCase.SET_OPERATIONAL_STATE,
                            ScmCommand::getSetOperationalState,
                            SetOperationalState::apply)
                    .on(CommandCase.SUPPRESS_CONTAINERS, ScmCommand::getSuppressContainers, SuppressContainers::apply)
                    .on(CommandCase.PUT_BALANCER, ScmCommand::getPutBalancer, PutBalancer::apply)
                    .on(CommandCase.CHANGE_SECURITY, ScmCommand::getChangeSecurity, ChangeSecurity::apply)
                    .on(CommandCase.SET_VERSION, (tx, stamp, command) -> DONE)
                    .on(CommandCase.CONFIRM_RESTORE, (tx, stamp, command) -> {
                        tx.delete(ScmTables.META, ScmTables.RESTORED);
                        return DONE;
                    })
                    .build();

    @Override
    public ScmReply apply(Tx tx, Stamp stamp, ScmCommand command) {
        return COMMANDS.apply(tx, stamp, command);
    }

    @Override
    public boolean failed(ScmReply reply) {
        return !reply.getError().isEmpty();
    }

    @Override
    public int versionSetBy(ScmCommand command) {
        return command.getSetVersion().getVersion();
    }

    static ScmReply refuse(ErrorCode code, String format, Object... values) {
        return ScmReply.newBuilder()
                .setError(code.name())
                .setMessage(format.formatted(values))
                .build();
    }
}
