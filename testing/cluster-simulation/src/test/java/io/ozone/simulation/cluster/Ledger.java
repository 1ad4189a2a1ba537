package io.ozone.simulation.cluster;

import io.ozone.client.KeyInfo;
import io.ozone.common.block.Segments;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the clients were told. The calls for one key don't overlap. */
final class Ledger {
    /** The value of a key that does not exist. */
    static final Value ABSENT = new Value(0);

    /** A block or a later segment, which datanodes store alike. */
    record BlockName(long container, long local) {
        @Override
        public String toString() {
            return container + "/" + local;
        }
    }

    /** The bytes of one write. Its number is its ETag. */
    static final class Value {
        final int number;
        /** Null until a lookup has shown them. */
        List<BlockName> blocks;

        private Value(int number) {
            this.number = number;
            this.blocks = number == 0 ? List.of() : null;
        }

        byte[] bytes() {
            Random random = new Random(number * 0x9E3779B97F4A7C15L);
            byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 1500 : Plan.LONGEST_VALUE)];
            random.nextBytes(bytes);
            return bytes;
        }

        @Override
        public String toString() {
            return number == 0 ? "nothing" : "write " + number;
        }
    }

    /** A change that took effect between two times, or, when it has no end, perhaps never. */
    private record Change(Value value, long beginMillis, long endMillis) {}

    static final class Key {
        final String name;
        Value value = ABSENT;
        /** Of a call that runs, or that has failed and may still take effect; null = there is none. */
        Value pending;
        /** Null when no call runs. */
        Duration calledAt;
        /** Whether a client works on it. */
        boolean busy;
        /** Whether it must stay as it is, so that no later write hides its loss. */
        boolean kept;

        private final List<Change> changes = new ArrayList<>();

        private Key(String name) {
            this.name = name;
        }
    }

    /** The keys and snapshots that have a model of their own. */
    interface OtherBuckets {
        /** The known blocks that must exist. */
        Stream<BlockName> blocks();

        boolean hasWriteSince(Duration time);

        void replaceBlocks(UnaryOperator<List<BlockName>> current);
    }

    private final Map<String, Key> keys = new TreeMap<>();
    /** By local id, which is unique in the cluster. */
    private final Map<Long, Value> owners = new HashMap<>();

    /** Blocks of which faults have destroyed more than their replication tolerates. */
    private final Set<BlockName> givenUp = new HashSet<>();

    final Successors successors = new Successors();

    private final Journal journal;
    private int writes;
    private int names;
    int acknowledged;
    OtherBuckets others;

    Ledger(Journal journal) {
        this.journal = journal;
    }

    Key newKey() {
        Key key = new Key("key" + names++);
        keys.put(key.name, key);
        return key;
    }

    List<Key> keys() {
        return new ArrayList<>(keys.values());
    }

    /** The containers with known blocks of keys. */
    Set<Long> usedContainers() {
        return liveBlocks().stream().map(BlockName::container).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The known blocks that must exist. Those of a key that may have been changed are left out. */
    List<BlockName> liveBlocks() {
        Stream<BlockName> own = keys.values().stream()
                .filter(key -> (key.pending == null || key.pending == key.value) && key.value.blocks != null)
                .flatMap(key -> key.value.blocks.stream());
        return Stream.concat(own, others.blocks())
                .filter(block -> !givenUp.contains(block))
                .toList();
    }

    /** Follows the rewriter. The blocks that it has replaced need not exist any more. */
    void see(Stream<Block> blocks) {
        int replaced = successors.see(blocks);
        if (replaced > 0) {
            IntStream.range(0, replaced).forEach(any -> journal.count("rewritten blocks"));
            keys.values().stream()
                    .map(key -> key.value)
                    .filter(value -> value != ABSENT && value.blocks != null)
                    .forEach(value -> own(value, value.blocks));
            others.replaceBlocks(successors::current);
        }
    }

    /** Where the key's bytes are now. */
    List<BlockName> currentBlocks(KeyInfo info) {
        see(info.locations().stream().map(BlockLocation::getBlock));
        return successors.current(blocksOf(info));
    }

    /** False only for a block that is known to be garbage, or to be lost. */
    boolean mayNeed(BlockName block) {
        Value owner = owners.get(block.local());
        return owner == null
                || (!givenUp.contains(block) && keys.values().stream().anyMatch(key -> key.value == owner));
    }

    void giveUp(BlockName block) {
        givenUp.add(block);
    }

    boolean isGivenUp(BlockName block) {
        return givenUp.contains(block);
    }

    boolean isGivenUp(Key key) {
        return key.value.blocks != null && key.value.blocks.stream().anyMatch(givenUp::contains);
    }

    /** Whether a call is running that began at that time or before. */
    boolean hasCallSince(Duration time) {
        return others.hasWriteSince(time)
                || keys.values().stream().anyMatch(key -> key.calledAt != null && key.calledAt.compareTo(time) <= 0);
    }

    /** A value of one chunk. */
    Value newSmallValue() {
        return Stream.generate(this::newValue)
                .filter(value -> value.bytes().length < 2_000)
                .findFirst()
                .orElseThrow();
    }

    Value newValue() {
        return new Value(++writes);
    }

    void begin(Key key, Value next) {
        key.pending = next;
        key.calledAt = Scheduler.elapsed();
        key.changes.add(new Change(next, System.currentTimeMillis(), Long.MAX_VALUE));
    }

    /** Without an acknowledgement, the key keeps both values as possible, and is never written again. */
    void end(Key key, boolean isAcknowledged) {
        key.calledAt = null;
        if (isAcknowledged) {
            acknowledged++;
            Change change = key.changes.remove(key.changes.size() - 1);
            key.changes.add(new Change(change.value, change.beginMillis, System.currentTimeMillis()));
            key.value = key.pending;
            key.pending = null;
        } else {
            key.kept = true;
        }
    }

    /**
     * Gives each key the value that it had at a time, and forgets the keys for which that is in doubt.
     *
     * @param isSafe whether a block that no key had meanwhile must still be readable
     */
    void rewind(long millis, Predicate<BlockName> isSafe) {
        successors.forgetOrder();
        for (Key key : keys()) {
            List<Change> begun = key.changes.stream()
                    .filter(change -> change.beginMillis <= millis)
                    .toList();
            Value then = begun.isEmpty() ? ABSENT : begun.get(begun.size() - 1).value;
            boolean comesBack = then != key.value && then != ABSENT;
            if (begun.stream().anyMatch(change -> change.endMillis >= millis)
                    || (comesBack
                            && (then.blocks == null || !then.blocks.stream().allMatch(isSafe)))) {
                keys.remove(key.name);
            } else {
                journal.count(comesBack ? "keys that a restore brings back" : "other restored keys");
                key.value = then;
                key.pending = null;
            }
        }
    }

    /**
     * Checks the result of a lookup, and learns the blocks of the value.
     *
     * @param found null when the key does not exist
     * @return the value that was found; null when it is a wrong one
     */
    Value observe(Key key, KeyInfo found) {
        int number = found == null ? 0 : Integer.parseInt(found.etag());
        if (key.pending != null && key.pending.number == number && key.calledAt == null) {
            key.value = key.pending;
        }
        Value value = key.value;
        if (value.number != number) {
            journal.violation("%s has write %d, and must have %s (0 is nothing)", key.name, number, value);
            return null;
        }
        if (found != null) {
            learn(value, found);
        }
        return value;
    }

    static List<BlockName> blocksOf(KeyInfo info) {
        return info.locations().stream()
                .flatMap(location -> Segments.of(location.getBlock()))
                .map(id -> new BlockName(id.getContainerId(), id.getLocalId()))
                .toList();
    }

    private void learn(Value value, KeyInfo info) {
        own(value, currentBlocks(info));
        value.blocks.stream()
                .filter(block -> Segments.isLater(block.local()))
                .forEach(any -> journal.count("later segments"));
    }

    private void own(Value value, List<BlockName> blocks) {
        value.blocks = successors.current(blocks);
        for (BlockName block : value.blocks) {
            Value other = owners.put(block.local(), value);
            if (other != null && other != value) {
                journal.violation("the local id of block %s belongs to %s and to %s", block, other, value);
            }
        }
    }
}
