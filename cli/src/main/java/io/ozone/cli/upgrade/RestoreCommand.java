package io.ozone.cli.upgrade;

import static io.ozone.cli.Word.word;

import io.ozone.cli.CliSettings;
import io.ozone.cli.Group;
import io.ozone.cli.group.Endpoint;
import io.ozone.client.OmGroups;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.om.OmBackupsGrpc.OmBackupsBlockingStub;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.scm.AdoptContainersReply;
import io.ozone.wire.scm.AdoptContainersRequest;
import io.ozone.wire.scm.RestoreStatusRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Shows and confirms a restore from a backup. */
public abstract class RestoreCommand extends ClusterAction {
    public static Group group() {
        return new Group("Show or confirm a restore. A restored OM or SCM is read-only until the confirmation.")
                .add(word("status", "Show the times of the restored states", Status::new))
                .add(word("confirm", "Accept the restored state, and resume writes and deletions", Confirm::new));
    }

    final BackupStatus omStatus(Channels channels, List<Endpoint> oms) {
        return callLeader(
                "OM",
                channels,
                oms,
                (channel, time) -> OmBackupsGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(time)
                        .getBackupStatus(BackupStatusRequest.getDefaultInstance()));
    }

    /** The restored times of the OM groups besides the root that wait for a confirmation, by their names. */
    final Map<String, Instant> restoredGroups(Channels channels, BackupStatus root) {
        Map<String, Instant> restored = new TreeMap<>();
        for (OmGroup group : root.getGroups().getOthersList()) {
            try {
                long millis = omStatus(channels, at(group.getAddressesList())).getRestoredMillis();
                if (millis > 0) {
                    restored.put(OmGroups.toName(group.getName()), Instant.ofEpochMilli(millis));
                }
            } catch (OzoneException e) {
                warn("OM group %s does not answer: %s".formatted(OmGroups.toName(group.getName()), e.getMessage()));
            }
        }
        return restored;
    }

    final long restoredScm(Channels channels) {
        return callScm(channels, stub -> stub.getRestoreStatus(RestoreStatusRequest.getDefaultInstance()))
                .getRestoredMillis();
    }

    final BackupStatus callOm(Channels channels, Function<OmBackupsBlockingStub, BackupStatus> call) {
        return callLeader(
                "OM",
                channels,
                oms(),
                (channel, time) ->
                        call.apply(OmBackupsGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    @Command(
            description =
                    "Show whether OM or SCM waits for the confirmation of a restore, and the time of the restored state.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin restore status")
    static final class Status extends RestoreCommand {
        @Override
        void run(Channels channels) {
            BackupStatus status = omStatus(channels, oms());
            Map<String, Instant> groups = restoredGroups(channels, status);
            long om = status.getRestoredMillis();
            long scm = restoredScm(channels);
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("unconfirmed", om > 0 || scm > 0 || !groups.isEmpty());
            fields.put("omRestoredTo", om > 0 ? Instant.ofEpochMilli(om) : null);
            fields.put("scmRestoredTo", scm > 0 ? Instant.ofEpochMilli(scm) : null);
            if (status.hasGroups()) {
                fields.put("omGroupsRestoredTo", groups);
            }
            output().record(fields);
        }
    }

    @Command(
            description =
                    "Accept the restored state of OM and SCM. Writes, deletions and repair resume. The command waits up to two minutes for daemons that are starting.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin restore confirm")
    static final class Confirm extends RestoreCommand {
        /** The command follows a start of all peers, and a restored OM first waits for its predecessors to stop. */
        private static final Duration START = Duration.ofMinutes(2);

        @Override
        Duration leaderWait() {
            return settings().isSet(CliSettings.REQUEST_TIMEOUT) ? timeout() : START;
        }

        @Override
        void run(Channels channels) {
            BackupStatus status = omStatus(channels, oms());
            boolean om = status.getRestoredMillis() > 0
                    || !restoredGroups(channels, status).isEmpty();
            boolean scm = restoredScm(channels) > 0;
            if (scm) {
                adoptNewerContainers(channels);
                callScm(channels, stub -> stub.confirmRestore(RestoreStatusRequest.getDefaultInstance()));
            }
            // OM fails if a group that may have been restored does not answer.
            if (om || status.hasGroups()) {
                callOm(channels, stub -> stub.confirmRestore(BackupStatusRequest.getDefaultInstance()));
            }
            output().done(
                            om || scm ? "The restore is confirmed." : "No restore waits for a confirmation.",
                            Map.of("om", om, "scm", scm));
        }

        /** SCM reports those of datanodes that start later, and it stays in safe mode while it lacks any. */
        private void adoptNewerContainers(Channels channels) {
            AdoptContainersReply reply =
                    callScm(channels, stub -> stub.adoptContainers(AdoptContainersRequest.getDefaultInstance()));
            if (reply.getAdopted() > 0) {
                note("SCM has adopted %,d containers that are newer than its backup.", reply.getAdopted());
            }
            if (reply.getSkipped() > 0) {
                warn(("SCM does not know the erasure code of %,d newer containers. Name it with 'ozone admin container"
                                + " adopt --replication CODE'")
                        .formatted(reply.getSkipped()));
            }
        }
    }
}
