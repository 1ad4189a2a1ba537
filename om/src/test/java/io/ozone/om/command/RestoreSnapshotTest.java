package io.ozone.om.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.command.snapshot.ContinueRestore;
import io.ozone.om.snapshot.BeforeRestore;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeReader;
import io.ozone.om.tree.WriteTimes;
import io.ozone.wire.Block;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the simulations' model of restores and copies does not say. */
class RestoreSnapshotTest {
    private static final String V = "vol1";
    private static final String B = "bucket1";
    private static final String TREE = "tree";

    private Replica replica;

    @BeforeEach
    void start(@TempDir Path directory) {
        replica = new Replica(directory);
        replica.volumeAndBucket(V, B);
        replica.must(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
    }

    @AfterEach
    void stop() {
        List<String> violations = replica.violations();
        replica.close();
        assertThat(violations).isEmpty();
    }

    /** More names than one chunk has, of which some were created, and some were deleted. */
    @ParameterizedTest
    @ValueSource(strings = {B, TREE})
    void aLargeDirectoryIsRestoredInBatches(String bucket) {
        IntStream.range(0, 150).forEach(i -> replica.put(V, bucket, "dir/" + 2 * i, 1));
        replica.must(Commands.snapshot(V, bucket, "s"));
        IntStream.range(0, 100).forEach(i -> replica.must(Commands.delete(V, bucket, "dir/" + 2 * i)));
        IntStream.range(0, 150).forEach(i -> replica.put(V, bucket, "dir/" + (2 * i + 1), 1));
        replica.put(V, bucket, "other", 1);

        assertThat(restore(bucket, "dir/")).isBetween(2, 5);

        assertThat(IntStream.range(0, 300).filter(i -> has(bucket, "dir/" + i)))
                .hasSize(150)
                .allMatch(i -> i % 2 == 0);
        assertThat(has(bucket, "other")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {B, TREE})
    void aRestorePassesOverWhatHasNotChangedOrIsOutOfItsScope(String bucket) {
        IntStream.range(0, 300).forEach(i -> replica.put(V, bucket, "changed/" + i, 1));
        IntStream.range(0, 300).forEach(i -> replica.put(V, bucket, "dir/same/" + i, 1));
        replica.must(Commands.snapshot(V, bucket, "s"));
        IntStream.range(0, 300).forEach(i -> replica.put(V, bucket, "changed/" + i, 2));
        replica.must(Commands.delete(V, bucket, "dir/same/7"));

        assertThat(restore(bucket, "dir/")).isEqualTo(1);
        assertThat(has(bucket, "dir/same/7")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {B, TREE})
    void aScopeThatNamesNothingIsRefused(String bucket) {
        replica.put(V, bucket, "dir/a", 1);
        replica.must(Commands.snapshot(V, bucket, "s"));
        replica.put(V, bucket, "new/a", 1);

        assertThat(List.of("/", "//", "/dir", "dir//", "di", "new/b", "new/a/"))
                .allMatch(scope -> replica.refused(Commands.restore(V, bucket, "s", scope)) == ErrorCode.KEY_NOT_FOUND);
    }

    /** This undoes the restore of a deleted directory. */
    @ParameterizedTest
    @ValueSource(strings = {B, TREE})
    void aScopeThatTheSnapshotLacksIsDeletedAlone(String bucket) {
        replica.must(Commands.snapshot(V, bucket, "s"));
        List.of("new/dir/a", "new/b").forEach(name -> replica.put(V, bucket, name, 1));

        restore(bucket, "new/dir/");

        assertThat(has(bucket, "new/dir/a")).isFalse();
        assertThat(has(bucket, "new/b")).isTrue();
    }

    @Test
    void aDirectoryThatHasReplacedAnotherGetsItsOwnFilesBack() {
        Key published = replica.put(V, TREE, "current/x", 1);
        Key staged = replica.put(V, TREE, "staging/y", 2);
        replica.must(Commands.snapshot(V, TREE, "s"));
        replica.must(Commands.deletePath(V, TREE, "current"));
        replica.must(Commands.renamePath(V, TREE, "staging", "current"));

        restore(TREE, "");

        assertThat(Stream.of("current/x", "current/y", "staging/x", "staging/y")
                        .flatMap(name ->
                                new TreeReader(replica.reader()).get(OmTables.KEYS, Rows.key(V, TREE, name)).stream())
                        .map(Key::getBlocksList))
                .containsExactly(published.getBlocksList(), staged.getBlocksList());
        assertThat(has(TREE, "staging/y")).isTrue();
    }

    @Test
    void anOpenFilePreventsARestoreAndASessionWithoutItsFileEnds() {
        replica.must(Commands.snapshot(V, TREE, "s"));
        Block block = replica.block(1);
        long session = replica.must(
                        Commands.of(Commands.open(V, TREE, "log", block).setFile(FileCreation.getDefaultInstance())))
                .getOpenedKey()
                .getSession();
        replica.must(Commands.sync(V, TREE, "log", session, block));

        assertThat(replica.apply(Commands.restore(V, TREE, "s", "")).getMessage())
                .contains("/vol1/tree/log is being written");

        replica.must(Commands.deletePath(V, TREE, "log"));
        assertThat(replica.rows(OmTables.OPEN_KEYS)).hasSize(1);
        restore(TREE, "");
        assertThat(replica.rows(OmTables.OPEN_KEYS)).isEmpty();
    }

    @Test
    void aRestoredKeyIsYoungForLifecycles() {
        Key old = replica.put(V, B, "key", 1);
        replica.must(Commands.snapshot(V, B, "s"));
        replica.must(Commands.delete(V, B, "key"));

        restore(B, "key");

        Key restored = replica.key(V, B, "key").orElseThrow();
        assertThat(restored.getModifiedMillis()).isEqualTo(old.getModifiedMillis());
        assertThat(WriteTimes.of(restored)).isGreaterThan(WriteTimes.of(old));
    }

    @Test
    void aLookupThatARestoreOvertakesShowsNoneOfItsChanges() {
        replica.put(V, B, "a", 1);
        replica.must(Commands.snapshot(V, B, "s"));
        List.of("a", "b").forEach(name -> replica.put(V, B, name, 2));
        Reader lookup = new BeforeRestore(replica.reader());
        assertThat(lookup.contains(OmTables.BUCKETS, Rows.bucket(V, B))).isTrue();

        replica.must(Commands.restore(V, B, "s", ""));
        replica.must(Commands.continueRestore(Rows.bucket(V, B), 1));
        replica.must(Commands.continueRestore(Rows.bucket(V, B), 1));

        assertThat(replica.key(V, B, "b")).isEmpty();
        for (String name : List.of("a", "b")) {
            assertThat(lookup.get(OmTables.KEYS, Rows.key(V, B, name)).map(Key::getLength))
                    .contains(2L);
        }
    }

    /** Readers still see the key, so its deletion must not succeed as that of a missing key. */
    @Test
    void aCommandIsNotJudgedByHalfRestoredKeys() {
        replica.must(Commands.snapshot(V, B, "s"));
        List.of("a", "b").forEach(name -> replica.put(V, B, name, 1));
        replica.must(Commands.restore(V, B, "s", ""));
        replica.must(Commands.continueRestore(Rows.bucket(V, B), 1));
        assertThat(replica.key(V, B, "a")).isEmpty();

        assertThat(replica.refused(Commands.deleteAll(V, B, List.of("a")))).isEqualTo(ErrorCode.READ_ONLY);
    }

    @Test
    void filesThatShareABlockFreeItOnceAfterTheirBucketIsGone() {
        Key file = replica.put(V, TREE, "dir/a", 1);
        replica.must(Commands.snapshot(V, TREE, "s"));
        replica.must(Commands.rename(V, TREE, "dir/a", "dir/b"));
        restore(TREE, "dir/a");
        replica.rows(OmTables.SNAPSHOT_NAMES)
                .forEach(row -> replica.must(Commands.deleteSnapshot(V, TREE, Directories.nameOf(row), 100)));
        replica.must(Commands.deletePath(V, TREE, "dir"));
        replica.must(Commands.deleteBucket(V, TREE));

        replica.must(Commands.of(Commands.bucket(V, TREE)));

        assertThat(replica.freed()).isEqualTo(file.getBlocksList());
    }

    @Test
    void aCopyKeepsItsBlocksWhenItsSourceIsDeleted() {
        Key source = replica.put(V, B, "source", 10);
        replica.must(Commands.of(Commands.copy(V, B, "source", source, "copy")));
        replica.must(Commands.delete(V, B, "source"));
        assertThat(replica.freed()).isEmpty();

        replica.put(V, B, "source", 10);
        assertThat(replica.refused(Commands.of(Commands.copy(V, B, "source", source, "late"))))
                .isEqualTo(ErrorCode.BLOCKS_NOT_SHARED);
        replica.must(Commands.delete(V, B, "copy"));
        assertThat(replica.freed()).isEqualTo(source.getBlocksList());
    }

    private boolean has(String bucket, String name) {
        return new TreeReader(replica.reader()).contains(OmTables.KEYS, Rows.key(V, bucket, name));
    }

    /** Returns the number of batches. */
    private int restore(String bucket, String scope) {
        replica.must(Commands.restore(V, bucket, "s", scope));
        int batches = 0;
        for (; !replica.rows(OmTables.SNAPSHOT_RESTORES).isEmpty(); batches++) {
            replica.must(Commands.continueRestore(Rows.bucket(V, bucket), ContinueRestore.BATCH));
        }
        return batches;
    }
}
