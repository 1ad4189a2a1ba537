package io.ozone.om.background;

import io.ozone.common.erasure.Schemes;
import io.ozone.om.rewrite.Conversion;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.TransitionKeysCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Collects the due transitions on one page of a bucket, and proposes them. */
@NullMarked
final class Transitions {
    /** S3 leaves smaller objects in their class. */
    private static final long LEAST_LENGTH = 128 << 10;

    /** Rows and blocks of one command. */
    private static final int COMMAND_WORK = 500;

    private final Proposals proposals;
    private final Supplier<Optional<Conversion>> conversion;
    private final List<TransitionKeysCommand.Builder> commands = new ArrayList<>();
    private int work;

    /** @param conversion asked only when a transition is due; empty = none can begin now */
    Transitions(Proposals proposals, Supplier<Optional<Conversion>> conversion) {
        this.proposals = proposals;
        this.conversion = conversion;
    }

    /** Whether a transition could change the key. Any erasure code counts as STANDARD_IA. */
    boolean concern(Key key) {
        return !Schemes.isStriped(key.getReplication()) && key.getLength() >= LEAST_LENGTH;
    }

    void add(String volume, String bucket, long lifecycleId, KeyRow name, Key key) {
        Conversion wanted = conversion.get().orElse(null);
        if (wanted == null || key.getLength() < wanted.leastStriped()) {
            return;
        }
        if (commands.isEmpty() || work >= COMMAND_WORK) {
            work = 0;
            commands.add(TransitionKeysCommand.newBuilder()
                    .setVolume(volume)
                    .setBucket(bucket)
                    .setLifecycleId(lifecycleId)
                    .setReplication(wanted.target()));
        }
        work += 1 + key.getBlocksCount();
        commands.getLast().addRowsBuilder().setRow(name).setUpdateId(key.getUpdateId());
    }

    void propose() throws InterruptedException {
        List<TransitionKeysCommand.Builder> page = List.copyOf(commands);
        commands.clear();
        for (TransitionKeysCommand.Builder command : page) {
            proposals.propose(OmCommand.newBuilder().setTransitionKeys(command).build(), LifecycleExpiry.OVERTAKEN);
        }
    }
}
