package io.ozone.scm;

import io.ozone.scm.background.BlockDeletion;
import io.ozone.scm.background.ContainerCloser;
import io.ozone.scm.node.Changes;
import io.ozone.scm.repair.ContainerRepair;
import io.ozone.scm.service.DatanodeService;
import io.ozone.scm.service.LeaderGate;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.scm.Heartbeat;
import org.jspecify.annotations.NullMarked;

/**
 * Hands the changes in datanodes' reports to the parts that act on them, and wakes their tasks. A follower only stores
 * reports. When it begins to lead, all tasks run.
 */
@NullMarked
record ReportRouting(
        PeriodicTasks tasks, LeaderGate gate, ContainerCloser closer, ContainerRepair repair, BlockDeletion deletion)
        implements DatanodeService.Reports {
    @Override
    public void registered(String uuid, Changes changes) {
        if (!gate.isOpen()) {
            return;
        }
        closer.reported(changes.containers());
        repair.gone(changes.gone());
        repair.reported(changes.containers());
        deletion.checkAllSoon();
        ScmTasks.runSoon(tasks);
    }

    @Override
    public void heartbeat(Heartbeat heartbeat, Changes changes) {
        if (!gate.isOpen()) {
            return;
        }
        if (heartbeat.getDeletedTransactionsCount() > 0) {
            deletion.done(heartbeat.getDatanodeUuid(), heartbeat.getDeletedTransactionsList());
            tasks.trigger(ScmTasks.DELETION);
        }
        if (changes.pipelines()) {
            tasks.trigger(ScmTasks.PIPELINES);
        }
        if (heartbeat.getFailedCopiesCount() > 0 || !changes.gone().isEmpty()) {
            repair.copyFailed(heartbeat.getDatanodeUuid(), heartbeat.getFailedCopiesList());
            repair.gone(changes.gone());
            tasks.trigger(ScmTasks.REPAIR);
        }
        if (!changes.containers().isEmpty() || heartbeat.getCloseContainersCount() > 0) {
            closer.reported(changes.containers());
            closer.requestClose(heartbeat.getCloseContainersList());
            repair.reported(changes.containers());
            tasks.trigger(ScmTasks.CONTAINERS);
            tasks.trigger(ScmTasks.REPAIR);
        }
    }
}
