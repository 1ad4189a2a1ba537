package io.ozone.recon.api;

import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.NamespaceView.Directory;
import io.ozone.recon.sums.Source;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Volume;
import io.ozone.wire.recon.Amount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Where the space is. Each version of a key counts as a key; -1 is a figure that the path does not have. */
final class UsageRoutes {
    /** Subdirectories, and keys, that one request looks at to find the largest. */
    private static final int MOST_COMPARED = 20_000;

    private static final int SIZE_CLASSES = 41;
    private static final Parameter<String> PATH = Parameter.text("path", "/", "Such as /volume/bucket/directory");
    private static final Parameter<Boolean> FILES = Parameter.flag("files", false, "List keys as well");
    private static final Parameter<Boolean> REPLICA =
            Parameter.flag("replica", true, "Without effect: sizes with all copies are always given");
    private static final Parameter<Boolean> SORT =
            Parameter.flag("sortSubPaths", true, "Without effect: the largest always come first");

    private final Copies namespace;

    UsageRoutes(Copies namespace) {
        this.namespace = namespace;
    }

    List<Route<?>> all() {
        return List.of(
                Route.of(
                        "/namespace/summary",
                        "What a path is, and how much is below it",
                        Summary.class,
                        request -> namespace.read(view -> summary(view, view.followLinks(PATH.in(request)))),
                        PATH),
                usageAt("/namespace/usage"),
                usageAt("/namespace/du"),
                Route.of(
                        "/namespace/quota",
                        "Space quota of a volume or bucket, and its use",
                        Quota.class,
                        request -> namespace.read(view -> quota(view, view.followLinks(PATH.in(request)))),
                        PATH),
                Route.of(
                        "/namespace/dist",
                        "Numbers of keys under 1 KB, under 2 KB, under 4 KB and so on",
                        Distribution.class,
                        request -> namespace.read(view -> distribution(view, view.followLinks(PATH.in(request)))),
                        PATH));
    }

    private Route<Usage> usageAt(String path) {
        return Route.of(
                path,
                "Size of a path, and the largest entries in it",
                Usage.class,
                request -> namespace.read(view -> usage(view, request)),
                PATH,
                FILES,
                REPLICA,
                SORT,
                Parameter.LIMIT);
    }

    enum Status {
        OK,
        PATH_NOT_FOUND,
        TYPE_NOT_APPLICABLE
    }

    enum Type {
        ROOT,
        VOLUME,
        BUCKET,
        DIRECTORY,
        KEY,
        UNKNOWN
    }

    record Summary(Status status, String path, Type type, Counts countStats) {}

    record Counts(long numVolume, long numBucket, long numDir, long numKey) {}

    private static Summary summary(NamespaceView view, String path) {
        Directory directory = view.directory(path).orElse(null);
        if (directory == null) {
            boolean isKey = view.key(path).isPresent();
            return new Summary(
                    isKey ? Status.OK : Status.PATH_NOT_FOUND,
                    path,
                    isKey ? Type.KEY : Type.UNKNOWN,
                    new Counts(-1, -1, -1, -1));
        }
        Type type = List.of(Type.ROOT, Type.VOLUME, Type.BUCKET, Type.DIRECTORY).get(Math.min(directory.depth(), 3));
        long buckets = type == Type.ROOT
                ? view.total(Source.BUCKETS).getCount()
                : view.rows()
                        .get(OmTables.VOLUMES, directory.path())
                        .map(Volume::getUsedNamespace)
                        .orElse(-1L);
        return new Summary(
                Status.OK,
                directory.path(),
                type,
                new Counts(
                        type == Type.ROOT ? view.total(Source.VOLUMES).getCount() : -1,
                        buckets,
                        directory.amount().getDirectories(),
                        directory.amount().getCount()));
    }

    /**
     * @param sizeDirectKey of the keys that are in no subdirectory
     * @param truncated only the first entries by name were compared, so larger ones may be missing
     * @param snapshotUsedBytes what only snapshots hold, with all copies; the other sizes leave these bytes out
     */
    record Usage(
            Status status,
            String path,
            long size,
            long sizeWithReplica,
            long keys,
            long sizeDirectKey,
            long subPathCount,
            boolean truncated,
            List<SubPath> subPaths,
            long snapshotUsedBytes) {}

    record SubPath(String path, long size, long sizeWithReplica, long keys, boolean isKey) {}

    private static Usage usage(NamespaceView view, Map<String, String> request) {
        String path = view.followLinks(PATH.in(request));
        Directory directory = view.directory(path).orElse(null);
        if (directory == null) {
            return view.key(path)
                    .map(key -> new Usage(
                            Status.OK,
                            path,
                            key.getLength(),
                            Quotas.replicatedBytes(key),
                            1,
                            -1,
                            0,
                            false,
                            List.of(),
                            -1))
                    .orElse(new Usage(Status.PATH_NOT_FOUND, path, -1, -1, -1, -1, 0, false, List.of(), -1));
        }
        List<SubPath> entries = new ArrayList<>();
        for (Directory child : view.children(directory, MOST_COMPARED + 1)) {
            Amount below = child.amount();
            entries.add(
                    new SubPath(child.path(), below.getBytes(), below.getReplicatedBytes(), below.getCount(), false));
        }
        Amount amount = directory.amount();
        boolean whole = entries.size() <= MOST_COMPARED;
        long direct = whole
                ? amount.getBytes() - entries.stream().mapToLong(SubPath::size).sum()
                : -1;
        if (FILES.in(request)) {
            whole &= view.keysIn(
                    directory,
                    MOST_COMPARED,
                    (name, key) ->
                            entries.add(new SubPath(name, key.getLength(), Quotas.replicatedBytes(key), 1, true)));
        }
        return new Usage(
                Status.OK,
                directory.path(),
                amount.getBytes(),
                amount.getReplicatedBytes(),
                amount.getCount(),
                direct,
                entries.size(),
                !whole,
                entries.stream()
                        .sorted(Comparator.comparingLong(SubPath::size).reversed())
                        .limit(Parameter.LIMIT.in(request))
                        .toList(),
                directory.depth() <= 2 ? view.snapshotBytes(directory) : -1);
    }

    record Quota(Status status, long allowed, long used) {}

    private static Quota quota(NamespaceView view, String path) {
        Directory directory =
                view.directory(path).filter(found -> found.depth() <= 2).orElse(null);
        if (directory == null) {
            return new Quota(unfit(view, path), -1, -1);
        }
        if (directory.depth() == 2) {
            Bucket bucket = view.rows().get(OmTables.BUCKETS, directory.path()).orElseThrow();
            return new Quota(Status.OK, BucketRoutes.quota(bucket.getSpaceQuota()), bucket.getUsedBytes());
        }
        long allowed = view.rows()
                .get(OmTables.VOLUMES, directory.path())
                .map(Volume::getSpaceQuota)
                .orElse(0L);
        return new Quota(
                Status.OK, BucketRoutes.quota(allowed), directory.amount().getReplicatedBytes());
    }

    record Distribution(Status status, List<Long> dist) {}

    private static Distribution distribution(NamespaceView view, String path) {
        Directory directory = view.directory(path).orElse(null);
        if (directory == null) {
            return new Distribution(unfit(view, path), List.of());
        }
        List<Long> classes = new ArrayList<>(directory.amount().getSizeClassesList());
        classes.addAll(Collections.nCopies(Math.max(0, SIZE_CLASSES - classes.size()), 0L));
        return new Distribution(Status.OK, classes);
    }

    private static Status unfit(NamespaceView view, String path) {
        return view.directory(path).isPresent() || view.key(path).isPresent()
                ? Status.TYPE_NOT_APPLICABLE
                : Status.PATH_NOT_FOUND;
    }
}
