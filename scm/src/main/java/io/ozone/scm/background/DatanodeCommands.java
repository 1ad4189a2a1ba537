package io.ozone.scm.background;

import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.TransferPipelineCommand;

/** Builds commands for datanodes, and the keys by which the queues recognise a repeated command. */
final class DatanodeCommands {
    private DatanodeCommands() {}

    static DatanodeCommand createPipeline(Pipeline pipeline) {
        return DatanodeCommand.newBuilder().setCreatePipeline(pipeline).build();
    }

    static DatanodeCommand closePipeline(String id) {
        return DatanodeCommand.newBuilder().setClosePipeline(id).build();
    }

    /** @param pipelineId empty when the pipeline is removed; the datanode then quasi-closes its replica as it is */
    static DatanodeCommand closeContainer(long id, String pipelineId, boolean force) {
        return DatanodeCommand.newBuilder()
                .setCloseContainer(CloseContainerCommand.newBuilder()
                        .setContainerId(id)
                        .setPipelineId(pipelineId)
                        .setForce(force))
                .build();
    }

    static DatanodeCommand deleteIfEmpty(long id) {
        return DatanodeCommand.newBuilder()
                .setDeleteReplica(
                        DeleteReplicaCommand.newBuilder().setContainerId(id).setOnlyIfEmpty(true))
                .build();
    }

    static DatanodeCommand transferLeadership(String pipelineId, String uuid) {
        return DatanodeCommand.newBuilder()
                .setTransferLeadership(TransferPipelineCommand.newBuilder()
                        .setPipelineId(pipelineId)
                        .setDatanodeUuid(uuid))
                .build();
    }

    static String leaderKey(String pipelineId) {
        return "leader " + pipelineId;
    }

    static String createKey(String pipelineId) {
        return "create " + pipelineId;
    }

    static String closeKey(String pipelineId) {
        return "close " + pipelineId;
    }

    static String containerKey(long id, boolean force) {
        return (force ? "force " : "container ") + id;
    }

    static String deleteKey(long id) {
        return "delete " + id;
    }
}
