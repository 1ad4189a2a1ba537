package io.ozone.simulation.cluster;

import io.ozone.client.FileEntry;
import io.ozone.client.FilePage;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.KeyPage;
import io.ozone.client.OzoneBucket;
import io.ozone.client.SnapshotInfo;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.SnapshotChange;
import io.ozone.simulation.cluster.BucketState.Content;
import io.ozone.simulation.cluster.Ledger.BlockName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What one bucket and its snapshots must have, and the comparisons with what they have. */
final class SnapshotModel {
    private static final int PAGE = 4;

    final OzoneBucket bucket;
    final boolean hasDirectories;
    /** The acknowledged snapshots whose deletion has not begun, the oldest first. */
    final List<Snapshot> snapshots = new ArrayList<>();

    BucketState live = BucketState.EMPTY;
    /** Of a change that runs, or that has failed and may still take effect; null = there is none. */
    BucketState pending;
    /** Whether that change is a restore. */
    boolean restoring;

    private final List<Snapshot> history = new ArrayList<>();
    private final Ledger ledger;
    private final Journal journal;

    static final class Snapshot {
        final String name;
        final String prefix;
        final BucketState state;

        private final long createdMillis = System.currentTimeMillis();
        private long deletedMillis = Long.MAX_VALUE;

        private Snapshot(SnapshotInfo info, BucketState state) {
            this.name = info.name();
            this.prefix = info.prefix();
            this.state = state;
        }
    }

    SnapshotModel(OzoneBucket bucket, boolean hasDirectories, Ledger ledger, Journal journal) {
        this.ledger = ledger;
        this.bucket = bucket;
        this.hasDirectories = hasDirectories;
        this.journal = journal;
    }

    /** A restore can reuse a name while OM's time stands still. A late deletion could then hit the new snapshot. */
    void add(SnapshotInfo info, BucketState state) {
        if (isNew(info)) {
            Snapshot snapshot = new Snapshot(info, state);
            snapshots.add(snapshot);
            history.add(snapshot);
        }
    }

    private boolean isNew(SnapshotInfo info) {
        return history.stream().noneMatch(old -> old.name.equals(info.name()));
    }

    void forget(Snapshot snapshot) {
        snapshots.remove(snapshot);
        snapshot.deletedMillis = System.currentTimeMillis();
    }

    /** The keys are in doubt from now on, and the bucket gets no more changes. */
    void forgetKeys() {
        pending = BucketState.EMPTY;
        restoring = false;
    }

    /** The contents that exist, whether or not the pending change takes effect. */
    Stream<Content> contents() {
        return Stream.concat(
                        snapshots.stream().flatMap(snapshot -> snapshot.state.entries().values().stream()),
                        live.entries().values().stream()
                                .filter(content ->
                                        pending == null || pending.entries().containsValue(content)))
                .distinct();
    }

    /** As {@link Ledger#rewind}, for the snapshots. */
    void rewind(long millis, Predicate<BlockName> isSafe) {
        List<Content> held = contents().toList();
        forgetKeys();
        snapshots.clear();
        history.stream()
                .filter(snapshot -> snapshot.createdMillis < millis)
                .filter(snapshot -> snapshot.deletedMillis > millis || snapshot.deletedMillis == Long.MAX_VALUE)
                .forEach(snapshots::add);
        snapshots.forEach(any -> journal.count("snapshots after a restore of OM"));
        contents()
                .filter(content -> !held.contains(content))
                .forEach(content -> content.tracked &=
                        !content.blocks.isEmpty() && content.blocks.stream().allMatch(isSafe));
    }

    /** A restore whose call has failed has begun if its first snapshot exists. It must then finish. */
    Optional<String> findUnfinishedRestore() {
        Optional<SnapshotInfo> before = bucket.snapshots().list("before-restore", "", 0).items().stream()
                .filter(info -> restoring && isNew(info))
                .findFirst();
        if (before.isPresent()) {
            if (!list("").equals(pending.lengths())) {
                return Optional.of(bucket.name() + " has " + list("") + ", and must get " + pending.lengths());
            }
            journal.count("snapshot restores without a reply");
            add(before.get(), live);
            live = pending;
            pending = null;
            restoring = false;
        }
        return Optional.empty();
    }

    /** @param prefix of a snapshot; empty = the live keys */
    void checkListing(String prefix, BucketState state) {
        Map<String, Long> found = list(prefix);
        if (!found.equals(state.lengths())) {
            journal.violation("%s/%s lists %s, and must have %s", bucket.name(), prefix, found, state.lengths());
        }
    }

    Map<String, Long> list(String prefix) {
        Map<String, Long> found = new TreeMap<>();
        if (hasDirectories) {
            listDirectory(prefix, "", found);
            return found;
        }
        String next = "";
        do {
            KeyPage page = bucket.list(prefix, next, "", PAGE);
            page.keys().forEach(key -> found.merge(key.name().substring(prefix.length()), key.length(), Long::sum));
            next = page.next();
        } while (!next.isEmpty());
        return found;
    }

    private void listDirectory(String prefix, String directory, Map<String, Long> found) {
        String next = "";
        do {
            FilePage page = bucket.files().list(path(prefix + directory), next, PAGE);
            for (FileEntry entry : page.entries()) {
                String name = directory + entry.name() + (entry.isDirectory() ? "/" : "");
                found.merge(name, entry.length(), Long::sum);
                if (entry.isDirectory()) {
                    listDirectory(prefix, name, found);
                }
            }
            next = page.next();
        } while (!next.isEmpty());
    }

    static String path(String name) {
        return name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    }

    /** Learns the blocks of the content. */
    KeyInfo lookUp(String name, Content content) {
        KeyInfo info = bucket.lookup(name);
        if (content.tracked) {
            List<BlockName> found = ledger.currentBlocks(info);
            List<BlockName> known = ledger.successors.current(content.blocks);
            if (!known.isEmpty() && !known.equals(found)) {
                journal.violation("%s/%s is in %s, and must be in %s", bucket.name(), name, found, known);
            }
            content.blocks = found;
        }
        return info;
    }

    /** Returns why the key can't be read. Wrong bytes are violations. */
    Optional<String> read(KeyInfo key, Content content) {
        try (KeyInputStream in = bucket.get(key, 0, key.length())) {
            if (!Arrays.equals(in.readAllBytes(), content.bytes)) {
                journal.violation("%s/%s returns wrong bytes", bucket.name(), key.name());
            }
            journal.count("snapshot reads");
            return Optional.empty();
        } catch (OzoneException | IOException e) {
            return Optional.of("%s/%s in %s can't be read (%s)"
                    .formatted(bucket.name(), key.name(), Ledger.blocksOf(key), e.getMessage()));
        }
    }

    /** Lists all snapshots and the live keys, and reads the wanted contents. */
    Optional<String> findUnreadable(Predicate<Content> wanted, Predicate<Content> excused) {
        Map<String, BucketState> states = new TreeMap<>();
        snapshots.forEach(snapshot -> states.put(snapshot.prefix, snapshot.state));
        if (pending == null) {
            states.put("", live);
        }
        Set<List<Object>> done = new HashSet<>();
        for (Map.Entry<String, BucketState> state : states.entrySet()) {
            checkListing(state.getKey(), state.getValue());
            for (String name : state.getValue().files()) {
                Content content = state.getValue().entries().get(name);
                if (wanted.test(content)) {
                    KeyInfo key = lookUp(state.getKey() + name, content);
                    Optional<String> failure = done.add(List.of(content, key.length(), Ledger.blocksOf(key)))
                            ? read(key, content)
                            : Optional.empty();
                    if (failure.isPresent() && !excused.test(content)) {
                        return failure;
                    }
                }
            }
        }
        return Optional.empty();
    }

    void checkDiff(Snapshot from, Snapshot to) {
        List<SnapshotChange> diff = bucket.snapshots().diff(from.name, to.name);
        journal.count("snapshot diffs");
        if (!from.state.withDiff(diff, to.state).equals(to.state)) {
            journal.violation(
                    "in %s, the diff %s does not lead from %s with %s to %s with %s",
                    bucket.name(), diff, from.name, from.state.lengths(), to.name, to.state.lengths());
        }
    }
}
