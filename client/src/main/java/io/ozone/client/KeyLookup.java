package io.ozone.client;

import io.ozone.common.block.Origins;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Pipeline;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.OmQuery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Looks one version of a key up. OM sends the locations of a long key in pages. */
final class KeyLookup {
    private static final int MAX_ATTEMPTS = 5;

    private final OmCalls om;
    private final LookupKeyQuery query;
    private final long snapshotNumber;

    /**
     * @param versionId empty = the newest
     * @param snapshotNumber as in {@link OmQuery}
     */
    KeyLookup(OmCalls om, String volume, String bucket, String key, String versionId, long snapshotNumber) {
        this.snapshotNumber = snapshotNumber;
        this.om = om;
        this.query = LookupKeyQuery.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setVersionId(versionId)
                .build();
    }

    KeyInfo head() {
        return key(ask(query.toBuilder().setHead(true)), List.of());
    }

    /** All pages are fetched at once, so a reader can continue after its key was renamed. */
    KeyInfo locate(ReadRange range) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            var first = ask(query.toBuilder().setRange(range.toWire()));
            List<BlockLocation> locations = new ArrayList<>();
            if (first.getLocatedFrom() > 0) {
                locations.add(BlockLocation.newBuilder()
                        .setBlock(Block.newBuilder().setLength(first.getLocatedFrom()))
                        .build());
            }
            locations.addAll(locations(first));
            if (addPages(first.getKey(), locations, first.getUnlocatedBytes())) {
                // The last block of a synced file may have grown since the first page.
                long length = Math.max(first.getKey().getLength(), length(locations));
                return key(
                        length == first.getKey().getLength()
                                ? first
                                : first.toBuilder()
                                        .setKey(first.getKey().toBuilder().setLength(length))
                                        .build(),
                        locations);
            }
        }
        throw ErrorCode.BUSY.failure(
                "Key '%s' was replaced during each of %d lookups; try again", query.getKey(), MAX_ATTEMPTS);
    }

    /** Pages overlap by one block. Returns false when that block shows that the key was replaced. */
    private boolean addPages(Key key, List<BlockLocation> locations, long bytes) {
        long end = length(locations) + bytes;
        for (long located = end - bytes; located < end; located = length(locations)) {
            Block last = locations.get(locations.size() - 1).getBlock();
            var answer = ask(query.toBuilder()
                    .setRange(ReadRange.of(located - 1, end - located + 1).toWire()));
            List<BlockLocation> page = locations(answer);
            if (answer.getKey().getReopenedId() != key.getReopenedId()
                    || page.size() < 2
                    || !Origins.content(page.get(0).getBlock()).equals(Origins.content(last))) {
                return false;
            }
            locations.addAll(page.subList(1, page.size()));
        }
        return true;
    }

    /** The first page of a range, after OM has asked SCM for one container again. */
    List<BlockLocation> refresh(ReadRange range, long container) {
        return locations(ask(query.toBuilder().setRange(range.toWire()).addRefreshContainers(container)));
    }

    static long length(List<BlockLocation> locations) {
        long length = 0;
        for (BlockLocation location : locations) {
            length += location.getBlock().getLength();
        }
        return length;
    }

    /** OM sends the pipeline of each container once. */
    private static List<BlockLocation> locations(io.ozone.wire.om.KeyInfo page) {
        Map<Long, Pipeline> pipelines = new HashMap<>();
        List<BlockLocation> locations = new ArrayList<>(page.getLocationsCount());
        for (BlockLocation location : page.getLocationsList()) {
            Pipeline earlier =
                    pipelines.putIfAbsent(location.getBlock().getId().getContainerId(), location.getPipeline());
            locations.add(
                    earlier == null || location.hasPipeline()
                            ? location
                            : location.toBuilder().setPipeline(earlier).build());
        }
        return locations;
    }

    private io.ozone.wire.om.KeyInfo ask(LookupKeyQuery.Builder lookup) {
        var found = om.query(
                        OmQuery.newBuilder().setSnapshotNumber(snapshotNumber).setLookupKey(lookup))
                .getKey();
        if (found.getKey().getDeleteMarker()) {
            throw new DeleteMarkerException(
                    query.getVersionId().isEmpty() ? ErrorCode.KEY_NOT_FOUND : ErrorCode.IS_DELETE_MARKER,
                    "Version " + found.getVersionId() + " of key " + query.getKey() + " in " + query.getVolume() + "/"
                            + query.getBucket() + " is a delete marker",
                    found.getVersionId(),
                    found.getKey().getModifiedMillis());
        }
        return found;
    }

    private KeyInfo key(io.ozone.wire.om.KeyInfo found, List<BlockLocation> locations) {
        return Rows.key(query.getVolume(), query.getBucket(), query.getKey(), found, locations);
    }
}
