package io.ozone.integration.site;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.ozone.client.BucketOptions;
import io.ozone.client.BucketSnapshots;
import io.ozone.client.PutOptions;
import io.ozone.client.SnapshotInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The users of the source. Each step is one atomic change, so the model sees every state. */
abstract sealed class Workload permits FlatWorkload, TreeWorkload {
    /** Three such rows fill a page of a listing, so pages end at every kind of place. */
    private static final int BULKY_BYTES = 400_000;

    final Random random;
    private final boolean isBulky;
    private int serial;

    Workload(Random random) {
        this.random = random;
        this.isBulky = random.nextInt(3) == 0;
    }

    abstract BucketOptions options();

    /** Returns what it has done. */
    abstract String changeKeys(Site site, BucketView present) throws IOException;

    /** Gives up the files that are open. */
    void leave() {}

    /** Returns what it has done. Users also try what the bucket's content forbids. */
    final String step(Site site, BucketView present) {
        try {
            return random.nextInt(10) == 0
                    ? useSnapshots(site.bucket().snapshots(), present)
                    : changeKeys(site, present);
        } catch (IOException | OzoneException e) {
            ErrorCode code = Throwables.getCausalChain(e).stream()
                    .filter(OzoneException.class::isInstance)
                    .map(cause -> ((OzoneException) cause).code())
                    .findFirst()
                    .orElse(ErrorCode.IO_ERROR);
            if (!isUsersFault(code)) {
                throw new AssertionError("The source has refused a change", e);
            }
            return "refused: " + code;
        }
    }

    abstract boolean isUsersFault(ErrorCode code);

    private String useSnapshots(BucketSnapshots snapshots, BucketView present) {
        List<SnapshotInfo> all = snapshots.list("user-", "", 0).items();
        if (all.isEmpty() || random.nextInt(3) == 0) {
            return "snapshot " + snapshots.create("user-" + next()).name();
        }
        String name = pick(all).name();
        if (random.nextInt(3) == 0) {
            snapshots.delete(name);
            return "delete snapshot " + name;
        }
        String scope = present.names().isEmpty() || random.nextBoolean()
                ? ""
                : pick(present.names().keySet());
        snapshots.restore(name, scope);
        return "restore " + name + " " + scope;
    }

    final int next() {
        return ++serial;
    }

    /** Differs from all earlier ones, unless it is empty. Some are longer than a piece of the copier. */
    final ByteString content() {
        return ByteString.copyFromUtf8("<%03d>".formatted(next()).repeat(random.nextInt(5)));
    }

    final PutOptions putOptions() {
        String value = next() + (isBulky && random.nextBoolean() ? "x".repeat(BULKY_BYTES) : "");
        return random.nextInt(4) == 0 ? PutOptions.DEFAULT : PutOptions.DEFAULT.withMetadata(Map.of("m", value));
    }

    final <T> T pick(Collection<T> all) {
        return List.copyOf(all).get(random.nextInt(all.size()));
    }
}
