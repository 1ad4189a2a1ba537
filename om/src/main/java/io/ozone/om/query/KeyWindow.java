package io.ozone.om.query;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.LookupRange;
import io.ozone.wire.om.PartRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Cuts a key's row down to what a reader of one range needs, so that the answer does not grow with the key. */
public final class KeyWindow {
    /** With a token and the widest erasure code, a location takes about 2 KB. */
    private static final int PAGE_BLOCKS = 2_000;

    private static final int LEAST_CACHED_BLOCKS = 1_000;

    /** By identity. The store keeps large rows decoded, so their lookups bring the same object. */
    private static final Cache<Key, long[]> BLOCK_STARTS =
            Caffeine.newBuilder().weakKeys().build();

    private final Key key;
    private long from;
    private long to;

    private KeyWindow(Key key, LookupRange range) {
        this.key = key;
        long length = key.getLength();
        from = range.getOffset() < 0 ? Math.max(0, length + range.getOffset()) : Math.min(length, range.getOffset());
        to = range.getLength() <= 0 ? length : from + Math.min(length - from, range.getLength());
        long start = 0;
        for (PartRun run : key.getPartsList()) {
            long index = (long) range.getPartNumber() - run.getFirstNumber();
            if (index >= 0 && index < run.getCount()) {
                from = start + index * run.getLength();
                to = from + run.getLength();
            }
            start += run.getCount() * run.getLength();
        }
    }

    public static void narrow(KeyInfo.Builder info, LookupRange range) {
        if (info.getKey().getBlocksCount() > 1) {
            new KeyWindow(info.getKey(), range).narrow(info);
        }
    }

    private void narrow(KeyInfo.Builder info) {
        long[] starts =
                key.getBlocksCount() < LEAST_CACHED_BLOCKS ? starts(key) : BLOCK_STARTS.get(key, KeyWindow::starts);
        int found = Arrays.binarySearch(starts, from);
        int first = found >= 0 ? found : -found - 2;
        int end = first;
        while (end < key.getBlocksCount() && end - first < PAGE_BLOCKS && starts[end] < to) {
            end++;
        }
        info.setLocatedFrom(starts[first])
                .setUnlocatedBytes(Math.max(0, to - starts[end]))
                .setKey(key.toBuilder()
                        .clearBlocks()
                        .addAllBlocks(key.getBlocksList().subList(first, end))
                        .clearParts()
                        .addAllParts(parts()));
    }

    /** The offset of each block, and then the key's length. */
    private static long[] starts(Key key) {
        long[] starts = new long[key.getBlocksCount() + 1];
        for (int i = 0; i < key.getBlocksCount(); i++) {
            starts[i + 1] = starts[i] + key.getBlocks(i).getLength();
        }
        return starts;
    }

    /** All parts keep their numbers and lengths. */
    private List<PartRun> parts() {
        List<PartRun> runs = new ArrayList<>();
        long start = 0;
        for (PartRun run : key.getPartsList()) {
            long length = Math.max(1, run.getLength());
            int first = (int) Math.max(0, Math.min(run.getCount(), Math.floorDiv(from - start, length)));
            int end = (int) Math.max(0, Math.min(run.getCount(), Math.floorDiv(to - start, length) + 1));
            runs.add(bare(run, 0, first).build());
            runs.add(bare(run, first, end)
                    .setChecksumName(run.getChecksumName())
                    .setChecksums(slice(run.getChecksums(), run, first, end))
                    .setNonces(slice(run.getNonces(), run, first, end))
                    .build());
            runs.add(bare(run, end, run.getCount()).build());
            start += run.getCount() * run.getLength();
        }
        runs.removeIf(run -> run.getCount() == 0);
        return runs;
    }

    private static PartRun.Builder bare(PartRun run, int first, int end) {
        return PartRun.newBuilder()
                .setFirstNumber(run.getFirstNumber() + first)
                .setCount(end - first)
                .setLength(run.getLength());
    }

    private static ByteString slice(ByteString values, PartRun run, int first, int end) {
        int width = values.size() / run.getCount();
        return values.substring(first * width, end * width);
    }
}
