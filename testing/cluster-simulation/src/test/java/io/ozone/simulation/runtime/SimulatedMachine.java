package io.ozone.simulation.runtime;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A host with an address, a wall clock and disks. It runs one process at a time. */
public final class SimulatedMachine {
    private final String name;
    private final String address;
    private final List<SimulatedDisk> disks = new ArrayList<>();
    private SimulatedProcess process;

    long clockOffsetMillis;
    double failedOpenShare;
    double stallShare;
    double closedFileShare;

    Consumer<Path> beforeRemoval = path -> {};
    boolean off;
    private int syncsUntilPowerCut;

    private double flippedChunkShare;
    private long checksums;

    public SimulatedMachine(String name, String address) {
        this.name = name;
        this.address = address;
        Scheduler.get().network.add(this);
    }

    public String name() {
        return name;
    }

    public String address() {
        return address;
    }

    public SimulatedDisk addDisk(Path root, long capacity) {
        SimulatedDisk disk = new SimulatedDisk(root, capacity);
        disks.add(disk);
        return disk;
    }

    /** Switches the machine on, and starts a process without threads. */
    public SimulatedProcess start() {
        if (off) {
            disks.forEach(SimulatedDisk::loseUnsynced);
        }
        off = false;
        process = new SimulatedProcess(this);
        return process;
    }

    public void cutPower() {
        off = true;
        process.kill();
    }

    /** Cuts the power in the middle of a later sync; 0 = never. */
    public void cutPowerAtSync(int count) {
        syncsUntilPowerCut = count;
    }

    public void setClockOffset(Duration offset) {
        clockOffsetMillis = offset.toMillis();
    }

    /** The share of attempts to open a file that find no free handle. */
    public void setFailedOpenShare(double share) {
        failedOpenShare = share;
    }

    /** The share of reads and writes of containers' data during which the file is closed. */
    public void setClosedFileShare(double share) {
        closedFileShare = share;
    }

    /** The share of locks and file operations before which a thread stalls for up to two seconds. */
    public void setStallShare(double share) {
        stallShare = share;
    }

    /** The share of chunks in which a bit flips just before their checksum is computed. No later check can see that. */
    public void setFlippedChunkShare(double share) {
        flippedChunkShare = share;
    }

    /** How many checksums its processes have computed. */
    public long checksums() {
        return checksums;
    }

    void beforeChecksum(ByteBuffer chunk) {
        checksums++;
        var random = Scheduler.get().random;
        if (flippedChunkShare > 0
                && chunk.hasRemaining()
                && !chunk.isReadOnly()
                && random.nextDouble() < flippedChunkShare) {
            int at = chunk.position() + random.nextInt(chunk.remaining());
            chunk.put(at, (byte) (chunk.get(at) ^ (1 << random.nextInt(8))));
        }
    }

    /** The listener runs in the thread that is about to move or delete a file or a directory. */
    public void beforeRemoval(Consumer<Path> listener) {
        beforeRemoval = listener;
    }

    /** Writes the page cache to the disks, as the kernel does after a while, and before an operator moves files. */
    public void settleDisks() {
        disks.forEach(off ? SimulatedDisk::loseUnsynced : SimulatedDisk::keepUnsynced);
    }

    void beforeSync() {
        if (syncsUntilPowerCut > 0 && --syncsUntilPowerCut == 0) {
            off = true;
            process.exit();
        }
    }

    /** Null for a file outside the simulated disks. */
    SimulatedDisk diskOf(Path path) {
        for (SimulatedDisk disk : disks) {
            if (path.startsWith(disk.root())) {
                return disk;
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return name;
    }
}
