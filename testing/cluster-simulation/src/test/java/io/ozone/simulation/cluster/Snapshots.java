package io.ozone.simulation.cluster;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.ServiceInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.simulation.cluster.BucketState.Content;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.cluster.SnapshotModel.Snapshot;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Buckets whose snapshots are taken, compared, restored and deleted. A change that has failed may take effect at any
 * later time. So its bucket gets no more changes, and a new bucket takes its place. Its snapshots are still checked.
 */
final class Snapshots implements Ledger.OtherBuckets {
    private static final Set<ErrorCode> MISSING =
            Set.of(ErrorCode.BUCKET_NOT_FOUND, ErrorCode.SNAPSHOT_NOT_FOUND, ErrorCode.KEY_NOT_FOUND);

    private final Cluster cluster;
    private final Ledger ledger;
    private final Tolerance tolerance;
    private final Random random;
    private final Journal journal;
    private final List<SnapshotWriter> writers = new ArrayList<>();
    private int names;

    Snapshots(Cluster cluster, Ledger ledger, Tolerance tolerance) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.tolerance = tolerance;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    private Stream<SnapshotModel> models() {
        return List.copyOf(writers).stream().map(writer -> writer.model);
    }

    @Override
    public Stream<BlockName> blocks() {
        return models().flatMap(SnapshotModel::contents)
                .filter(content -> content.tracked)
                .flatMap(content -> content.blocks.stream());
    }

    @Override
    public boolean hasWriteSince(Duration time) {
        return writers.stream()
                .anyMatch(writer -> writer.writingSince != null && writer.writingSince.compareTo(time) <= 0);
    }

    @Override
    public void replaceBlocks(UnaryOperator<List<BlockName>> current) {
        models().flatMap(SnapshotModel::contents).forEach(content -> content.blocks = current.apply(content.blocks));
    }

    /** One change and some checks. Each layout has one thread. */
    void step(OzoneClient client, BucketLayout layout, Nemesis nemesis) {
        boolean hasDirectories = layout == BucketLayout.FILE_SYSTEM_OPTIMIZED;
        List<SnapshotWriter> own = writers.stream()
                .filter(writer -> writer.model.hasDirectories == hasDirectories)
                .toList();
        SnapshotWriter writer = own.isEmpty() ? null : own.get(own.size() - 1);
        try {
            if (writer == null || writer.model.pending != null) {
                String name = "snapshots" + names++;
                client.createBucket(Cluster.VOLUME, name, BucketOptions.DEFAULT.withLayout(layout));
                SnapshotModel model =
                        new SnapshotModel(client.bucket(Cluster.VOLUME, name), hasDirectories, ledger, journal);
                writers.add(new SnapshotWriter(cluster, model, () -> hitLeader(client, nemesis)));
                journal.count("snapshot buckets");
                return;
            }
            writer.step();
            writer.model.checkListing("", writer.model.live);
            if (random.nextInt(3) == 0) {
                inspect(random.nextInt(4) > 0 ? writer.model : own.get(random.nextInt(own.size())).model);
            }
        } catch (OzoneException | IOException e) {
            journal.detail("a call in a bucket with snapshots has failed: %s", e.getMessage());
            if (e instanceof OzoneException failure && MISSING.contains(failure.code())) {
                journal.violation("OM has forgotten a name in a bucket with snapshots: %s", e.getMessage());
            }
        }
    }

    private CompletableFuture<Void> hitLeader(OzoneClient client, Nemesis nemesis) {
        return client.services().stream()
                .filter(ServiceInfo::leader)
                .flatMap(service -> cluster.all(Daemon.Role.OM).stream()
                        .filter(om -> om.toString().equals(service.nodeId())))
                .findFirst()
                .filter(om -> !om.busy)
                .map(om -> {
                    journal.count("snapshot restores with a fault");
                    return nemesis.interrupt(om);
                })
                .orElse(CompletableFuture.completedFuture(null));
    }

    private void inspect(SnapshotModel model) {
        if (model.snapshots.isEmpty()) {
            return;
        }
        int index = random.nextInt(model.snapshots.size());
        Snapshot snapshot = model.snapshots.get(index);
        model.checkListing(snapshot.prefix, snapshot.state);
        if (index > 0) {
            model.checkDiff(model.snapshots.get(random.nextInt(index)), snapshot);
        }
        List<String> files = snapshot.state.files();
        if (!files.isEmpty()) {
            String name = files.get(random.nextInt(files.size()));
            Content content = snapshot.state.entries().get(name);
            Duration start = Scheduler.elapsed();
            model.read(model.lookUp(snapshot.prefix + name, content), content)
                    .filter(any -> tolerance.holdsSince(start)
                            && (content.tracked ? !isGivenUp(content) : !cluster.plan.severe()))
                    .ifPresent(reason -> journal.violation("%s although the faults are tolerable", reason));
        }
    }

    private boolean isGivenUp(Content content) {
        return content.blocks.stream().anyMatch(ledger::isGivenUp);
    }

    private Optional<String> findFirst(Function<SnapshotModel, Optional<String>> find) {
        return models().map(find).flatMap(Optional::stream).findFirst();
    }

    Optional<String> findUnfinishedRestore() {
        return findFirst(SnapshotModel::findUnfinishedRestore);
    }

    /** @param unreadable hears of the blocks of the key that can't be read */
    Optional<String> findUnreadableKey(Consumer<BlockName> unreadable) {
        return findFirst(model -> model.findUnreadable(content -> content.tracked, content -> {
            if (isGivenUp(content)) {
                return true;
            }
            content.blocks.forEach(unreadable);
            return false;
        }));
    }

    /** Recovers the files that failed writers have left open, and reads all synced files. */
    Optional<String> findUnreadableSyncedFile() {
        return findFirst(model -> {
            if (model.hasDirectories && model.pending != null) {
                model.list("").keySet().stream()
                        .filter(name -> !name.endsWith("/"))
                        .forEach(model.bucket.files()::recoverLease);
            }
            return model.findUnreadable(content -> !content.tracked, any -> false);
        });
    }

    void rewind(long millis, Predicate<BlockName> isSafe) {
        models().forEach(model -> model.rewind(millis, isSafe));
    }

    /** Deletes all keys, uploads and snapshots, also those that the model does not know. */
    Optional<String> deleteAll() {
        models().forEach(model -> {
            model.forgetKeys();
            List.copyOf(model.snapshots).forEach(model::forget);
            List<Runnable> steps = List.of(() -> deleteKeys(model), () -> deleteSnapshots(model.bucket));
            int first = random.nextInt(2);
            steps.get(first).run();
            steps.get(1 - first).run();
        });
        return Optional.empty();
    }

    private static void deleteKeys(SnapshotModel model) {
        OzoneBucket bucket = model.bucket;
        bucket.listUploads("", "", "", "", 0)
                .uploads()
                .forEach(upload -> bucket.abortUpload(upload.key(), upload.uploadId()));
        for (String name : model.list("").keySet()) {
            if (!model.hasDirectories) {
                bucket.delete(name);
            } else if (BucketState.parentOf(name).isEmpty()) {
                bucket.files().delete(SnapshotModel.path(name), true);
            }
        }
    }

    private static void deleteSnapshots(OzoneBucket bucket) {
        bucket.snapshots()
                .list("", "", 0)
                .items()
                .forEach(info -> bucket.snapshots().delete(info.name()));
    }
}
