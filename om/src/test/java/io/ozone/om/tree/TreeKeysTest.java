package io.ozone.om.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Snapshot;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.check.Invariants;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.KeyList;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RetentionMode;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys of a bucket with directories, as S3 sees them: like those of any other bucket. */
class TreeKeysTest {
    private static final String V = "vol1";
    private static final String FLAT = "flat";
    private static final String TREE = "tree";
    private static final Set<String> CONFLICTS =
            Set.of(ErrorCode.NOT_A_FILE.name(), ErrorCode.NOT_A_DIRECTORY.name(), ErrorCode.INVALID_KEY_NAME.name());

    @TempDir
    Path directory;

    private final OmQueries queries = new OmQueries(1000, Services::getDefaultInstance);
    private Replica om;

    @BeforeEach
    void open() {
        om = new Replica(directory.resolve("om.db"));
        om.volumeAndBucket(V, FLAT);
        om.must(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        om.must(Commands.of(Commands.bucket(V, "tree2").setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        om.put(V, "tree2", "a/b", 1);
    }

    @AfterEach
    void close() {
        om.close();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void bothLayoutsShowTheSameKeys(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 600; i++) {
            change(random);
            if (i % 3 == 0) {
                compareLists(random);
            }
        }
        assertThat(Invariants.violations(om.reader())).isEmpty();
        assertThat(om.bucket(V, TREE).getUsedNamespace())
                .isEqualTo(om.bucket(V, FLAT).getUsedNamespace());
        assertThat(om.bucket(V, TREE).getUsedBytes())
                .isEqualTo(om.bucket(V, FLAT).getUsedBytes());
    }

    @Test
    void directoriesGoWithTheirLastKeyUnlessAFileSystemDeletesIt() {
        om.put(V, TREE, "a/b/c/d", 1);
        om.put(V, TREE, "a/e", 1);
        om.must(Commands.delete(V, TREE, "a/b/c/d"));
        assertThat(rowsOfTree()).isEqualTo(2);
        om.must(OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath("a/e"))
                .build());
        assertThat(rowsOfTree()).isEqualTo(1);
        om.put(V, TREE, "a/f", 1);
        om.must(Commands.delete(V, TREE, "a/f"));
        assertThat(rowsOfTree()).isZero();
    }

    private long rowsOfTree() {
        return om.rows(OmTables.KEYS).stream()
                .filter(row -> row.startsWith("/" + V + "/" + TREE + "/"))
                .count();
    }

    @Test
    void aKeyCannotBeAFileAndADirectory() {
        om.put(V, TREE, "a/b", 1);
        assertThat(om.refused(Commands.of(Commands.open(V, TREE, "a")))).isEqualTo(ErrorCode.NOT_A_FILE);
        assertThat(om.refused(Commands.of(Commands.open(V, TREE, "a/b/c")))).isEqualTo(ErrorCode.NOT_A_DIRECTORY);
        assertThat(om.refused(Commands.of(Commands.open(V, TREE, "a//b")))).isEqualTo(ErrorCode.INVALID_KEY_NAME);
        assertThat(om.refused(Commands.of(Commands.open(V, TREE, "a/../b")))).isEqualTo(ErrorCode.INVALID_KEY_NAME);
        om.must(Commands.delete(V, TREE, "a/b"));
        // Nothing was written as directory a/, so it does not stay in the way.
        om.put(V, TREE, "a", 1);
    }

    @Test
    void aBucketWithDirectoriesIsDeletedWhenItHasNoKeys() {
        om.put(V, TREE, "a/b/c", 1);
        assertThat(om.refused(Commands.deleteBucket(V, TREE))).isEqualTo(ErrorCode.BUCKET_NOT_EMPTY);
        om.must(Commands.delete(V, TREE, "a/b/c"));
        om.must(Commands.deleteBucket(V, TREE));
        om.must(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        om.put(V, TREE, "a/b", 1);
        assertThat(Invariants.violations(om.reader())).isEmpty();
    }

    @Test
    void versionsNeedAnotherLayout() {
        assertThat(om.refused(Commands.versioning(V, TREE, Versioning.ENABLED))).isEqualTo(ErrorCode.NOT_IMPLEMENTED);
        assertThat(om.refused(Commands.of(Commands.bucket(V, "locked")
                        .setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)
                        .addConfigurations(Commands.objectLock(RetentionMode.GOVERNANCE, 1)))))
                .isEqualTo(ErrorCode.NOT_IMPLEMENTED);
    }

    private void change(Random random) {
        String name = name(random);
        switch (random.nextInt(8)) {
            case 0, 1 -> both(bucket -> Commands.delete(V, bucket, name));
            case 2 -> {
                if (!name.endsWith("/")) {
                    String to = name(random);
                    if (!to.endsWith("/")) {
                        both(bucket -> Commands.rename(V, bucket, name, to));
                    }
                }
            }
            default -> {
                OmReply opened = om.apply(Commands.of(Commands.open(V, TREE, name)));
                if (opened.getError().isEmpty()) {
                    long session = om.open(V, FLAT, name);
                    om.must(Commands.of(Commands.commit(V, FLAT, name, session)));
                    om.must(Commands.of(
                            Commands.commit(V, TREE, name, opened.getOpenedKey().getSession())));
                } else {
                    assertThat(CONFLICTS).contains(opened.getError());
                }
            }
        }
    }

    private void both(Function<String, OmCommand> command) {
        OmReply tree = om.apply(command.apply(TREE));
        if (!CONFLICTS.contains(tree.getError())) {
            assertThat(om.apply(command.apply(FLAT)).getError()).isEqualTo(tree.getError());
        }
    }

    private void compareLists(Random random) {
        ListKeysQuery.Builder query = ListKeysQuery.newBuilder().setVolume(V).setLimit(1 + random.nextInt(8));
        if (random.nextBoolean()) {
            String prefix = name(random);
            query.setPrefix(prefix.substring(0, random.nextInt(prefix.length() + 1)));
        }
        if (random.nextBoolean()) {
            query.setDelimiter(random.nextInt(4) == 0 ? "-" : "/");
        }
        if (random.nextInt(3) == 0) {
            query.setStartAfter(name(random));
        }
        KeyList flat;
        do {
            flat = list(query.setBucket(FLAT));
            KeyList tree = list(query.setBucket(TREE));
            String what = query.build().toString();
            assertThat(tree.getKeysList())
                    .extracting(KeyInfo::getName)
                    .as(what)
                    .isEqualTo(flat.getKeysList().stream().map(KeyInfo::getName).toList());
            assertThat(tree.getCommonPrefixesList()).as(what).isEqualTo(flat.getCommonPrefixesList());
            assertThat(tree.getTruncated()).as(what).isEqualTo(flat.getTruncated());
            query.setStartAfter(flat.getNext());
        } while (flat.getTruncated());
    }

    private KeyList list(ListKeysQuery.Builder query) {
        try (Snapshot rows = om.store().snapshot()) {
            return queries.answer(rows, OmQuery.newBuilder().setListKeys(query).build())
                    .getKeys();
        }
    }

    /** Names around the slash, in which order matters most. */
    private static String name(Random random) {
        StringBuilder name = new StringBuilder();
        int depth = 1 + random.nextInt(4);
        for (int i = 0; i < depth; i++) {
            name.append(i == 0 ? "" : "/").append(random.nextBoolean() ? "a" : "b");
            if (random.nextInt(3) == 0) {
                name.append("-.0é".charAt(random.nextInt(4)));
            }
        }
        return name.append(random.nextInt(6) == 0 ? "/" : "").toString();
    }
}
