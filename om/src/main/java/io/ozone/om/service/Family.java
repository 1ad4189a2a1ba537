package io.ozone.om.service;

import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.peers.BucketCalls;
import io.ozone.common.time.Clock;
import io.ozone.kv.Reader;
import io.ozone.om.group.OldClients;
import io.ozone.om.group.Placement;
import io.ozone.om.group.Reporter;
import io.ozone.om.group.RootRows;
import io.ozone.om.home.Homes;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.OmCommand;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/**
 * What {@link OmService} needs in a cluster with several groups.
 *
 * @param onMove runs after a command that may have begun a move, or given one up
 * @param requireOriginal as in {@link GroupService.Means}
 * @param clock that of the log's entries
 */
@NullMarked
public record Family(
        RootRows rootRows,
        Reporter reporter,
        Placement placement,
        OldClients oldClients,
        Runnable onMove,
        Runnable requireOriginal,
        Clock clock) {
    /** Fills what only the root's leader knows. */
    CompletableFuture<OmCommand> admit(Reader rows, OmCommand command, Executor threads) {
        if (command.hasMoveBucket()) {
            OmCommand.Builder admitted = command.toBuilder();
            admitted.getMoveBucketBuilder()
                    .setOldClientMillis(
                            oldClients.usedMillis(command.getMoveBucket().getName()));
            return CompletableFuture.completedFuture(admitted.build());
        }
        if (command.hasCreateBucket()) {
            CreateBucketCommand create = command.getCreateBucket();
            String row = Rows.bucket(create.getVolume(), create.getBucket());
            // A refusal in the log would be final for this call.
            if (clock.millis() < Homes.homeOf(rows, row).getTakenUntilMillis()) {
                throw ErrorCode.BUSY.failure("Some OM groups still know %s as a link", row);
            }
        }
        if (!isPlaced(rows, command)) {
            return CompletableFuture.completedFuture(
                    command.getPlacement().isEmpty()
                            ? command
                            : command.toBuilder().clearPlacement().build());
        }
        return CompletableFuture.supplyAsync(
                () -> command.toBuilder().setPlacement(placement.choose(rows)).build(), threads);
    }

    private static boolean isPlaced(Reader rows, OmCommand command) {
        return command.hasCreateBucket()
                && command.hasRoute()
                && !command.getCreateBucket().hasSource()
                && Homes.find(rows).isPresent();
    }

    /** Only a copy of the root answers reads, for the operator who looks into it. */
    void beforeRead(Reader stored) {
        if (!Homes.stateOf(stored).getName().equals(Homes.ROOT)) {
            requireOriginal.run();
        }
    }

    /** For a command that has succeeded. */
    void after(Reader stored, OmCommand command) {
        if (command.hasMoveBucket() || isPlaced(stored, command)) {
            onMove.run();
        }
        if (!command.hasRoute()) {
            seeOldClient(stored, command);
        }
    }

    void seeOldClient(Reader stored, Message call) {
        BucketCalls.bucketOf(call).ifPresent(name -> {
            List<String> names = List.of(name.split("/", 3));
            try {
                BucketName source = BucketLinks.source(stored, names.get(1), names.get(2));
                oldClients.see(source == null ? name : Rows.bucket(source.getVolume(), source.getBucket()));
            } catch (Refusal loop) {
                // Such a link leads to no bucket.
            }
        });
    }
}
