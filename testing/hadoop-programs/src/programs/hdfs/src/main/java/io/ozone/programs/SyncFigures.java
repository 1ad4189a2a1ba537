package io.ozone.programs;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** Measures hsync on two file systems. Each measurement runs on both before the next measurement starts. */
public final class SyncFigures {
    private static final int RECORD_BYTES = 1024;
    private static final int THREADS = 8;
    private static final int ROUNDS = 3;
    private static final long WARM_UP_READ_BYTES = 4L << 30;
    private static final byte[] RECORD = new byte[RECORD_BYTES];

    static {
        new Random(1).nextBytes(RECORD);
    }

    private final FileSystem files;
    private final Path directory;

    private interface Measurement {
        double on(SyncFigures system) throws Exception;
    }

    private record Cost(double firstMillis, double lastMillis) {}

    private SyncFigures(String uri) throws IOException {
        directory = new Path(uri);
        files = directory.getFileSystem(new Configuration());
    }

    /** @param arguments directories in Ozone and in HDFS, then the syncs of the warm-up, a round and the long run */
    public static void main(String[] arguments) throws Exception {
        SyncFigures ozone = new SyncFigures(arguments[0]);
        SyncFigures hdfs = new SyncFigures(arguments[1]);
        int warmUp = Integer.parseInt(arguments[2]);
        int round = Integer.parseInt(arguments[3]);
        int longRun = Integer.parseInt(arguments[4]);
        for (SyncFigures system : List.of(ozone, hdfs)) {
            system.syncRate(1, warmUp);
            system.syncRate(THREADS, warmUp);
        }
        System.out.printf(Locale.ROOT, "| %-32s | %10s | %10s | %10s |%n", "", "Ozone", "HDFS", "Ozone/HDFS");
        compare("hsync/s, 1 thread", ozone, hdfs, system -> system.syncRate(1, round));
        compare("hsync/s, " + THREADS + " threads", ozone, hdfs, system -> system.syncRate(THREADS, round));

        Cost ours = ozone.writeSynced(longRun);
        Cost theirs = hdfs.writeSynced(longRun);
        print("ms/hsync, first tenth of " + longRun, ours.firstMillis, theirs.firstMillis);
        print("ms/hsync, last tenth", ours.lastMillis, theirs.lastMillis);
        print("last / first", ours.lastMillis / ours.firstMillis, theirs.lastMillis / theirs.firstMillis);

        for (SyncFigures system : List.of(ozone, hdfs)) {
            system.writeAtOnce(longRun);
            // These reads warm up the JVMs and the page cache.
            for (long read = 0; read < WARM_UP_READ_BYTES; read += (long) longRun * RECORD_BYTES) {
                system.readRate("synced", longRun);
                system.readRate("plain", longRun);
            }
        }
        double[] synced = compare("read MB/s, synced file", ozone, hdfs, system -> system.readRate("synced", longRun));
        double[] plain =
                compare("read MB/s, written at once", ozone, hdfs, system -> system.readRate("plain", longRun));
        print("synced / written at once", synced[0] / plain[0], synced[1] / plain[1]);
    }

    /** Prints and returns the medians of alternating rounds. */
    private static double[] compare(String name, SyncFigures ozone, SyncFigures hdfs, Measurement measurement)
            throws Exception {
        double[] ours = new double[ROUNDS];
        double[] theirs = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            ours[i] = measurement.on(ozone);
            theirs[i] = measurement.on(hdfs);
        }
        Arrays.sort(ours);
        Arrays.sort(theirs);
        print(name, ours[ROUNDS / 2], theirs[ROUNDS / 2]);
        return new double[] {ours[ROUNDS / 2], theirs[ROUNDS / 2]};
    }

    private static void print(String name, double ozone, double hdfs) {
        System.out.printf(Locale.ROOT, "| %-32s | %10.2f | %10.2f | %10.2f |%n", name, ozone, hdfs, ozone / hdfs);
    }

    private double syncRate(int threads, int syncs) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try (FSDataOutputStream out = files.create(new Path(directory, "rate"))) {
            // The first sync allocates a block.
            sync(out, 1);
            int each = syncs / threads;
            Callable<Double> writer = () -> sync(out, each);
            long start = System.nanoTime();
            for (Future<Double> done : pool.invokeAll(Collections.nCopies(threads, writer))) {
                done.get();
            }
            return each * threads / secondsSince(start);
        } finally {
            pool.shutdown();
        }
    }

    private Cost writeSynced(int records) throws IOException {
        int tenth = records / 10;
        try (FSDataOutputStream out = files.create(new Path(directory, "synced"))) {
            sync(out, 1);
            double first = sync(out, tenth);
            sync(out, records - 2 * tenth - 1);
            return new Cost(first, sync(out, tenth));
        }
    }

    /** Returns the mean time of a write and its sync, in milliseconds. */
    private static double sync(FSDataOutputStream out, int records) throws IOException {
        long start = System.nanoTime();
        for (int i = 0; i < records; i++) {
            out.write(RECORD);
            out.hsync();
        }
        return 1000 * secondsSince(start) / records;
    }

    private void writeAtOnce(int records) throws IOException {
        try (FSDataOutputStream out = files.create(new Path(directory, "plain"))) {
            for (int i = 0; i < records; i++) {
                out.write(RECORD);
            }
        }
    }

    private double readRate(String name, int records) throws IOException {
        byte[] buffer = new byte[64 * RECORD_BYTES];
        long total = 0;
        long start = System.nanoTime();
        try (InputStream in = files.open(new Path(directory, name))) {
            int count;
            while ((count = in.readNBytes(buffer, 0, buffer.length)) > 0) {
                for (int at = 0; at < count; at += RECORD_BYTES) {
                    if (!Arrays.equals(buffer, at, at + RECORD_BYTES, RECORD, 0, RECORD_BYTES)) {
                        throw new IOException(directory + "/" + name + " has a wrong record at byte " + (total + at));
                    }
                }
                total += count;
            }
        }
        if (total != (long) records * RECORD_BYTES) {
            throw new IOException(directory + "/" + name + " has " + total + " bytes for " + records + " records");
        }
        return total / 1e6 / secondsSince(start);
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
