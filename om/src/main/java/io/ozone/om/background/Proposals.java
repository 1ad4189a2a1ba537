package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Snapshot;
import io.ozone.om.home.ServedRows;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A background task's access to this replica: it reads rows, and proposes commands while this OM leads. */
public final class Proposals {
    private static final int WAIT_SECONDS = 60;

    private final CommandLog<OmCommand, OmReply> node;

    public Proposals(CommandLog<OmCommand, OmReply> node) {
        this.node = node;
    }

    public boolean isLeader() {
        return node.isLeader();
    }

    /** A snapshot of the rows, without the buckets of other groups, which the caller must close. */
    public Snapshot rows() {
        return ServedRows.of(node.store().snapshot());
    }

    /**
     * Blocks until the command is applied. While writes are switched off, OM refuses some; a later run does their work.
     * So does the group to which a bucket has just moved.
     *
     * @param tolerated error codes that count as success
     * @return whether OM has accepted the command
     */
    public boolean propose(OmCommand command, ErrorCode... tolerated) throws InterruptedException {
        OmReply reply = submit(command);
        boolean done = reply.getError().isEmpty()
                || reply.getError().equals(ErrorCode.READ_ONLY.name())
                || reply.getError().equals(ErrorCode.WRONG_GROUP.name())
                || Arrays.stream(tolerated).anyMatch(code -> code.name().equals(reply.getError()));
        if (!done) {
            throw ErrorCode.INTERNAL_ERROR.failure(
                    "%s was refused: %s %s", command.getCommandCase(), reply.getError(), reply.getMessage());
        }
        return reply.getError().isEmpty();
    }

    /** Blocks until the command is applied or refused. */
    public OmReply submit(OmCommand command) throws InterruptedException {
        return await(command, node.submit(command));
    }

    public int version() {
        return node.version();
    }

    /** Blocks for a step of the command. */
    static <T> T await(OmCommand command, CompletableFuture<T> step) throws InterruptedException {
        try {
            return step.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw Rpc.fromStatus(e);
        } catch (TimeoutException e) {
            throw new OzoneException(
                    ErrorCode.TIMEOUT, command.getCommandCase() + " was not applied in " + WAIT_SECONDS + " s", e);
        }
    }
}
