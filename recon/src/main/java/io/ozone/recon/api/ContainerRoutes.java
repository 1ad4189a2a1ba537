package io.ozone.recon.api;

import io.grpc.StatusRuntimeException;
import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.tree.Directories;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.Source;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.recon.watch.VanishedContainers;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Datanode;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Part;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ReplicaInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Containers: SCM's verdicts, beside the keys that have blocks in them. */
final class ContainerRoutes {
    private static final Parameter<Long> ID = Parameter.number("id", 0, "Of the container");
    private static final Parameter<Long> BLOCK = Parameter.number("block", 0, "The block's id within the container");
    private static final Parameter<Long> AFTER_ID = Parameter.number("prevKey", 0, "Only containers with a higher id");
    private static final Parameter<Long> MIN_ID = Parameter.number("minContainerId", 0, AFTER_ID.doc());
    private static final Parameter<String> STATE =
            Parameter.text("state", "", "A class of 'ozone admin container report', such as MISSING");

    private static final Parameter<Boolean> LOST =
            Parameter.flag("lost", false, "Only those with a block that could not be computed from its shards");

    private final Copies namespace;
    private final ScmWatch scm;

    ContainerRoutes(Copies namespace, ScmWatch scm) {
        this.namespace = namespace;
        this.scm = scm;
    }

    List<Route<?>> all() {
        return List.of(
                Route.of("/containers", "All containers", Listing.class, this::list, AFTER_ID, Parameter.LIMIT),
                Route.of(
                        "/containers/missing",
                        "Containers without any copy",
                        Unhealthy.class,
                        request -> unhealthy("MISSING", request),
                        MIN_ID,
                        Parameter.LIMIT),
                Route.of(
                        "/containers/unhealthy",
                        "Containers that are not healthy",
                        Unhealthy.class,
                        request -> unhealthy("", request),
                        MIN_ID,
                        Parameter.LIMIT),
                Route.of(
                        "/containers/unhealthy/{state}",
                        "Containers of one class",
                        Unhealthy.class,
                        request -> unhealthy(STATE.in(request), request),
                        STATE,
                        MIN_ID,
                        Parameter.LIMIT),
                Route.of(
                        "/containers/mismatch/deleted",
                        "Containers that SCM takes for empty while keys have data in them",
                        Vanished[].class,
                        this::vanished,
                        AFTER_ID,
                        Parameter.LIMIT),
                Route.of(
                        "/containers/{id}/health",
                        "SCM's verdict on a container",
                        Verdict.class,
                        request -> inspect(List.of(ID.in(request))).get(0),
                        ID),
                Route.of(
                        "/containers/{id}/keys",
                        "Keys, versions and parts with blocks in a container",
                        Keys.class,
                        request -> LOST.in(request) ? lostKeys(request) : namespace.read(view -> keys(view, request)),
                        ID,
                        LOST,
                        Parameter.AFTER,
                        Parameter.LIMIT),
                Route.of(
                        "/containers/{id}/blocks/{block}/keys",
                        "Keys that name a block, also after the rewriter has moved it as a shared block",
                        Keys.class,
                        request -> namespace.read(view -> keysOfBlock(view, request)),
                        ID,
                        BLOCK,
                        Parameter.AFTER,
                        Parameter.LIMIT));
    }

    static long count(ContainerReportReply report, ContainerHealth health) {
        return report.getClassesList().stream()
                .filter(some -> some.getHealth() == health)
                .mapToLong(ContainerHealthCount::getCount)
                .sum();
    }

    record Listing(Page data) {}

    record Page(long totalCount, long prevKey, List<Entry> containers) {}

    record Entry(long ContainerID, Optional<Long> NumberOfKeys, String state, long usedBytes, long replicas) {}

    private Listing list(Map<String, String> request) {
        ListContainersRequest question = ListContainersRequest.newBuilder()
                .setStartAfter(AFTER_ID.in(request))
                .setLimit(Parameter.LIMIT.in(request))
                .build();
        List<Entry> entries = scm.ask(stub -> stub.listContainers(question)).getContainersList().stream()
                .map(info -> new Entry(
                        info.getRow().getId(),
                        keysIn(info.getRow().getId()),
                        name(info.getRow().getState()),
                        info.getRow().getUsedBytes(),
                        info.getReplicasCount()))
                .toList();
        long last = entries.isEmpty() ? question.getStartAfter() : entries.get(entries.size() - 1).ContainerID;
        ContainerReportReply report = scm.overview().getContainers();
        return new Listing(new Page(report.getContainers() + report.getDeleted(), last, entries));
    }

    /** @param totalCount of the classes that were asked for */
    record Unhealthy(
            long totalCount,
            long missingCount,
            long underReplicatedCount,
            long overReplicatedCount,
            long misReplicatedCount,
            long lastKey,
            List<Verdict> containers) {}

    /** @param replicas all that SCM knows, also on dead datanodes */
    record Verdict(
            long containerID,
            String containerState,
            long expectedReplicaCount,
            String reason,
            String nextStep,
            Optional<Long> keys,
            String pipelineID,
            List<Copy> replicas) {}

    record Copy(String datanodeUuid, String datanodeHost, long port, String state, long lastBcsId, long lastSeenTime) {}

    private Unhealthy unhealthy(String state, Map<String, String> request) {
        int limit = Parameter.LIMIT.in(request);
        ContainerReportRequest question = ContainerReportRequest.newBuilder()
                .setSample(limit)
                .setStartAfter(MIN_ID.in(request))
                .build();
        ContainerReportReply report = scm.ask(stub -> stub.getContainerReport(question));
        List<ContainerHealthCount> classes = report.getClassesList().stream()
                .filter(some -> some.getHealth() != ContainerHealth.CONTAINER_HEALTHY)
                .filter(some -> state.isEmpty() || name(some.getHealth()).equalsIgnoreCase(state))
                .toList();
        if (classes.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' is no class of unhealthy containers; 'ozone admin container report --json' lists them",
                    state);
        }
        List<Long> ids = classes.stream()
                .flatMap(some -> some.getSampleList().stream())
                .map(ContainerFinding::getContainerId)
                .sorted()
                .limit(limit)
                .toList();
        return new Unhealthy(
                classes.stream().mapToLong(ContainerHealthCount::getCount).sum(),
                count(report, ContainerHealth.CONTAINER_MISSING),
                count(report, ContainerHealth.CONTAINER_UNDER_REPLICATED),
                count(report, ContainerHealth.CONTAINER_OVER_REPLICATED),
                count(report, ContainerHealth.CONTAINER_MIS_REPLICATED),
                ids.isEmpty() ? question.getStartAfter() : ids.get(ids.size() - 1),
                inspect(ids));
    }

    private InspectContainersReply inspectAll(List<Long> ids) {
        return scm.ask(stub -> {
            try {
                return stub.inspectContainers(
                        InspectContainersRequest.newBuilder().addAllIds(ids).build());
            } catch (StatusRuntimeException e) {
                // That code would have the call repeated at other servers, as for a datanode that lacks a replica.
                OzoneException failure = Rpc.fromStatus(e);
                throw failure.code() == ErrorCode.CONTAINER_NOT_FOUND
                        ? ErrorCode.INVALID_ARGUMENT.failure("%s", failure.getMessage())
                        : e;
            }
        });
    }

    private List<Verdict> inspect(List<Long> ids) {
        InspectContainersReply reply = inspectAll(ids);
        return IntStream.range(0, ids.size())
                .mapToObj(i -> verdict(reply.getFindings(i), reply.getContainers(i)))
                .toList();
    }

    private Verdict verdict(ContainerFinding finding, ContainerInfo info) {
        return new Verdict(
                finding.getContainerId(),
                name(finding.getHealth()),
                info.getRow().getReplication().getFactor(),
                finding.getReason(),
                finding.getNextStep(),
                keysIn(finding.getContainerId()),
                info.getRow().getPipelineId(),
                info.getReplicasList().stream().map(ContainerRoutes::copy).toList());
    }

    private static Copy copy(ReplicaInfo replica) {
        Datanode node = replica.getDatanode();
        return new Copy(
                node.getUuid(),
                node.getHost(),
                node.getDataPort(),
                name(replica.getReport().getState()),
                replica.getReport().getBcsid(),
                replica.getReportedMillis());
    }

    record Vanished(long containerId, long numberOfKeys, String reason, String nextStep) {}

    private Vanished[] vanished(Map<String, String> request) {
        return scm.vanished().tailMap(AFTER_ID.in(request), false).entrySet().stream()
                .limit(Parameter.LIMIT.in(request))
                .map(one -> new Vanished(
                        one.getKey(), one.getValue(), VanishedContainers.REASON, VanishedContainers.NEXT_STEP))
                .toArray(Vanished[]::new);
    }

    record Keys(long totalCount, String lastKey, List<HeldKey> keys) {}

    /** DELETED = it lies in a deleted directory, and has only its last name. */
    enum Holding {
        KEY,
        VERSION,
        PART,
        DELETED,
        SNAPSHOT,
        /** The rewriter's copy of a block that several rows name. Its key is their name for it: container/block. */
        SHARED_BLOCK
    }

    record HeldKey(
            String Volume,
            String Bucket,
            String Key,
            String CompletePath,
            long DataSize,
            String ModificationTime,
            Holding kind) {}

    private static Keys keys(NamespaceView view, Map<String, String> request) {
        List<NamespaceView.Holder> holders =
                view.whole().holders(ID.in(request), Parameter.AFTER.in(request), Parameter.LIMIT.in(request));
        return new Keys(
                view.inContainer(ID.in(request)).getCount(),
                Api.lastKey(holders.stream().map(NamespaceView.Holder::position).toList()),
                holders.stream().map(holder -> held(view.rows(), holder)).toList());
    }

    /** Reads all keys of the container: no index leads from a block to its key. */
    private Keys lostKeys(Map<String, String> request) {
        long id = ID.in(request);
        Set<BlockId> lost = inspectAll(List.of(id)).getContainers(0).getReplicasList().stream()
                .flatMap(replica -> replica.getReport().getLostBlocksList().stream())
                .map(localId -> BlockId.newBuilder()
                        .setContainerId(id)
                        .setLocalId(localId)
                        .build())
                .collect(Collectors.toSet());
        if (lost.isEmpty()) {
            return namespace.read(view -> page(view, List.of(), request));
        }
        return namespace.read(view -> page(
                view,
                view.whole()
                        .holdersOf(
                                id,
                                "",
                                Integer.MAX_VALUE,
                                block -> Segments.of(SharedBlocks.resolve(view.rows(), block))
                                        .anyMatch(lost::contains)),
                request));
    }

    private static Keys keysOfBlock(NamespaceView view, Map<String, String> request) {
        long localId = BLOCK.in(request);
        return page(
                view,
                view.whole()
                        .holdersOf(
                                ID.in(request),
                                "",
                                Integer.MAX_VALUE,
                                block -> block.getId().getLocalId() == localId),
                request);
    }

    private static Keys page(NamespaceView view, List<NamespaceView.Holder> found, Map<String, String> request) {
        // Past the keys up to prevKey, or at 0 when there is none.
        int from =
                1 + found.stream().map(NamespaceView.Holder::position).toList().indexOf(Parameter.AFTER.in(request));
        List<NamespaceView.Holder> shown =
                found.stream().skip(from).limit(Parameter.LIMIT.in(request)).toList();
        return new Keys(
                found.size(),
                Api.lastKey(shown.stream().map(NamespaceView.Holder::position).toList()),
                shown.stream().map(holder -> held(view.rows(), holder)).toList());
    }

    private static HeldKey held(Reader rows, NamespaceView.Holder holder) {
        if (holder.source() == Source.SHARED_BLOCKS) {
            Block copy =
                    rows.get(OmTables.SHARED_BLOCKS, holder.row()).orElseThrow().getForward();
            return new HeldKey("", "", holder.row(), "", copy.getLength(), "", Holding.SHARED_BLOCK);
        }
        if (holder.source() == Source.PARTS) {
            Part part = rows.get(OmTables.PARTS, holder.row()).orElseThrow();
            return held(holder, part.getLength(), part.getModifiedMillis(), Holding.PART);
        }
        Key key = key(rows, holder);
        Holding kind = switch (holder.source()) {
            case KEYS -> Holding.KEY;
            case SAVED_ROWS -> Holding.SNAPSHOT;
            default -> Holding.VERSION;
        };
        return held(holder, key.getLength(), key.getModifiedMillis(), kind);
    }

    private static Key key(Reader rows, NamespaceView.Holder holder) {
        Table<String, Key> table = switch (holder.source()) {
            case KEYS -> OmTables.KEYS;
            case SAVED_ROWS -> OmTables.SAVED_ROWS;
            default -> OmTables.VERSIONS;
        };
        return rows.get(table, holder.row()).orElseThrow();
    }

    private static HeldKey held(NamespaceView.Holder holder, long length, long modifiedMillis, Holding kind) {
        String[] parts = holder.path().orElse(holder.row()).split("/", 4);
        boolean deleted = holder.path().isEmpty();
        return new HeldKey(
                parts[1],
                parts[2],
                deleted ? Directories.nameOf(holder.row()) : parts[3],
                holder.path().orElse(""),
                length,
                Instant.ofEpochMilli(modifiedMillis).toString(),
                deleted ? Holding.DELETED : kind);
    }

    private Optional<Long> keysIn(long container) {
        return namespace.tryRead(view -> view.whole().inContainer(container).getCount());
    }

    private static String name(Enum<?> value) {
        return value.name().replace("CONTAINER_", "");
    }
}
