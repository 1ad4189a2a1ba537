package io.ozone.simulation.cluster;

import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Files that are synced, read meanwhile, taken from their writers and appended to. Each must always be a beginning of
 * its planned bytes, with all that a sync or a recovery has acknowledged.
 */
final class Logs {
    private static final String BUCKET = "logs";
    private static final int FILES = 4;

    private final Cluster cluster;
    private final Tolerance tolerance;
    private final Random random;
    private final Journal journal;
    private final List<Log> logs = new ArrayList<>();
    private final List<String> unwanted = new ArrayList<>();
    private int names;

    private final class Log {
        final String path = "directory/log" + names++;
        final byte[] bytes = new byte[Plan.LONGEST_VALUE];
        long acknowledged;

        Log() {
            new Random(names).nextBytes(bytes);
        }

        void acknowledge(long length) {
            acknowledged = Math.max(acknowledged, length);
        }
    }

    Logs(Cluster cluster, Tolerance tolerance) {
        this.cluster = cluster;
        this.tolerance = tolerance;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    static void createBucket(OzoneClient client) {
        client.createBucket(
                Cluster.VOLUME, BUCKET, BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
    }

    /** One life of a writer, which ends with a close, an abort or a crash. */
    void write() {
        if (logs.size() < FILES) {
            logs.add(new Log());
        }
        Log log = logs.get(random.nextInt(logs.size()));
        try (OzoneClient client = cluster.connect()) {
            OzoneBucket bucket = client.bucket(Cluster.VOLUME, BUCKET);
            if (log.acknowledged == log.bytes.length) {
                retire(bucket, log);
                return;
            }
            KeyOutputStream out = log.acknowledged > 0
                    ? bucket.files().append(log.path)
                    : bucket.files()
                            .create(
                                    log.path,
                                    PutOptions.DEFAULT.withReplication(cluster.plan
                                            .replications()
                                            .get(random.nextInt(
                                                    cluster.plan.replications().size()))),
                                    true,
                                    false);
            write(log, out);
        } catch (OzoneException | IOException e) {
            journal.detail("the writer of %s has failed: %s", log.path, e.getMessage());
        }
    }

    private void write(Log log, KeyOutputStream out) throws IOException {
        journal.count(out.start() > 0 ? "appends" : "logs");
        int end = (int) out.start();
        requireLength(log, end, log.acknowledged);
        do {
            int length =
                    Math.min(log.bytes.length - end, 1 + random.nextInt(Plan.oneOf(random, 300, 300, 1_000, 9_000)));
            out.write(log.bytes, end, length);
            end += length;
            if (random.nextInt(5) > 0) {
                out.sync();
                log.acknowledge(end);
                journal.count("syncs");
                journal.detail("%s has %d synced bytes", log.path, end);
            }
            Scheduler.delay(Duration.ofMillis(random.nextInt(Plan.oneOf(random, 10, 10_000))));
        } while (end < log.bytes.length && random.nextInt(10) > 0);
        if (random.nextInt(4) == 0) {
            out.close();
            log.acknowledge(end);
        } else if (random.nextInt(3) == 0) {
            out.abort();
        }
    }

    /** Reads or recovers a file, whose writer may be alive. */
    void inspect(OzoneClient client) {
        if (logs.isEmpty()) {
            return;
        }
        Log log = logs.get(random.nextInt(logs.size()));
        OzoneBucket bucket = client.bucket(Cluster.VOLUME, BUCKET);
        Duration start = Scheduler.elapsed();
        try {
            check(bucket, log, random.nextInt(3) == 0);
        } catch (OzoneException | IOException e) {
            journal.detail("%s can't be read: %s", log.path, e.getMessage());
            if (logs.contains(log) && tolerance.holdsSince(start) && !cluster.plan.severe() && !lacksProof(e, start)) {
                journal.violation("%s can't be read (%s) although the faults are tolerable", log.path, e.getMessage());
            }
        }
    }

    /** Copies of one member's replica prove a file's length only if all replicas answer. */
    private boolean lacksProof(Exception failure, Duration start) {
        String message = String.valueOf(failure.getMessage());
        Optional<Long> container = Journal.containerIn(message).filter(any -> message.contains("prove its length"));
        if (container.isEmpty()) {
            return false;
        }
        List<Census.Replica> replicas = new Census(cluster, container.get()::equals).replicas();
        Predicate<Census.Replica> isSilent = replica -> tolerance.wasDisturbedSince(replica.datanode, start);
        List<String> origins = replicas.stream()
                .filter(replica -> replica.served && !isSilent.test(replica))
                .map(Census.Replica::origin)
                .toList();
        return replicas.stream().anyMatch(isSilent)
                && origins.size() > 1
                && Set.copyOf(origins).size() == 1;
    }

    /** Recovers, reads and deletes all files. Returns what keeps it from that. */
    Optional<String> finish() {
        try (OzoneClient client = cluster.connect()) {
            OzoneBucket bucket = client.bucket(Cluster.VOLUME, BUCKET);
            for (Log log : List.copyOf(logs)) {
                retire(bucket, log);
            }
            bucket.deleteAll(unwanted);
            return Optional.empty();
        } catch (OzoneException | IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    private void retire(OzoneBucket bucket, Log log) throws IOException {
        check(bucket, log, true);
        logs.remove(log);
        unwanted.add(log.path);
        bucket.deleteAll(List.of(log.path));
    }

    private void check(OzoneBucket bucket, Log log, boolean recover) throws IOException {
        long least = log.acknowledged;
        try {
            if (recover) {
                long length = bucket.files().recoverLease(log.path).length();
                journal.count("recoveries");
                journal.detail("%s is recovered with %d bytes", log.path, length);
                requireLength(log, length, least);
                log.acknowledge(length);
            }
            KeyInfo file = bucket.lookup(log.path);
            requireLength(log, file.length(), least);
            try (KeyInputStream in = bucket.get(file, 0, file.length())) {
                if (!Arrays.equals(in.readAllBytes(), Arrays.copyOf(log.bytes, (int) file.length()))) {
                    journal.violation("%s returns wrong bytes", log.path);
                }
            }
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.KEY_NOT_FOUND) {
                throw e;
            }
            requireLength(log, 0, least);
        }
    }

    private void requireLength(Log log, long length, long least) {
        if (length < least && logs.contains(log)) {
            journal.violation("%s has %d bytes, but %d were acknowledged", log.path, length, least);
        }
    }
}
