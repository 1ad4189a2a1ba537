package io.ozone.scm.state;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Cursor;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.raft.SetVersionCommand;
import io.ozone.wire.scm.BalancerRow;
import io.ozone.wire.scm.ConfirmRestoreCommand;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.ContainerTransitionCommand;
import io.ozone.wire.scm.CreateContainerCommand;
import io.ozone.wire.scm.CreatePipelineCommand;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.PutNodeCommand;
import io.ozone.wire.scm.RemoveDeletedBlocksCommand;
import io.ozone.wire.scm.RemovePipelineCommand;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.scm.SetOperationalStateCommand;
import io.ozone.wire.scm.SetPipelineStateCommand;
import io.ozone.wire.scm.SuppressContainersCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

/**
 * The leader's copy of all rows of pipelines, containers and datanodes. It is in memory, because every allocation and
 * every report reads it.
 *
 * <p>The Raft log is authoritative. The copy is loaded when this SCM begins to lead, with all earlier commands applied.
 * From then on only this SCM proposes changes: each proposal waits for its reply and then reads the changed row back
 * from the store.
 *
 * <p>Proposals run one at a time, so rows are read back in log order; reading the copy never blocks. The rows of a
 * proposal with unknown outcome (timeout, lost leadership) are read back after the next reply: by then it is applied,
 * or never will be.
 *
 * <p>Rejected: updating the copy from {@code apply}. It runs before the rows are visible in the store, so a concurrent
 * load could overwrite a newer row with an older one.
 */
public final class BlockSpace {
    private final ScmLog log;
    private final Duration timeout;
    private final Map<String, PipelineRow> pipelines = new ConcurrentHashMap<>();
    private final Map<String, NodeRow> datanodes = new ConcurrentHashMap<>();
    private final ContainerRows containers = new ContainerRows();
    /** Read back the rows that proposals without a reply may have changed. */
    private final List<Runnable> unread = new ArrayList<>();

    private volatile LongConsumer onTransition = id -> {};
    private volatile long restoredMillis;

    /** @param timeout how long a proposal waits for its reply */
    public BlockSpace(ScmLog log, Duration timeout) {
        this.log = log;
        this.timeout = timeout;
    }

    /** Loads all rows; called when this SCM begins to lead. */
    public synchronized void load() {
        unread.clear();
        pipelines.clear();
        datanodes.clear();
        try (Cursor<String, PipelineRow> rows = log.reader().scan(ScmTables.PIPELINES, null, null)) {
            while (rows.next()) {
                pipelines.put(rows.key(), rows.value());
            }
        }
        try (Cursor<String, NodeRow> rows = log.reader().scan(ScmTables.NODES, null, null)) {
            while (rows.next()) {
                datanodes.put(rows.key(), rows.value());
            }
        }
        containers.load(log.reader());
        refreshRestored();
    }

    public Optional<PipelineRow> pipeline(String id) {
        return Optional.ofNullable(pipelines.get(id));
    }

    /** Empty when the pipeline is closed or removed. */
    public Optional<PipelineRow> unclosedPipeline(String id) {
        return pipeline(id).filter(row -> row.getState() != PipelineState.PIPELINE_CLOSED);
    }

    public Collection<PipelineRow> pipelines() {
        return pipelines.values();
    }

    /** Every datanode that has ever registered, by UUID. */
    public Map<String, NodeRow> datanodes() {
        return datanodes;
    }

    /** What an administrator wants of a datanode; IN_SERVICE for one that has no row yet. */
    public OperationalState operationalState(String uuid) {
        NodeRow row = datanodes.get(uuid);
        return row == null ? OperationalState.IN_SERVICE : row.getState();
    }

    public Optional<ContainerRow> container(long id) {
        return containers.get(id);
    }

    /** @throws OzoneException CONTAINER_NOT_FOUND */
    public ContainerRow requireContainer(long id) {
        return container(id).orElseThrow(() -> ErrorCode.CONTAINER_NOT_FOUND.failure("There is no container %d", id));
    }

    public boolean hasState(long containerId, ContainerState state) {
        return container(containerId).filter(row -> row.getState() == state).isPresent();
    }

    public ContainerRows containers() {
        return containers;
    }

    /** OPEN and CLOSING containers of a pipeline. */
    public Set<Long> containersOf(String pipelineId) {
        return containers.writable(pipelineId);
    }

    /**
     * CLOSING and QUASI_CLOSED containers, which {@link io.ozone.scm.background.ContainerCloser} still has to close.
     */
    public Set<Long> inTransition() {
        return containers.inTransition();
    }

    public void createPipeline(PipelineRow row) {
        propose(
                ScmCommand.newBuilder()
                        .setCreatePipeline(CreatePipelineCommand.newBuilder().setPipeline(row)),
                () -> refreshPipeline(row.getId()));
    }

    public void setPipelineState(String id, PipelineState state) {
        propose(
                ScmCommand.newBuilder()
                        .setSetPipelineState(
                                SetPipelineStateCommand.newBuilder().setId(id).setState(state)),
                () -> refreshPipeline(id));
    }

    public void removePipeline(String id) {
        propose(
                ScmCommand.newBuilder()
                        .setRemovePipeline(RemovePipelineCommand.newBuilder().setId(id)),
                () -> refreshPipeline(id));
    }

    public void createContainer(ContainerRow row) {
        propose(
                ScmCommand.newBuilder()
                        .setCreateContainer(CreateContainerCommand.newBuilder().setContainer(row)),
                () -> refreshContainer(row.getId()));
    }

    public void adoptContainers(List<ContainerRow> rows) {
        propose(
                ScmCommand.newBuilder()
                        .setCreateContainer(CreateContainerCommand.newBuilder().addAllAdopted(rows)),
                () -> rows.forEach(row -> refreshContainer(row.getId())));
    }

    public void transition(ContainerTransitionCommand transition) {
        propose(ScmCommand.newBuilder().setContainerTransition(transition), () -> {
            refreshContainer(transition.getId());
            onTransition.accept(transition.getId());
        });
    }

    /** Sets the listener for containers whose state has changed. */
    public void onTransition(LongConsumer listener) {
        onTransition = listener;
    }

    /**
     * Removes the rows of deletions that all datanodes have confirmed.
     *
     * @param containers that the deletions concern
     */
    public void removeDeletions(Collection<Long> transactions, Set<Long> containers) {
        propose(
                ScmCommand.newBuilder()
                        .setRemoveDeletedBlocks(
                                RemoveDeletedBlocksCommand.newBuilder().addAllTransactionIds(transactions)),
                () -> containers.forEach(this::refreshContainer));
    }

    /** @param lastHeardMillis 0 while its heartbeats arrive */
    public void putDatanode(Datanode datanode, long lastHeardMillis) {
        propose(
                ScmCommand.newBuilder()
                        .setPutNode(PutNodeCommand.newBuilder()
                                .setDatanode(datanode)
                                .setLastHeardMillis(lastHeardMillis)),
                () -> refreshDatanode(datanode.getUuid()));
    }

    /** @param maintenanceEndMillis 0 = none */
    public void setOperationalState(String uuid, OperationalState state, long maintenanceEndMillis) {
        propose(
                ScmCommand.newBuilder()
                        .setSetOperationalState(SetOperationalStateCommand.newBuilder()
                                .setUuid(uuid)
                                .setState(state)
                                .setMaintenanceEndMillis(maintenanceEndMillis)),
                () -> refreshDatanode(uuid));
    }

    public void suppress(Collection<Long> ids, boolean suppressed) {
        propose(
                ScmCommand.newBuilder()
                        .setSuppressContainers(SuppressContainersCommand.newBuilder()
                                .addAllIds(ids)
                                .setSuppressed(suppressed)),
                () -> ids.forEach(this::refreshContainer));
    }

    /** The time of the restored state; 0 = no restore waits for its confirmation. */
    public long restoredMillis() {
        return restoredMillis;
    }

    public void confirmRestore() {
        propose(
                ScmCommand.newBuilder().setConfirmRestore(ConfirmRestoreCommand.getDefaultInstance()),
                this::refreshRestored);
    }

    private void refreshRestored() {
        restoredMillis = log.reader().get(ScmTables.META, ScmTables.RESTORED).orElse(0L);
    }

    public int version() {
        return log.version();
    }

    public void setVersion(int version) {
        propose(
                ScmCommand.newBuilder()
                        .setSetVersion(SetVersionCommand.newBuilder().setVersion(version)),
                () -> {});
    }

    /** The balancer's current or last run. */
    public BalancerRow balancer() {
        return log.reader().get(ScmTables.SERVICES, ScmTables.BALANCER).orElse(BalancerRow.getDefaultInstance());
    }

    public void putBalancer(BalancerRow row) {
        propose(ScmCommand.newBuilder().setPutBalancer(row), () -> {});
    }

    /** @param readBack reads the rows that the command changes */
    private synchronized void propose(ScmCommand.Builder command, Runnable readBack) {
        unread.add(readBack);
        ScmReply reply = await(log.submit(command.build()).orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS));
        unread.forEach(Runnable::run);
        unread.clear();
        check(reply);
    }

    private void refreshPipeline(String id) {
        Optional<PipelineRow> row = log.reader().get(ScmTables.PIPELINES, id);
        if (row.isPresent()) {
            pipelines.put(id, row.get());
        } else {
            pipelines.remove(id);
            containers.forgetPipeline(id);
        }
    }

    private void refreshDatanode(String uuid) {
        log.reader().get(ScmTables.NODES, uuid).ifPresent(row -> datanodes.put(uuid, row));
    }

    private void refreshContainer(long id) {
        containers.refresh(log.reader(), id);
    }

    /** Waits for the reply; throws a failure as an OzoneException. */
    public static <T> T await(java.util.concurrent.Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (Rpc.unwrap(e) instanceof TimeoutException) {
                throw ErrorCode.TIMEOUT.failure("The log of the SCMs did not answer in time");
            }
            if (Rpc.unwrap(e) instanceof OzoneException known) {
                throw known;
            }
            throw new OzoneException(ErrorCode.INTERNAL_ERROR, "The log of the SCMs failed: " + Rpc.unwrap(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("This SCM is stopping");
        }
    }

    /** @throws OzoneException with the reply's error, if it has one */
    public static ScmReply check(ScmReply reply) {
        if (reply.getError().isEmpty()) {
            return reply;
        }
        throw ErrorCode.find(reply.getError()).orElse(ErrorCode.INTERNAL_ERROR).failure(reply.getMessage());
    }
}
