package io.ozone.simulation.cluster;

import io.ozone.simulation.cluster.Census.Copy;
import io.ozone.simulation.cluster.Census.Replica;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.runtime.Scheduler;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults that destroy data. Each happens only when the {@link Census} shows that every acknowledged block survives
 * it, so a block that is lost in the end was destroyed by the cluster itself. The exceptions are {@link #rotBlock}
 * and {@link #discardClone}.
 */
final class Destruction {
    private final Cluster cluster;
    private final Ledger ledger;
    private final Tolerance tolerance;
    private final Random random;
    private final Journal journal;
    private final List<Tolerance.Disturbance> unrepaired = new ArrayList<>();
    private final Map<Long, Duration> hitContainers = new HashMap<>();

    /** Replicas that were being deleted when another replica of their container was hit. */
    private final List<Replica> outdatedProofs = new ArrayList<>();

    private final Set<Map.Entry<Daemon, BlockName>> lostRows = new HashSet<>();

    private final Map<Long, Daemon> firstHitBeforeClose = new HashMap<>();

    private Duration latestOfOpen = Duration.ZERO;
    private Duration repairedBefore = Duration.ZERO;

    /** Whether a block was left without a spare copy on sound replicas, or a container without its proof to close. */
    boolean wasSevere;

    Destruction(Cluster cluster, Ledger ledger, Tolerance tolerance) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.tolerance = tolerance;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    /** Whether data was destroyed, and no census since then has found all blocks with their full reserve. */
    boolean isUnrepaired() {
        return !unrepaired.isEmpty();
    }

    /** Whether SCM may have relied on a replica of the container that a fault had destroyed. */
    boolean hasHit(long container) {
        Duration hit = hitContainers.get(container);
        return hit != null && (isUnrepaired() || hit.compareTo(repairedBefore) >= 0);
    }

    boolean hasEverHitAny() {
        return !hitContainers.isEmpty();
    }

    boolean hasEverHit(long container) {
        return hitContainers.containsKey(container);
    }

    /** Whether a replica that the deletion of this one relies on may have been destroyed after it was asked. */
    boolean hasHitProof(Replica erased) {
        return outdatedProofs.stream().anyMatch(replica -> replica.directory.equals(erased.directory));
    }

    /** A move between the datanode's disks may have copied the row before. Its copy then differs, and is dropped. */
    boolean hasTakenRow(Daemon datanode, BlockName block) {
        return lostRows.contains(Map.entry(datanode, block));
    }

    void noticeRepair() {
        outdatedProofs.removeIf(
                replica -> !Files.exists(replica.directory) || replica.datanode.keeps(replica.container));
        if (!isUnrepaired()) {
            repairedBefore = Scheduler.elapsed().minusMinutes(3);
            return;
        }
        Census census = new Census(cluster);
        if (ledger.liveBlocks().stream()
                .allMatch(block -> census.reserve(block, Destruction::isSound) >= Census.FULL_RESERVE)) {
            journal.note("all that was destroyed is repaired");
            unrepaired.forEach(Tolerance.Disturbance::end);
            unrepaired.clear();
        }
    }

    private static boolean isSound(Copy copy) {
        return copy.replica().served && copy.replica().isSound();
    }

    /**
     * Says whether these copies may be destroyed now. If so, the caller must destroy them before it waits.
     *
     * @param hit the replicas that have the copies
     */
    private boolean permit(Daemon datanode, Census census, List<Replica> hit, Predicate<Copy> destroyed) {

        Predicate<Copy> onOthers = copy -> isSound(copy) && !hit.contains(copy.replica()) && !mayGiveWay(copy, hit);
        Predicate<Copy> left = copy -> copy.replica().served
                && copy.intact()
                && !(hit.contains(copy.replica()) && destroyed.test(copy))
                && !mayGiveWay(copy, hit);
        List<Long> containers = hit.stream().map(replica -> replica.container).toList();
        boolean hitsOpen = !hit.stream().allMatch(Replica::isClosed);
        List<BlockName> blocks = Stream.concat(ledger.liveBlocks().stream(), census.blocks().stream())
                .filter(block -> containers.contains(block.container()) && ledger.mayNeed(block))
                .toList();
        boolean mild = blocks.stream().allMatch(block -> census.reserve(block, onOthers) >= 1);
        // The census does not know the blocks of a running write, so each write suffers at most one destruction.
        boolean allowed = datanode.isUp()
                && !(hitsOpen && ledger.hasCallSince(latestOfOpen))
                && (mild
                        || (cluster.plan.severe()
                                && blocks.stream().allMatch(block -> census.reserve(block, left) >= 0)));
        if (allowed) {
            wasSevere |= !mild;
            // Copies of the third member's replica keep the blocks, but SCM needs two members to prove that there are
            // no more.
            wasSevere |= hit.stream()
                    .filter(replica -> replica.index == 0 && !replica.isClosed())
                    .map(replica -> firstHitBeforeClose.computeIfAbsent(replica.container, id -> datanode))
                    .toList()
                    .stream()
                    .anyMatch(first -> first != datanode);
            wasSevere |= hit.stream().anyMatch(replica -> isLastProof(census, replica, hit));
            latestOfOpen = hitsOpen ? Scheduler.elapsed() : latestOfOpen;
            record(datanode, containers);
            census.replicas().stream()
                    .filter(replica ->
                            containers.contains(replica.container) && replica.datanode.isDeleting(replica.container))
                    .forEach(outdatedProofs::add);
        }
        return allowed;
    }

    /**
     * Accounts for the end of a clone that SCM has accepted, which takes its writes with it. If SCM could hear the
     * original then, accepting the clone was SCM's fault, and nothing is excused.
     */
    void discardClone(Daemon clone, Daemon original, Set<BlockName> inherited, Duration accepted) {
        if (!tolerance.wasScmDisturbedAt(accepted)) {
            return;
        }
        // The clone has taken the deletions, so the original is now like an old backup.
        cluster.mayBringBack(original, ledger.usedContainers());

        Census left = new Census(cluster);
        Census taken = new Census(cluster, List.of(clone), any -> true);
        List<BlockName> blocks = taken.blocks().stream()
                .filter(block -> !inherited.contains(block) && ledger.mayNeed(block))
                .toList();
        for (BlockName block : blocks) {
            int reserve = left.reserve(block, Copy::intact);
            wasSevere |= reserve < 1;
            // An acknowledged block survives the loss of one datanode.
            if (reserve < 0 && hasEverHit(block.container())) {
                journal.note("block %s is lost with %s", block, clone);
                ledger.giveUp(block);
            }
        }
        if (!blocks.isEmpty()) {
            record(original, blocks.stream().map(BlockName::container).toList());
        }
    }

    /** Whether a replica that is hit may be the finished target of a move between disks, which replaces this copy. */
    private static boolean mayGiveWay(Copy copy, List<Replica> hit) {
        Replica own = copy.replica();
        return hit.stream()
                .anyMatch(other -> !other.served && other.datanode == own.datanode && other.container == own.container);
    }

    /** The others may have all blocks of keys, but SCM can't know that the last writes of this one were garbage. */
    private static boolean isLastProof(Census census, Replica replica, List<Replica> hit) {
        return replica.index == 0
                && replica.isClosed()
                && census.replicas().stream()
                        .filter(other -> other.container == replica.container && !hit.contains(other))
                        .noneMatch(other -> other.isClosed() && other.isSound());
    }

    private void record(Daemon datanode, List<Long> containers) {
        containers.forEach(id -> hitContainers.put(id, Scheduler.elapsed()));
        containers.forEach(datanode::noteLoss);
        journal.count("destructions");
        unrepaired.add(tolerance.beginLoss(datanode));
    }

    private static List<Replica> below(Census census, Path directory) {
        return census.replicas().stream()
                .filter(replica -> replica.directory.startsWith(directory))
                .toList();
    }

    void flipBits(Daemon datanode) {
        Census census = new Census(cluster);
        for (Replica replica : below(census, datanode.home)) {
            List<Copy> victims = census.blocks().stream()
                    .flatMap(block -> census.copies(block).stream())
                    .filter(copy -> copy.replica() == replica && canFlip(copy) && random.nextInt(6) == 0)
                    .toList();
            if (!victims.isEmpty() && permit(datanode, census, List.of(replica), victims::contains)) {
                journal.note("%s: bits flip in container %d", datanode, replica.container);
                victims.forEach(this::flipBit);
            }
        }
    }

    private static boolean canFlip(Copy copy) {
        return copy.intact() && copy.row().getLength() > 0;
    }

    private void flipBit(Copy copy) {
        var extent = copy.row()
                .getChunks(random.nextInt(copy.row().getChunksCount()))
                .getExtent();
        long position = extent.getPosition() + random.nextLong(Math.max(1, extent.getLength()));
        Directories.run(() -> {
            try (RandomAccessFile file =
                    new RandomAccessFile(copy.replica().dataFile().toFile(), "rw")) {
                file.seek(position);
                int old = file.read();
                file.seek(position);
                file.write(old ^ (1 << random.nextInt(8)));
            }
        });
    }

    /** One block rots on so many datanodes that its key may be lost. All other keys must survive. */
    void rotBlock() {
        List<BlockName> blocks = ledger.liveBlocks();
        if (blocks.isEmpty()) {
            return;
        }
        BlockName block = blocks.get(random.nextInt(blocks.size()));
        Census census = new Census(cluster, id -> id == block.container());
        List<Copy> copies = new ArrayList<>(census.copies(block));
        if (copies.stream().allMatch(copy -> copy.replica().isClosed())) {
            // A second replica may be the target of a move, which is about to replace an intact copy.
            copies.removeIf(copy -> !canFlip(copy)
                    || copy.replica().datanode.usesOtherThan(block.container(), copy.replica().directory));
            Collections.shuffle(copies, random);
            List<Copy> victims = copies.stream().limit(Plan.oneOf(random, 2, 3)).toList();
            Predicate<Copy> left = copy -> copy.intact() && !victims.contains(copy);
            if (census.reserve(block, left) < 0) {
                ledger.giveUp(block);
            } else if (census.reserve(block, left.and(copy -> copy.replica().served)) < 0) {
                return; // the copies that are left may be on their way out, or may come back
            }
            journal.note("block %s rots on %s", block, victims);
            wasSevere = true;
            victims.forEach(copy -> record(copy.replica().datanode, List.of(block.container())));
            victims.forEach(this::flipBit);
        }
    }

    /** What a repair of RocksDB leaves. Only the next scan shows it. It prefers a replica that is being copied. */
    void loseRow(Daemon datanode) {
        Census census = new Census(cluster);
        List<BlockName> blocks = new ArrayList<>(ledger.liveBlocks());
        Collections.shuffle(blocks, random);
        blocks.sort(Comparator.comparing(block -> !datanode.exports(block.container())));
        for (BlockName block : blocks) {
            for (Copy copy : census.copies(block)) {
                Replica replica = copy.replica();
                if (replica.datanode == datanode
                        && replica.served
                        && replica.isClosed()
                        && permit(datanode, census, List.of(replica), copy::equals)) {
                    journal.note("%s loses the row of block %s", datanode, block);
                    // The census takes the replica for sound, so it can't tell any more how much is spare.
                    wasSevere = true;
                    datanode.noteLoss(block.container(), Duration.ofHours(1));
                    lostRows.add(Map.entry(datanode, block));
                    datanode.deleteRow(block);
                    return;
                }
            }
        }
    }

    /** What a file system check or a wrong command leaves of a replica. */
    void damageFile(Daemon datanode) {
        Census census = new Census(cluster);
        List<Replica> replicas = below(census, datanode.home);
        if (replicas.isEmpty()) {
            return;
        }
        Replica replica = replicas.get(random.nextInt(replicas.size()));
        if (permit(datanode, census, List.of(replica), any -> true)) {
            Path file = Plan.oneOf(random, replica.dataFile(), replica.descriptorFile(), replica.directory);
            boolean cut = Files.isRegularFile(file) && random.nextBoolean();
            journal.note("%s: %s is %s", datanode, file.getFileName(), cut ? "cut short" : "deleted");
            boolean running = cut && file.equals(replica.dataFile()) && replica.isClosed();
            if (!running) {
                datanode.shutDownMachine();
            }
            if (cut) {
                byte[] bytes = Directories.read(file);
                // The last byte of a data file may belong to no block.
                int length = file.equals(replica.dataFile()) && random.nextBoolean()
                        ? Math.max(0, bytes.length - 1)
                        : bytes.length / 2;
                Directories.run(() -> Files.write(file, Arrays.copyOf(bytes, length)));
            } else {
                Directories.delete(file);
            }
            if (!running) {
                datanode.start();
            }
        }
    }

    /** After the span, the operator follows the manual: an empty disk takes the place of the lost one. */
    void loseDisk(Daemon datanode, boolean onlyStore, Duration span) {
        Path root = datanode.dataDisks
                .get(random.nextInt(datanode.dataDisks.size()))
                .root();
        Census census = new Census(cluster);
        if (!permit(datanode, census, below(census, root), any -> true)) {
            return;
        }
        journal.note("%s loses %s%s", datanode, onlyStore ? "the store of " : "", root.getFileName());
        datanode.shutDownMachine();
        Directories.walk(root).stream()
                .filter(path -> onlyStore ? path.endsWith("container.db") : path.equals(root))
                .forEach(Directories::delete);
        datanode.start();
        tolerance.whileCalm(datanode, span);

        // A datanode may have gone on with a disk that has no store.
        Census later = new Census(cluster);
        if (later.blocks().stream()
                .flatMap(block -> later.copies(block).stream())
                .anyMatch(copy -> copy.replica().directory.startsWith(root))) {
            return;
        }
        journal.note("%s gets a new %s", datanode, root.getFileName());
        datanode.shutDownMachine();
        Directories.delete(root);
        for (Path file : Directories.walk(datanode.systemDisk.root())) {
            Directories.run(() -> {
                if (file.getParent().endsWith("disks")
                        && Files.readString(file).strip().equals(root.toString())) {
                    Files.delete(file);
                }
            });
        }
        datanode.start();
    }

    void restore(Daemon datanode, Path backup) {
        Census census = new Census(cluster);
        // Its logs are lost too, and they may have blocks of any container that is not closed.
        List<Replica> hit = below(census, datanode.home);
        boolean logsNeeded = ledger.hasCallSince(latestOfOpen)
                || ledger.liveBlocks().stream()
                        .anyMatch(block ->
                                census.reserve(block, copy -> isSound(copy) && copy.replica().datanode != datanode)
                                        < (cluster.plan.severe() ? 0 : 1));
        if (!logsNeeded && permit(datanode, census, hit, any -> true)) {
            journal.note("%s is restored from its backup", datanode);

            datanode.shutDownMachine();
            Directories.move(backup, datanode.home);
            cluster.mayBringBack(datanode, ledger.usedContainers());
            datanode.start();
        }
    }
}
