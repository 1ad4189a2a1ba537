package io.ozone.scm.background;

import io.ozone.scm.node.CommandQueues;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.TransferPipelineCommand;

/** Queues commands for datanodes, each with the key by which the queues recognise a repeated command. */
final class DatanodeCommands {
    private final CommandQueues queues;

    DatanodeCommands(CommandQueues queues) {
        this.queues = queues;
    }

    void createPipeline(String uuid, Pipeline pipeline) {
        offer(uuid, "create " + pipeline.getId(), DatanodeCommand.newBuilder().setCreatePipeline(pipeline));
    }

    void closePipeline(String uuid, String id) {
        offer(uuid, "close " + id, DatanodeCommand.newBuilder().setClosePipeline(id));
    }

    /** @param pipelineId empty when the pipeline is removed; the datanode then quasi-closes its replica as it is */
    void closeContainer(String uuid, long id, String pipelineId) {
        CloseContainerCommand.Builder close =
                CloseContainerCommand.newBuilder().setContainerId(id).setPipelineId(pipelineId);
        offer(uuid, "container " + id, DatanodeCommand.newBuilder().setCloseContainer(close));
    }

    void forceClose(String uuid, long id) {
        CloseContainerCommand.Builder close =
                CloseContainerCommand.newBuilder().setContainerId(id).setForce(true);
        offer(uuid, "force " + id, DatanodeCommand.newBuilder().setCloseContainer(close));
    }

    void deleteIfEmpty(String uuid, long id) {
        DeleteReplicaCommand.Builder delete =
                DeleteReplicaCommand.newBuilder().setContainerId(id).setOnlyIfEmpty(true);
        offer(uuid, "delete " + id, DatanodeCommand.newBuilder().setDeleteReplica(delete));
    }

    void transferLeadership(String leader, String pipelineId, String next) {
        TransferPipelineCommand.Builder transfer =
                TransferPipelineCommand.newBuilder().setPipelineId(pipelineId).setDatanodeUuid(next);
        offer(leader, "leader " + pipelineId, DatanodeCommand.newBuilder().setTransferLeadership(transfer));
    }

    private void offer(String uuid, String key, DatanodeCommand.Builder command) {
        queues.offer(uuid, key, command.build());
    }
}
