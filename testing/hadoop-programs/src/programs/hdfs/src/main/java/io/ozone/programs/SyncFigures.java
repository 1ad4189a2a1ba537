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

/** Measures hsync on two file systems. They take short turns, because a machine's speed changes within seconds. */
public final class SyncFigures {
    private static final int RECORD_BYTES = 1024;
    private static final int THREADS = 8;
    private static final int FILES = 6;
    private static final int SYNCS_IN_TURN = 400;
    private static final int PAUSE_MILLIS = 50;
    private static final int READS = 5;
    private static final long WARM_UP_READ_BYTES = 4L << 30;
    private static final byte[] RECORD = new byte[RECORD_BYTES];

    static {
        new Random(1).nextBytes(RECORD);
    }

    private final FileSystem files;
    private final Path directory;

    /** Milliseconds for a write and its sync. */
    private record Costs(double ozone, double hdfs) {}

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
        if (round < FILES * SYNCS_IN_TURN || round % SYNCS_IN_TURN != 0 || longRun <= 2 * round) {
            throw new IllegalArgumentException("a round must be a multiple of " + SYNCS_IN_TURN + ", at least "
                    + FILES * SYNCS_IN_TURN + ", and less than half of the long run");
        }

        syncNewFiles(ozone, hdfs, THREADS, warmUp / 2);
        syncNewFiles(ozone, hdfs, 1, warmUp);
        System.out.printf(Locale.ROOT, "| %-32s | %10s | %10s | %10s |%n", "", "Ozone", "HDFS", "Ozone/HDFS");
        for (int threads : List.of(1, THREADS)) {
            Costs costs = syncNewFiles(ozone, hdfs, threads, round);
            print("hsync/s, threads: " + threads, 1000 / costs.ozone, 1000 / costs.hdfs);
        }

        try (FSDataOutputStream ours = ozone.begin("synced");
                FSDataOutputStream theirs = hdfs.begin("synced")) {
            Costs first = syncInTurns(ours, theirs, 1, round);
            print("ms/hsync, first of " + longRun, first.ozone, first.hdfs);
            sync(ours, longRun - 2 * round - 1);
            Costs last = syncInTurns(ours, theirs, 1, round);
            print("ms/hsync, last", last.ozone, last.hdfs);
            print("last / first", last.ozone / first.ozone, last.hdfs / first.hdfs);
        }
        System.out.println(
                "HDFS leaves out the middle of the long run, and only shows changes in the machine's speed.");
        ozone.compareReads(longRun);
    }

    /** Uses several files, because their pipelines and leaders differ. */
    private static Costs syncNewFiles(SyncFigures ozone, SyncFigures hdfs, int threads, int syncs) throws Exception {
        Costs mean = new Costs(0, 0);
        for (int i = 0; i < FILES; i++) {
            try (FSDataOutputStream ours = ozone.begin("rate");
                    FSDataOutputStream theirs = hdfs.begin("rate")) {
                Costs file = syncInTurns(ours, theirs, threads, syncs / FILES);
                mean = new Costs(mean.ozone + file.ozone / FILES, mean.hdfs + file.hdfs / FILES);
            }
        }
        return mean;
    }

    private static Costs syncInTurns(FSDataOutputStream ozone, FSDataOutputStream hdfs, int threads, int syncs)
            throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            int turns = syncs / SYNCS_IN_TURN;
            double ours = 0;
            double theirs = 0;
            for (int i = 0; i < turns; i++) {
                ours += takeTurn(ozone, pool, threads);
                theirs += takeTurn(hdfs, pool, threads);
            }
            return new Costs(ours / turns, theirs / turns);
        } finally {
            pool.shutdown();
        }
    }

    private static double takeTurn(FSDataOutputStream out, ExecutorService pool, int threads) throws Exception {
        Callable<Void> writer = () -> {
            sync(out, SYNCS_IN_TURN / threads);
            return null;
        };
        // The other system finishes the work that it has put off.
        Thread.sleep(PAUSE_MILLIS);
        long start = System.nanoTime();
        for (Future<Void> done : pool.invokeAll(Collections.nCopies(threads, writer))) {
            done.get();
        }
        return 1000 * secondsSince(start) / SYNCS_IN_TURN;
    }

    private static void print(String name, double ozone, double hdfs) {
        System.out.printf(Locale.ROOT, "| %-32s | %10.2f | %10.2f | %10.2f |%n", name, ozone, hdfs, ozone / hdfs);
    }

    /** Creates a file with one record, because the first sync allocates a block. */
    private FSDataOutputStream begin(String name) throws IOException {
        FSDataOutputStream out = files.create(new Path(directory, name));
        sync(out, 1);
        return out;
    }

    private static void sync(FSDataOutputStream out, int records) throws IOException {
        for (int i = 0; i < records; i++) {
            out.write(RECORD);
            out.hsync();
        }
    }

    private void compareReads(int records) throws IOException {
        writeAtOnce(records);
        // These reads warm up the JVMs and the page cache.
        for (long read = 0; read < WARM_UP_READ_BYTES; read += (long) records * RECORD_BYTES) {
            readRate("synced", records);
            readRate("plain", records);
        }

        double[] synced = new double[READS];
        double[] plain = new double[READS];
        for (int i = 0; i < READS; i++) {
            synced[i] = readRate("synced", records);
            plain[i] = readRate("plain", records);
        }
        Arrays.sort(synced);
        Arrays.sort(plain);
        System.out.printf(
                Locale.ROOT,
                "Read MB/s, synced / written at once: %.0f / %.0f = %.2f%n",
                synced[READS / 2],
                plain[READS / 2],
                synced[READS / 2] / plain[READS / 2]);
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
