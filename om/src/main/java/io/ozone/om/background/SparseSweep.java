package io.ozone.om.background;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Snapshot;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.SweepContainersCommand;
import io.ozone.wire.scm.SparseContainers;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Begins a pass that empties sparse containers. It reads all keys, so it waits until enough containers are new. */
@NullMarked
public record SparseSweep(Proposals proposals, ScmCalls scm) implements PeriodicTasks.Task {
    private static final int LEAST_NEW = 10;

    @Override
    public void run() throws InterruptedException {
        if (!proposals.isLeader() || proposals.version() < ClusterVersion.REWRITING) {
            return;
        }
        Optional<RewritePass> last;
        try (Snapshot rows = proposals.rows()) {
            last = rows.get(OmTables.REWRITE_PASSES, Passes.SWEEP);
        }
        if (last.filter(pass -> !pass.getEnded()).isPresent()) {
            return;
        }
        Set<Long> swept = new HashSet<>(last.map(RewritePass::getContainersList).orElse(List.of()));
        SparseContainers found = scm.sparseContainers();
        // Restarts close the rewriter's own containers early. If those began a sweep, it would chase its copies.
        swept.addAll(found.getSmallCopiesList());
        List<Long> sparse = found.getContainerIdsList();
        if (sparse.stream().filter(id -> !swept.contains(id)).count() >= LEAST_NEW) {
            proposals.propose(OmCommand.newBuilder()
                    .setSweepContainers(SweepContainersCommand.newBuilder().addAllContainers(sparse))
                    .build());
        }
    }
}
