package io.ozone.cli.admin;

import static io.ozone.cli.Word.absent;
import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.group.GroupCommands;

/** The commands of {@code ozone admin}. */
public final class AdminCommands {
    private AdminCommands() {}

    public static Group group() {
        return new Group("State of the cluster.")
                .add(word("safemode", "Status, exit, wait", AdminCommands::safeMode))
                .add(word("pipeline", "The Raft groups of datanodes that take writes", AdminCommands::pipeline))
                .add(word("datanode", "Datanodes, their health and disks", AdminCommands::datanode))
                .add(word("container", "Containers and their replicas", AdminCommands::container))
                .add(word("scm", "The group of the Storage Container Managers", AdminCommands::scm))
                .add(word("om", "The group of the Ozone Managers", AdminCommands::om))
                .add(word("replicationmanager", "Repair of containers: status, stop, start", AdminCommands::repair))
                .add(word("printTopology", "The datanodes of each rack", PrintTopology::new))
                .add(word("cert", "The certificates of a secure cluster", AdminCommands::certificates))
                .add(word("namespace", "Where the space is, from Recon", AdminCommands::namespace))
                .add(word("containerbalancer", "Even usage of datanodes: start, status, stop", AdminCommands::balancer))
                .add(absent("reconfig"))
                .example("ozone admin safemode wait --timeout 60s")
                .example("ozone admin datanode list --json");
    }

    private static Group certificates() {
        return new Group("The certificates of a secure cluster.")
                .add(word("list ls", "All certificates, with the days that are left", CertificateCommand.All::new))
                .add(word("info", "One certificate", CertificateCommand.Info::new))
                .add(word("revoke", "Keep the holders of certificates out", CertificateCommand.Revoke::new))
                .add(word("clean", "Forget expired certificates now", CertificateCommand.Clean::new))
                .example("ozone admin cert list --role datanode");
    }

    private static Group namespace() {
        return new Group("Where the space is. Recon answers, at once for a path of any size.")
                .add(word("summary", "Numbers of directories and keys", NamespaceCommand.Summary::new))
                .add(word("du", "The largest entries of a path", NamespaceCommand.DiskUsage::new))
                .add(word("quota", "Space quota and its use", NamespaceCommand.Quota::new))
                .add(word("dist", "Numbers of keys by size", NamespaceCommand.Distribution::new))
                .example("ozone admin namespace du /vol1/bucket1");
    }

    private static Group safeMode() {
        return new Group("In safe mode SCM allocates no blocks.")
                .add(word(
                        "status",
                        "Whether SCM is in safe mode, and which rules keep it there",
                        SafeModeStatusCommand::new))
                .add(word("wait", "Wait until SCM has left safe mode", SafeModeWait::new))
                .add(word("exit", "Make SCM leave safe mode now", SafeModeExit::new))
                .add(absent("enter"));
    }

    private static Group pipeline() {
        return new Group("The Raft groups of datanodes that take writes.")
                .add(word("list ls", "All pipelines", ListPipelines::new))
                .add(word("create", "One more pipeline", CreatePipeline::new))
                .add(word("close", "End pipelines; SCM creates new ones", ChangePipelines.Close::new))
                .add(word("deactivate", "No new blocks for pipelines", ChangePipelines.Deactivate::new))
                .add(word("activate", "New blocks again", ChangePipelines.Activate::new));
    }

    private static Group datanode() {
        return new Group("Datanodes.")
                .add(word("list ls", "All datanodes with health and space", ListDatanodes::new))
                .add(word("decommission", "Take datanodes out of service for good", DatanodeService.Decommission::new))
                .add(word("maintenance", "Prepare datanodes for a short absence", DatanodeService.Maintenance::new))
                .add(word("recommission", "Return datanodes to service", DatanodeService.Recommission::new))
                .add(word("status", "What holds up datanodes that leave service", AdminCommands::departures))
                .add(word("usageinfo", "How full the datanodes' disks are", DatanodeUsage::new))
                .add(absent("diskbalancer"));
    }

    private static Group departures() {
        return new Group("Datanodes that leave service.")
                .add(word("decommission maintenance", "Progress, and what is missing", DepartureStatus::new));
    }

    private static Group repair() {
        return new Group("SCM has missing copies of containers made and surplus ones deleted.")
                .add(word("status", "What it is doing", ReplicationManager.Status::new))
                .add(word("stop", "Begin no more repairs", ReplicationManager.Stop::new))
                .add(word("start", "Repair again", ReplicationManager.Start::new));
    }

    private static Group balancer() {
        return new Group("SCM moves closed containers from full datanodes to empty ones.")
                .add(word("start", "Begin a run", ContainerBalancer.Start::new))
                .add(word("status", "The current or last run", ContainerBalancer.Status::new))
                .add(word("stop", "End it, and cancel its moves", ContainerBalancer.Stop::new));
    }

    private static Group container() {
        return new Group("Containers: the units of replication.")
                .add(word("list ls", "Containers with their state and replicas", ListContainers::new))
                .add(word("info", "One container", ContainerInfoCommand::new))
                .add(word("close", "Close an open container", CloseContainer::new))
                .add(word("report", "Which containers are not healthy, and why", ContainerReportCommand::new))
                .add(word("reconcile", "Compare replicas, and mend them from each other", ReconcileContainers::new))
                .add(absent("create delete upgrade"));
    }

    private static Group scm() {
        return new Group("The group of the Storage Container Managers.")
                .add(word("info", "Cluster id, leader, safe mode", ScmInfoCommand::new))
                .add(GroupCommands.scm())
                .add(word(
                        "deletedBlocksTxn", "Deleted blocks that datanodes have yet to free", AdminCommands::deletions))
                .add(absent("rotate finalizeupgrade finalizationstatus"))
                .example("ozone admin scm roles");
    }

    private static Group deletions() {
        return new Group("Deleted blocks that datanodes have yet to free.")
                .add(word("summary", "How many there are in each stage, and what they wait for", DeletionSummary::new));
    }

    private static Group lease() {
        return new Group("Files that are being written.")
                .add(word("recover", "Take a file from its writer", RecoverLease::new))
                .example("ozone admin om lease recover --path /vol1/bucket1/wal/log1");
    }

    private static Group om() {
        return new Group("The group of the Ozone Managers.")
                .add(GroupCommands.om())
                .add(word("readonly", "Switch all writes of clients off and on", ReadOnlyCommand::new))
                .add(word(
                        "list-open-files lof list-open-keys lok",
                        "Keys and files that are being written",
                        ListOpenFiles::new))
                .add(word("lease", "Files that are being written", AdminCommands::lease))
                .add(absent("snapshot fetch-key updateranger"
                        + " finalizeupgrade finalizationstatus prepare cancelprepare"))
                .example("ozone admin om roles -id cluster1");
    }
}
