package io.ozone.server.status;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Units;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.datanode.DatanodeStateRequest;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Asks the datanodes themselves, because SCM calls a datanode healthy for minutes after its last heartbeat. One thread
 * refreshes; any may read.
 */
public final class DatanodeWatch {
    private volatile Seen seen;

    /**
     * A datanode that was not asked yet is in neither map.
     *
     * @param states by UUID; a release before 0.4 has the default state
     * @param silent by UUID, with the reason
     */
    public record Seen(Map<String, DatanodeState> states, Map<String, String> silent, Deployment deployment) {}

    public DatanodeWatch(Deployment guess) {
        seen = new Seen(Map.of(), Map.of(), guess);
    }

    public Seen seen() {
        return seen;
    }

    public void refresh(Channels channels, List<DatanodeInfo> datanodes) throws InterruptedException {
        refresh(channels, datanodes, new HashMap<>());
    }

    /** @param skipped see {@link Answers#of} */
    void refresh(Channels channels, List<DatanodeInfo> datanodes, Map<String, OzoneException> skipped)
            throws InterruptedException {
        Map<String, String> addresses = datanodes.stream()
                .filter(info -> info.getHealth() != NodeHealth.DEAD)
                .map(DatanodeInfo::getDatanode)
                .collect(Collectors.toMap(
                        datanode -> datanode.getUuid(),
                        datanode -> Units.format(datanode.getHost(), datanode.getDataPort())));
        Answers<DatanodeState> answers = Answers.of(
                channels,
                addresses,
                skipped,
                (channel, time) -> DatanodeStatesGrpc.newFutureStub(channel)
                        .withDeadlineAfter(time)
                        .getDatanodeState(DatanodeStateRequest.getDefaultInstance()));
        if (answers.replies().isEmpty()
                && answers.failures().values().stream()
                        .anyMatch(failure -> failure.code() == ErrorCode.PERMISSION_DENIED)) {
            // A caller that is refused must not report an outage.
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "Datanodes tell their state only to daemons. Run this command on a node, as its user or as root, and without a token");
        }
        Map<String, DatanodeState> states = new HashMap<>();
        Map<String, String> silent = new HashMap<>();
        answers.replies().forEach((uuid, state) -> {
            if (state.getUuid().equals(uuid)) {
                states.put(uuid, state);
            } else {
                silent.put(uuid, "Another datanode answers at " + addresses.get(uuid));
            }
        });
        answers.failures().forEach((uuid, failure) -> {
            if (failure.code() == ErrorCode.NOT_IMPLEMENTED) {
                states.put(uuid, DatanodeState.getDefaultInstance());
            } else {
                silent.put(uuid, String.valueOf(failure.getMessage()));
            }
        });
        Deployment deployment = answers.replies().isEmpty()
                ? seen.deployment
                : answers.replies().values().stream().anyMatch(DatanodeState::getInNode)
                        ? Deployment.NODES
                        : Deployment.DAEMONS;
        seen = new Seen(states, silent, deployment);
    }
}
