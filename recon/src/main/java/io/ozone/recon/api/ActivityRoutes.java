package io.ozone.recon.api;

import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.copy.WriteLoad;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.Source;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.wire.om.Key;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.scm.DeletionStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What is being written and deleted, and by whom. */
final class ActivityRoutes {
    private static final Parameter<String> PREFIX =
            Parameter.text("startPrefix", "", "Only keys whose path, /volume/bucket/key, begins so");
    private static final Parameter<Boolean> TREES =
            Parameter.flag("includeFso", true, "Keys of buckets with directories");
    private static final Parameter<Boolean> FLAT = Parameter.flag("includeNonFso", true, "Keys of other buckets");

    private final Copies namespace;
    private final WriteLoad load;
    private final ScmWatch scm;

    ActivityRoutes(Copies namespace, WriteLoad load, ScmWatch scm) {
        this.namespace = namespace;
        this.load = load;
        this.scm = scm;
    }

    List<Route<?>> all() {
        return List.of(
                Route.of(
                        "/keys/open",
                        "Keys that are being written; the list ends with an empty lastKey",
                        OpenKeys.class,
                        request -> namespace.read(view -> open(view, request)),
                        PREFIX,
                        TREES,
                        FLAT,
                        Parameter.AFTER,
                        Parameter.LIMIT),
                sum(
                        "/keys/open/summary",
                        "Keys that are being written; OM learns their sizes when they are committed",
                        OpenSum.class,
                        ActivityRoutes::openSum),
                sum(
                        "/keys/open/mpu/summary",
                        "Multipart uploads that are not completed",
                        UploadSum.class,
                        ActivityRoutes::uploadSum),
                sum(
                        "/keys/deletePending/summary",
                        "Deleted keys that OM has yet to pass to SCM",
                        DeletedSum.class,
                        ActivityRoutes::deletedSum),
                sum(
                        "/keys/deletePending/dirs/summary",
                        "Deleted directories that are not empty yet",
                        DirectorySum.class,
                        view -> new DirectorySum(
                                view.total(Source.DELETED_DIRECTORIES).getCount())),
                sum(
                        "/deletions",
                        "Deleted data that is not freed yet, by stage; bytes are of one copy",
                        Stage[].class,
                        this::stages),
                Route.of(
                        "/load",
                        "Changes of the namespace in the last " + WriteLoad.MINUTES + " minutes, by their origin",
                        Writer[].class,
                        this::writers,
                        Parameter.LIMIT));
    }

    private <T> Route<T> sum(String path, String summary, Class<T> type, Function<NamespaceView, T> answer) {
        return Route.of(path, summary, type, request -> namespace.read(answer));
    }

    record OpenKeys(String lastKey, List<OpenKey> fso, List<OpenKey> nonFSO) {}

    record OpenKey(String key, String path, String owner, long inStateSince) {}

    private static OpenKeys open(NamespaceView view, Map<String, String> request) {
        Map<String, Key> page = view.page(
                OmTables.OPEN_KEYS, PREFIX.in(request), Parameter.AFTER.in(request), Parameter.LIMIT.in(request));
        OpenKeys open = new OpenKeys(Api.lastKey(page.keySet()), new ArrayList<>(), new ArrayList<>());
        page.forEach((row, key) -> {
            boolean inTree = view.rows()
                    .get(OmTables.BUCKETS, Rows.bucketOf(row))
                    .filter(Directories::areIn)
                    .isPresent();
            if ((inTree ? TREES : FLAT).in(request)) {
                (inTree ? open.fso : open.nonFSO)
                        .add(new OpenKey(
                                row, row.substring(0, row.lastIndexOf('/')), key.getOwner(), key.getCreatedMillis()));
            }
        });
        return open;
    }

    record OpenSum(long totalOpenKeys, Optional<Long> oldest) {}

    private static OpenSum openSum(NamespaceView view) {
        return new OpenSum(view.total(Source.OPEN_KEYS).getCount(), view.oldestMillis(Source.OPEN_KEYS));
    }

    record UploadSum(long totalOpenMPUKeys, long totalReplicatedDataSize, long totalDataSize, Optional<Long> oldest) {}

    private static UploadSum uploadSum(NamespaceView view) {
        Amount parts = view.total(Source.PARTS);
        return new UploadSum(
                view.total(Source.UPLOADS).getCount(),
                parts.getReplicatedBytes(),
                parts.getBytes(),
                view.oldestMillis(Source.UPLOADS));
    }

    record DeletedSum(long totalDeletedKeys, long totalReplicatedDataSize, long totalUnreplicatedDataSize) {}

    private static DeletedSum deletedSum(NamespaceView view) {
        Amount deleted = view.total(Source.DELETED_KEYS);
        return new DeletedSum(deleted.getCount(), deleted.getReplicatedBytes(), deleted.getBytes());
    }

    record DirectorySum(long totalDeletedDirectories) {}

    /**
     * @param count keys at OM, blocks at SCM
     * @param more SCM has not counted all yet
     */
    record Stage(
            String daemon, String name, long count, long bytes, Optional<Long> oldest, String waitsFor, boolean more) {}

    private Stage[] stages(NamespaceView view) {
        Stream<Stage> ofOm = Stream.of(
                stage(
                        "in deleted directories",
                        view.inDeletedDirectories(),
                        view.oldestMillis(Source.DELETED_DIRECTORIES)),
                stage("deleted keys", view.total(Source.DELETED_KEYS), view.oldestMillis(Source.DELETED_KEYS)));
        return Stream.concat(ofOm, scm.overview().getDeletionsList().stream().map(ActivityRoutes::stage))
                .toArray(Stage[]::new);
    }

    private static Stage stage(String name, Amount amount, Optional<Long> oldest) {
        return new Stage("OM", name, amount.getCount(), amount.getBytes(), oldest, "", false);
    }

    private static Stage stage(DeletionStage stage) {
        return new Stage(
                "SCM",
                stage.getName(),
                stage.getBlocks(),
                stage.getBytes(),
                Optional.of(stage.getOldestMillis()).filter(millis -> millis > 0),
                stage.getWaitsFor(),
                stage.getMore());
    }

    record Writer(String user, String operation, String path, long commands) {}

    private Writer[] writers(Map<String, String> request) {
        return load.top(Parameter.LIMIT.in(request)).stream()
                .map(top -> new Writer(
                        top.getKey().user(),
                        top.getKey().operation(),
                        top.getKey().path(),
                        top.getValue()))
                .toArray(Writer[]::new);
    }
}
