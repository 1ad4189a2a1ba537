package io.ozone.cli.admin;

import static io.ozone.cli.Word.absent;
import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.console.BugReportCommand;
import io.ozone.cli.console.ReloadCommand;
import io.ozone.cli.group.GroupCommands;
import io.ozone.cli.status.NodeCommands;
import io.ozone.cli.upgrade.RestoreCommand;
import io.ozone.cli.upgrade.UpgradeCommand;

/** The commands of {@code ozone admin}. */
public final class AdminCommands {
    private AdminCommands() {}

    public static Group group() {
        return new Group("Show and change the state of the cluster.")
                .add(word("node", "Stop and remove whole nodes safely", NodeCommands::group))
                .add(word("safemode", "Show SCM's safe mode, wait for it to end, or leave it", AdminCommands::safeMode))
                .add(word(
                        "pipeline",
                        "Manage pipelines, the groups of datanodes that accept writes",
                        AdminCommands::pipeline))
                .add(word(
                        "datanode",
                        "List datanodes, and take them out of service or back into service",
                        AdminCommands::datanode))
                .add(word("disk", "Add, replace and retire the disks of a node", AdminCommands::disk))
                .add(word("container", "Inspect, close and repair containers", AdminCommands::container))
                .add(word("scm", "Manage the group of Storage Container Managers", AdminCommands::scm))
                .add(word("om", "Manage the group of Ozone Managers", AdminCommands::om))
                .add(word("bucket", "Move buckets between OM groups", BucketMoveCommands::group))
                .add(word(
                        "replicationmanager", "Show, pause or resume the repair of containers", AdminCommands::repair))
                .add(word("printTopology", "Show the datanodes of each rack", PrintTopology::new))
                .add(word("cert", "List and revoke the certificates of a secure cluster", AdminCommands::certificates))
                .add(word("namespace", "Show where the space is used (needs Recon)", AdminCommands::namespace))
                .add(word("usage", "Show the stored bytes of each owner or bucket", UsageReport::new))
                .add(word("quota", "Limit all buckets of an owner together", OwnerQuotaCommands::group))
                .add(word("containerbalancer", "Balance the disk usage of the datanodes", AdminCommands::balancer))
                .add(word("rewrite", "Show, pause or resume the rewriting of blocks", RewriterCommand::group))
                .add(word("upgrade", "Show the progress of an upgrade, and finalize it", UpgradeCommand::group))
                .add(word("restore", "Show or confirm a restore from a backup", RestoreCommand::group))
                .add(word("reload", "Apply changed settings to running daemons", ReloadCommand::new))
                .add(word("bug-report", "Collect a report for a bug from all daemons", BugReportCommand::new))
                .add(absent("reconfig"))
                .example("ozone admin safemode wait --timeout 60s")
                .example("ozone admin datanode list --json");
    }

    private static Group certificates() {
        return new Group("List and revoke the certificates of a secure cluster.")
                .add(word(
                        "list ls",
                        "List the certificates and the days until each expires",
                        CertificateCommand.All::new))
                .add(word("info", "Show one certificate", CertificateCommand.Info::new))
                .add(word("revoke", "Revoke all certificates of a daemon", CertificateCommand.Revoke::new))
                .add(word("clean", "Remove expired certificates from SCM's records", CertificateCommand.Clean::new))
                .example("ozone admin cert list --role datanode");
    }

    private static Group namespace() {
        return new Group(
                        "Show where the space is used. Recon answers these commands from stored totals, so large paths are"
                                + " fast too.")
                .add(word("summary", "Count the directories and keys below a path", NamespaceCommand.Summary::new))
                .add(word("du", "Show the size of a path and its largest entries", NamespaceCommand.DiskUsage::new))
                .add(word("quota", "Show a space quota and how much of it is used", NamespaceCommand.Quota::new))
                .add(word("dist", "Count the keys below a path by size", NamespaceCommand.Distribution::new))
                .example("ozone admin namespace du /vol1/bucket1");
    }

    private static Group safeMode() {
        return new Group("Show or leave SCM's safe mode. In safe mode, SCM allocates no blocks.")
                .add(word(
                        "status",
                        "Show whether SCM is in safe mode, and which rules keep it there",
                        SafeModeStatusCommand::new))
                .add(word("wait", "Wait until SCM has left safe mode", SafeModeWait::new))
                .add(word("exit", "Make SCM leave safe mode now", SafeModeExit::new))
                .add(absent("enter"));
    }

    private static Group pipeline() {
        return new Group("Manage pipelines, the groups of datanodes that accept writes.")
                .add(word("list ls", "List the pipelines", ListPipelines::new))
                .add(word("create", "Create an additional pipeline", CreatePipeline::new))
                .add(word("close", "Close pipelines permanently; SCM creates new ones", ChangePipelines.Close::new))
                .add(word("deactivate", "Stop allocating new blocks on pipelines", ChangePipelines.Deactivate::new))
                .add(word("activate", "Resume allocating new blocks on pipelines", ChangePipelines.Activate::new));
    }

    private static Group datanode() {
        return new Group("List datanodes, and take them out of service or back into service.")
                .add(word("list ls", "List the datanodes with their health and space", ListDatanodes::new))
                .add(word(
                        "decommission", "Take datanodes out of service permanently", DatanodeService.Decommission::new))
                .add(word("maintenance", "Prepare datanodes for a short downtime", DatanodeService.Maintenance::new))
                .add(word("recommission", "Return datanodes to service", DatanodeService.Recommission::new))
                .add(word("status", "Show the progress of decommissioning and maintenance", AdminCommands::departures))
                .add(word("usageinfo", "Show how full the datanodes' disks are", DatanodeUsage::new))
                .add(absent("diskbalancer"));
    }

    private static Group disk() {
        return new Group("Add, replace and retire the disks of a node, without a restart.")
                .add(word("add", "Take a new disk into use", DiskAdd::new))
                .add(word("replace", "Replace a failed or missing disk by a new one", DiskReplace::new))
                .add(word("retire", "Take a disk out of use for good", DiskRetire::new))
                .example("ozone admin disk replace /disk2/ozone");
    }

    private static Group departures() {
        return new Group("Show the progress of datanodes that are leaving service.")
                .add(word(
                        "decommission maintenance",
                        "Show the progress, and what each datanode is waiting for",
                        DepartureStatus::new));
    }

    private static Group repair() {
        return new Group(
                        "Control the replication manager, which replaces missing replicas and deletes excess replicas.")
                .add(word("status", "Show whether repair is running, and its progress", ReplicationManager.Status::new))
                .add(word("stop", "Pause repair", ReplicationManager.Stop::new))
                .add(word("start", "Resume repair", ReplicationManager.Start::new));
    }

    private static Group balancer() {
        return new Group(
                        "Control the container balancer, which moves closed containers from fuller to emptier datanodes.")
                .add(word("start", "Start balancing", ContainerBalancer.Start::new))
                .add(word("status", "Show the current or last run", ContainerBalancer.Status::new))
                .add(word("stop", "Stop balancing, and cancel the moves in progress", ContainerBalancer.Stop::new));
    }

    private static Group container() {
        return new Group("Inspect, close and repair containers, the units of replication.")
                .add(word("list ls", "List containers with their state and replicas", ListContainers::new))
                .add(word("info", "Show one container and its replicas", ContainerInfoCommand::new))
                .add(word("close", "Close an open container", CloseContainer::new))
                .add(word("report", "Show which containers are unhealthy, and why", ContainerReportCommand::new))
                .add(word("adopt", "Register containers that a restored SCM does not know", AdoptContainers::new))
                .add(word(
                        "reconcile",
                        "Compare the replicas of containers, and repair them from each other",
                        ReconcileContainers::new))
                .add(absent("create delete upgrade"));
    }

    private static Group scm() {
        return new Group("Manage the group of Storage Container Managers.")
                .add(word("info", "Show the cluster id, the leader and the safe mode state", ScmInfoCommand::new))
                .add(GroupCommands.scm())
                .add(word(
                        "deletedBlocksTxn",
                        "Show deleted blocks that datanodes have not yet freed",
                        AdminCommands::deletions))
                .add(word("rotate", "Replace the keys that sign tokens", CertificateCommand.RotateKeys::new))
                .add(UpgradeCommand.aliases())
                .example("ozone admin scm roles");
    }

    private static Group deletions() {
        return new Group("Show deleted blocks that datanodes have not yet freed.")
                .add(word(
                        "summary",
                        "Count the deletions in each stage, and show what they are waiting for",
                        DeletionSummary::new));
    }

    private static Group lease() {
        return new Group("Manage the leases of files that are open for writing.")
                .add(word("recover", "Close a file and revoke its writer's lease", RecoverLease::new))
                .example("ozone admin om lease recover --path /vol1/bucket1/wal/log1");
    }

    private static Group om() {
        return new Group("Manage the group of Ozone Managers.")
                .add(GroupCommands.om())
                .add(word(
                        "readonly",
                        "Show or switch read-only mode, in which OM refuses clients' writes",
                        ReadOnlyCommand::new))
                .add(word(
                        "list-open-files lof list-open-keys lok",
                        "List the keys and files that are open for writing",
                        ListOpenFiles::new))
                .add(word("group", "Add and list further groups of OMs", OmGroupCommands::group))
                .add(word("lease", "Recover files that are open for writing", AdminCommands::lease))
                .add(UpgradeCommand.aliases())
                .add(absent("snapshot fetch-key updateranger prepare cancelprepare"))
                .example("ozone admin om roles -id cluster1");
    }
}
