package io.ozone.scm.service;

import static io.ozone.wire.PipelineState.PIPELINE_ALLOCATED;
import static io.ozone.wire.PipelineState.PIPELINE_CLOSED;
import static io.ozone.wire.PipelineState.PIPELINE_DORMANT;
import static io.ozone.wire.PipelineState.PIPELINE_OPEN;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.scm.background.PipelineCreation;
import io.ozone.scm.block.StripedPipelines;
import io.ozone.scm.block.TooFewDatanodes;
import io.ozone.scm.block.WritablePipelines;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.PipelineRow;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** What administrators ask about pipelines, and do to them. The reconciler then takes the next steps. */
public final class PipelineChanges {
    /** An action's result, and the states in which it is possible. */
    private record Change(Set<PipelineState> from, PipelineState to) {}

    private final BlockSpace space;
    private final Nodes nodes;
    private final PipelineCreation creation;
    private final StripedPipelines striped;
    private final WritablePipelines writable;

    public PipelineChanges(
            BlockSpace space,
            Nodes nodes,
            PipelineCreation creation,
            StripedPipelines striped,
            WritablePipelines writable) {
        this.space = space;
        this.nodes = nodes;
        this.creation = creation;
        this.striped = striped;
        this.writable = writable;
    }

    /** The oldest first; empty while this SCM does not lead. */
    public List<Pipeline> list() {
        return space.pipelines().stream()
                .sorted(Comparator.comparing(PipelineRow::getCreatedMillis).thenComparing(PipelineRow::getId))
                .map(writable::describe)
                .toList();
    }

    /** @throws io.ozone.common.error.OzoneException NOT_ENOUGH_DATANODES */
    Pipeline create(Replication replication) {
        Schemes.check(replication);
        if (Schemes.isStriped(replication)) {
            return writable.describe(striped.create(replication));
        }
        int factor = replication.getFactor();
        return creation.createExtra(factor)
                .map(writable::describe)
                .orElseThrow(() -> TooFewDatanodes.failure(factor, nodes));
    }

    /**
     * All named pipelines are checked before any is changed. Those that are in the wanted state already are left out of
     * the result.
     */
    List<String> change(ChangePipelinesRequest request) {
        Change change = switch (request.getAction()) {
            case CLOSE -> new Change(Set.of(PIPELINE_ALLOCATED, PIPELINE_OPEN, PIPELINE_DORMANT), PIPELINE_CLOSED);
            case ACTIVATE -> new Change(Set.of(PIPELINE_DORMANT), PIPELINE_OPEN);
            case DEACTIVATE -> new Change(Set.of(PIPELINE_OPEN), PIPELINE_DORMANT);
            default -> throw ErrorCode.NOT_IMPLEMENTED.failure("This SCM is older than the command");
        };
        List<String> chosen = (request.getAll() ? all(request, change) : named(request.getIdsList(), change))
                .stream().map(PipelineRow::getId).toList();
        chosen.forEach(id -> space.setPipelineState(id, change.to));
        writable.refresh();
        return chosen;
    }

    private List<PipelineRow> all(ChangePipelinesRequest request, Change change) {
        return space.pipelines().stream()
                .filter(row -> change.from.contains(row.getState()))
                .filter(row -> !request.hasReplication() || row.getReplication().equals(request.getReplication()))
                .toList();
    }

    private List<PipelineRow> named(List<String> ids, Change change) {
        if (ids.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("Name a pipeline, or use --all");
        }
        List<PipelineRow> rows = ids.stream()
                .distinct()
                .map(id -> space.pipeline(id)
                        .orElseThrow(() -> ErrorCode.PIPELINE_NOT_FOUND.failure(
                                "There is no pipeline %s; 'ozone admin pipeline list' shows all", id)))
                .filter(row -> row.getState() != change.to)
                .toList();
        for (PipelineRow row : rows) {
            if (!change.from.contains(row.getState())) {
                throw ErrorCode.INVALID_STATE.failure(
                        "Pipeline %s is %s and can't become %s", row.getId(), name(row.getState()), name(change.to));
            }
        }
        return rows;
    }

    private static String name(PipelineState state) {
        return state.name().substring("PIPELINE_".length());
    }
}
