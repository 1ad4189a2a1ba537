package io.ozone.client;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.ozone.wire.om.PartRun;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.ToLongFunction;

/** The parts of a key. Each is made when it is asked for, because a read needs one or two of 10,000. */
final class KeyParts extends AbstractList<KeyPart> implements RandomAccess {
    private final List<PartRun> runs;
    /** For each run and for the end: the index and the offset of its first part. */
    private final int[] indexes;

    private final long[] offsets;

    KeyParts(List<PartRun> runs) {
        this.runs = runs;
        indexes = new int[runs.size() + 1];
        offsets = new long[runs.size() + 1];
        for (int i = 0; i < runs.size(); i++) {
            indexes[i + 1] = indexes[i] + runs.get(i).getCount();
            offsets[i + 1] = offsets[i] + runs.get(i).getCount() * runs.get(i).getLength();
        }
    }

    /** The last part whose ascending property is at most this value. */
    static Optional<KeyPart> floor(List<KeyPart> parts, ToLongFunction<KeyPart> property, long value) {
        int found = Collections.binarySearch(Lists.transform(parts, property::applyAsLong), value);
        return found == -1 ? Optional.empty() : Optional.of(parts.get(found >= 0 ? found : -found - 2));
    }

    @Override
    public int size() {
        return indexes[runs.size()];
    }

    @Override
    public KeyPart get(int index) {
        int found = Arrays.binarySearch(indexes, Objects.checkIndex(index, size()));
        int at = found >= 0 ? found : -found - 2;
        PartRun run = runs.get(at);
        int inRun = index - indexes[at];
        String checksum = Base64.getEncoder()
                .encodeToString(value(run.getChecksums(), run, inRun).toByteArray());
        return new KeyPart(
                run.getFirstNumber() + inRun,
                offsets[at] + inRun * run.getLength(),
                run.getLength(),
                run.getChecksumName().isEmpty() ? "" : run.getChecksumName() + ":" + checksum,
                value(run.getNonces(), run, inRun));
    }

    private static ByteString value(ByteString values, PartRun run, int index) {
        int width = values.size() / run.getCount();
        return values.substring(index * width, (index + 1) * width);
    }
}
