package io.ozone.simulation.cluster;

import com.google.protobuf.ByteString;
import io.ozone.client.DataChecksum;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.simulation.cluster.Ledger.Key;
import io.ozone.simulation.cluster.Ledger.Value;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.wire.Checksum;
import io.ozone.wire.Replication;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Writes, replaces, deletes and reads keys through the Java client. */
final class Client {
    private static final int KEYS = 30;

    private final OzoneBucket bucket;
    private final Plan plan;
    private final Ledger ledger;
    private final Tolerance tolerance;
    private final Random random;
    private final Journal journal;
    private boolean streams = true;

    Client(Cluster cluster, Ledger ledger, Tolerance tolerance) {
        this.bucket = cluster.connect().bucket(Cluster.VOLUME, Cluster.BUCKET);
        this.plan = cluster.plan;
        this.ledger = ledger;
        this.tolerance = tolerance;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    /** Streams pause in the middle, so their blocks rarely meet. */
    Client withStreams(boolean allowed) {
        streams = allowed;
        return this;
    }

    void step() {
        List<Key> free = ledger.keys().stream()
                .filter(key -> !key.busy && key.value != Ledger.ABSENT)
                .toList();
        boolean old = random.nextInt(KEYS) < Math.min(free.size(), KEYS * 3 / 4);
        Key key = old ? free.get(random.nextInt(free.size())) : ledger.newKey();
        key.busy = true;
        key.kept |= old && !readWithinTolerance(key);
        if (!old) {
            change(key, ledger.newValue());
            key.kept |= random.nextInt(8) == 0;
        } else if (!key.kept && random.nextDouble() < plan.changeShare()) {
            change(key, random.nextBoolean() ? Ledger.ABSENT : ledger.newValue());
        }
        key.busy = false;
    }

    void change(Key key, Value next) {
        change(key, next, anyReplication(), Duration.ZERO);
    }

    /** @param pause between two blocks of the write */
    void change(Key key, Value next, Replication replication, Duration pause) {
        ledger.begin(key, next);
        try {
            if (next == Ledger.ABSENT) {
                bucket.delete(key.name);
            } else {
                put(key, next, replication, pause);
            }
            ledger.end(key, true);
            journal.detail("%s has %s", key.name, next);
        } catch (OzoneException | IOException e) {
            ledger.end(key, false);
            journal.detail("%s may have %s: %s", key.name, next, e.getMessage());
        }
        try {
            journal.detail("%s is in %s", key.name, lookUp(key).map(any -> key.value.blocks));
        } catch (OzoneException e) {
            journal.detail("the blocks of %s are not known: %s", key.name, e.getMessage());
        }
    }

    /** Keeps a key open with a finished block, as an upload over a slow line does. */
    void upload() {
        Key key = ledger.newKey();
        key.busy = true;
        key.kept = random.nextBoolean();
        change(key, ledger.newValue(), anyReplication(), Duration.ofSeconds(random.nextInt(50)));
        key.busy = false;
    }

    private Replication anyReplication() {
        return plan.replications().get(random.nextInt(plan.replications().size()));
    }

    private void put(Key key, Value value, Replication replication, Duration pause) throws IOException {
        PutOptions options = PutOptions.DEFAULT.withReplication(replication).withEtag(Integer.toString(value.number));
        byte[] bytes = value.bytes();
        if (pause.isZero() && (!streams || random.nextBoolean())) {
            bucket.put(key.name, ByteString.copyFrom(bytes), options);
            return;
        }
        bucket.write(key.name, options, out -> {
            int first = random.nextInt(bytes.length);
            out.write(bytes, 0, first);
            if (!pause.isZero()) {
                out.sealBlock();
            }
            // Faults hit in the middle of a block.
            Scheduler.delay(pause.plusMillis(random.nextInt(2_000)));
            out.write(bytes, first, bytes.length - first);
        });
    }

    private boolean readWithinTolerance(Key key) {
        Duration start = Scheduler.elapsed();
        // The blocks that a slow reader has looked up may be replaced and freed.
        Duration pause = Duration.ofSeconds(plan.rewrites() && random.nextInt(12) == 0 ? 150 : 0);
        Optional<String> failure = read(key, random.nextInt(3) == 0, pause);
        boolean settled = key.pending == null || key.pending == key.value;
        if (settled && !ledger.isGivenUp(key) && tolerance.holdsSince(start)) {
            journal.count("reads that must succeed");
            failure.ifPresent(reason -> journal.violation("%s although the faults are tolerable", reason));
        }
        return failure.isEmpty();
    }

    /** Returns why the key can't be read. Wrong results are violations. */
    Optional<String> read(Key key, boolean onlyPart) {
        return read(key, onlyPart, Duration.ZERO);
    }

    private Optional<String> read(Key key, boolean onlyPart, Duration pause) {
        try {
            Optional<KeyInfo> found = lookUp(key);
            if (found.isPresent()) {
                List<Ledger.BlockName> before = key.value.blocks;
                if (!pause.isZero()) {
                    Scheduler.delay(pause);
                }
                if (!before.equals(key.value.blocks)) {
                    journal.count("reads of replaced blocks");
                }
                byte[] bytes = key.value.bytes();
                int from = onlyPart ? random.nextInt(bytes.length) : 0;
                int to = onlyPart ? random.nextInt(from, bytes.length) + 1 : bytes.length;
                // The checksums come first, because a read would wait for lagging replicas in their place.
                if (onlyPart) {
                    checkChecksums(key, found.get(), bytes);
                }
                try (KeyInputStream in = bucket.get(found.get(), from, to - from)) {
                    if (found.get().length() != bytes.length || !delivers(in, Arrays.copyOfRange(bytes, from, to))) {
                        journal.violation("%s returns wrong bytes from %s", key.name, key.value.blocks);
                    }
                }
            }
            return Optional.empty();
        } catch (OzoneException | IOException e) {
            return Optional.of("%s in %s can't be read (%s)".formatted(key.name, key.value.blocks, e.getMessage()));
        }
    }

    /** Hadoop compares copies of a file by the stored checksums. */
    private void checkChecksums(Key key, KeyInfo info, byte[] bytes) {
        List<DataChecksum> stored = bucket.checksums(info);
        journal.count("checksums");
        boolean right = stored.stream().mapToLong(DataChecksum::length).sum() == bytes.length;
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        for (int i = 0; right && i < stored.size(); i++) {
            Checksum sum = stored.get(i).checksum();
            int length = (int) stored.get(i).length();
            right = Checksums.compute(sum.getType(), sum.getBytesPerChecksum(), rest.slice(rest.position(), length))
                            .equals(sum)
                    && sum.getType().name().equals("CHECKSUM_" + plan.settings().get("ozone.client.checksum.type"));
            rest.position(rest.position() + length);
        }
        if (!right) {
            journal.violation("%s has wrong checksums in %s", key.name, key.value.blocks);
        }
    }

    /** Compares each piece when it arrives, because an error after wrong bytes comes too late. */
    private static boolean delivers(KeyInputStream in, byte[] wanted) throws IOException {
        byte[] piece = new byte[3_000];
        int done = 0;
        for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
            if (done + count > wanted.length || !Arrays.equals(piece, 0, count, wanted, done, done + count)) {
                return false;
            }
            done += count;
        }
        return done == wanted.length;
    }

    private Optional<KeyInfo> lookUp(Key key) {
        KeyInfo found;
        try {
            found = bucket.lookup(key.name);
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.VOLUME_NOT_FOUND || e.code() == ErrorCode.BUCKET_NOT_FOUND) {
                journal.violation("OM has forgotten the bucket: %s", e.getMessage());
            }
            if (e.code() != ErrorCode.KEY_NOT_FOUND) {
                throw e;
            }
            found = null;
        }
        return ledger.observe(key, found) == null ? Optional.empty() : Optional.ofNullable(found);
    }
}
