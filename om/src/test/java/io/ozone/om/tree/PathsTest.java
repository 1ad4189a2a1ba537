package io.ozone.om.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Snapshot;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.check.Invariants;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Block;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.DirectoryList;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.ListDirectoryQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PurgeDirectoriesCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.Services;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files and directories, against a model that is a sorted map of paths. */
class PathsTest {
    private static final String V = "vol1";
    private static final String B = "tree";
    /** In the model, the length of a directory. */
    private static final long DIRECTORY = -1;

    @TempDir
    Path directory;

    private final OmQueries queries = new OmQueries(5, Services::getDefaultInstance);
    private final TreeMap<String, Long> model = new TreeMap<>();
    private Replica om;

    @BeforeEach
    void open() {
        om = new Replica(directory.resolve("om.db"));
        om.must(Commands.of(Commands.volume(V)));
        om.must(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
    }

    @AfterEach
    void close() {
        om.close();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void whatIsDoneIsWhatAFileSystemDoes(long seed) {
        Random random = new Random(seed);
        Map<String, Integer> outcomes = new HashMap<>();
        for (int i = 0; i < 1500; i++) {
            String path = path(random);
            String other = path(random);
            String what = switch (random.nextInt(8)) {
                case 0, 1 -> compare("mkdir " + path, mkdir(path), om.apply(createDirectory(path)));
                case 2, 3 -> rename(path, other, random.nextBoolean());
                case 4 -> delete(path, random.nextBoolean());
                default -> create(path, 1 + i, random.nextBoolean(), random.nextBoolean());
            };
            outcomes.merge(what.split(" ")[0] + " " + what.substring(what.lastIndexOf(' ') + 1), 1, Integer::sum);
            if (i % 20 == 0) {
                om.must(OmCommand.newBuilder()
                        .setPurgeDirectories(
                                PurgeDirectoriesCommand.newBuilder().setLimit(1 + random.nextInt(9)))
                        .build());
                assertThat(tree("")).as("after " + what).isEqualTo(model);
                assertThat(Invariants.violations(om.reader())).as(what).isEmpty();
            }
        }
        assertThat(outcomes).hasSizeGreaterThan(12);
        while (!om.rows(OmTables.DELETED_DIRECTORIES).isEmpty()) {
            om.must(OmCommand.newBuilder()
                    .setPurgeDirectories(PurgeDirectoriesCommand.newBuilder().setLimit(2))
                    .build());
        }
        assertThat(om.bucket(V, B).getUsedNamespace()).isEqualTo(model.size());
        assertThat(om.bucket(V, B).getUsedBytes())
                .isEqualTo(3
                        * model.values().stream()
                                .mapToLong(length -> Math.max(0, length))
                                .sum());
    }

    @Test
    void aFileWhoseDirectoryWasRenamedMeanwhileIsNotStoredElsewhere() {
        om.must(createDirectory("a/b"));
        long session = openFile("a/b/c", false, false).getOpenedKey().getSession();
        om.must(renamePath("a/b", "a/d", false));
        assertThat(om.refused(Commands.of(Commands.commit(V, B, "a/b/c", session))))
                .isEqualTo(ErrorCode.SESSION_NOT_FOUND);
        om.must(renamePath("a/d", "a/b", false));
        om.must(Commands.of(Commands.commit(V, B, "a/b/c", session)));
    }

    /** A directory may hold a single file of its own name. */
    @Test
    void aListSaysWhetherItIsOfAFile() {
        om.must(createDirectory("a"));
        long session = openFile("a/a", false, false).getOpenedKey().getSession();
        om.must(Commands.of(Commands.commit(V, B, "a/a", session)));
        assertThat(page("a", "").getIsFile()).isFalse();
        assertThat(page("a/a", "").getIsFile()).isTrue();
        assertThat(page("a/a", "").getEntriesList()).isEqualTo(page("a", "").getEntriesList());
    }

    /** A file has as many locations as blocks, and an answer has a limit. */
    @Test
    void listsWithLocationsHaveShorterPages() {
        for (String path : List.of("a", "b", "c")) {
            Block[] blocks = IntStream.range(0, 6000).mapToObj(i -> om.block(1)).toArray(Block[]::new);
            long session = openFile(path, false, false, blocks).getOpenedKey().getSession();
            om.must(Commands.of(Commands.commit(V, B, path, session, blocks)));
        }
        ListDirectoryQuery list =
                ListDirectoryQuery.newBuilder().setVolume(V).setBucket(B).build();
        assertThat(answer(list).getEntriesList())
                .hasSize(3)
                .allMatch(entry -> entry.getKey().getBlocksCount() == 0);
        DirectoryList first = answer(list.toBuilder().setLocations(true).build());
        assertThat(first.getEntriesList())
                .singleElement()
                .matches(entry -> entry.getKey().getBlocksCount() == 6000);
        assertThat(first.getTruncated()).isTrue();
    }

    private DirectoryList answer(ListDirectoryQuery query) {
        return queries.answer(
                        om.reader(),
                        OmQuery.newBuilder().setListDirectory(query).build())
                .getDirectory();
    }

    private String create(String path, long length, boolean parents, boolean replace) {
        ErrorCode expected = null;
        Long there = model.get(path);
        String parent = parent(path);
        if (there != null && there == DIRECTORY) {
            expected = ErrorCode.NOT_A_FILE;
        } else if (there != null && !replace) {
            expected = ErrorCode.KEY_ALREADY_EXISTS;
        } else if (parents) {
            expected = mkdir(parent) == null ? null : ErrorCode.NOT_A_DIRECTORY;
        } else {
            expected = requireDirectory(parent);
        }
        Block block = om.block(length);
        OmReply opened = openFile(path, parents, replace, block);
        if (opened.getError().isEmpty()) {
            om.must(Commands.of(
                    Commands.commit(V, B, path, opened.getOpenedKey().getSession(), block)));
            model.put(path, length);
        }
        return compare("create " + path, expected, opened);
    }

    private ErrorCode mkdir(String path) {
        if (path.isEmpty()) {
            return null;
        }
        for (String above = path; !above.isEmpty(); above = parent(above)) {
            Long there = model.get(above);
            if (there != null && there != DIRECTORY) {
                return above.equals(path) ? ErrorCode.KEY_ALREADY_EXISTS : ErrorCode.NOT_A_DIRECTORY;
            }
        }
        for (String above = path; !above.isEmpty(); above = parent(above)) {
            model.put(above, DIRECTORY);
        }
        return null;
    }

    private ErrorCode requireDirectory(String path) {
        Long there = path.isEmpty() ? Long.valueOf(DIRECTORY) : model.get(path);
        return there == null ? ErrorCode.KEY_NOT_FOUND : there == DIRECTORY ? null : ErrorCode.NOT_A_DIRECTORY;
    }

    private String rename(String from, String to, boolean replace) {
        ErrorCode expected = null;
        Long source = model.get(from);
        Long target = model.get(to);
        if (source == null) {
            expected = ErrorCode.KEY_NOT_FOUND;
        } else if (source == DIRECTORY && (to + "/").startsWith(from + "/")) {
            expected = ErrorCode.INVALID_ARGUMENT;
        } else if (requireDirectory(parent(to)) != null) {
            expected = requireDirectory(parent(to));
        } else if (target != null && (!replace || (source == DIRECTORY) != (target == DIRECTORY))) {
            expected = ErrorCode.KEY_ALREADY_EXISTS;
        } else if (target != null && target == DIRECTORY && !below(to).isEmpty()) {
            expected = ErrorCode.DIRECTORY_NOT_EMPTY;
        } else if (!from.equals(to)) {
            Map<String, Long> moved = new HashMap<>();
            below(from).forEach((path, length) -> moved.put(to + path.substring(from.length()), length));
            below(from).clear();
            model.remove(from);
            model.put(to, source);
            model.putAll(moved);
        }
        return compare("rename " + from + " " + to, expected, om.apply(renamePath(from, to, replace)));
    }

    private String delete(String path, boolean recursive) {
        ErrorCode expected = null;
        if (!model.containsKey(path)) {
            expected = ErrorCode.KEY_NOT_FOUND;
        } else if (!recursive && !below(path).isEmpty()) {
            expected = ErrorCode.DIRECTORY_NOT_EMPTY;
        } else {
            below(path).clear();
            model.remove(path);
        }
        return compare(
                "delete " + path,
                expected,
                om.apply(OmCommand.newBuilder()
                        .setDeletePath(DeletePathCommand.newBuilder()
                                .setVolume(V)
                                .setBucket(B)
                                .setPath(path)
                                .setRecursive(recursive))
                        .build()));
    }

    private Map<String, Long> below(String path) {
        return model.subMap(path + "/", path + "0");
    }

    private static String compare(String what, ErrorCode expected, OmReply reply) {
        assertThat(reply.getError())
                .as("%s: %s", what, reply.getMessage())
                .isEqualTo(expected == null ? "" : expected.name());
        return what + " " + (expected == null ? "done" : expected.name());
    }

    private OmReply openFile(String path, boolean parents, boolean replace, Block... blocks) {
        return om.apply(Commands.of(Commands.open(V, B, path, blocks)
                .setFile(FileCreation.newBuilder().setCreateParents(parents).setReplace(replace))));
    }

    private static OmCommand createDirectory(String path) {
        return OmCommand.newBuilder()
                .setCreateDirectory(CreateDirectoryCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setPath(path))
                .build();
    }

    private static OmCommand renamePath(String from, String to, boolean replace) {
        return OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setFromPath(from)
                        .setToPath(to)
                        .setReplace(replace))
                .build();
    }

    /** Everything below a directory, by pages of its lists. */
    private Map<String, Long> tree(String path) {
        Map<String, Long> found = new TreeMap<>();
        for (KeyInfo entry : list(path)) {
            boolean isDirectory = entry.getName().endsWith("/");
            String name = entry.getName().replace("/", "");
            String whole = path.isEmpty() ? name : path + "/" + name;
            found.put(
                    whole,
                    isDirectory
                            ? Long.valueOf(DIRECTORY)
                            : Long.valueOf(entry.getKey().getLength()));
            if (isDirectory) {
                found.putAll(tree(whole));
            }
        }
        return found;
    }

    private List<KeyInfo> list(String path) {
        List<KeyInfo> all = new ArrayList<>();
        DirectoryList page;
        do {
            page = page(path, all.isEmpty() ? "" : all.get(all.size() - 1).getName());
            all.addAll(page.getEntriesList());
        } while (page.getTruncated());
        return all;
    }

    private DirectoryList page(String path, String startAfter) {
        ListDirectoryQuery query = ListDirectoryQuery.newBuilder()
                .setVolume(V)
                .setBucket(B)
                .setPath(path)
                .setStartAfter(startAfter)
                .build();
        try (Snapshot rows = om.store().snapshot()) {
            return queries.answer(
                            rows, OmQuery.newBuilder().setListDirectory(query).build())
                    .getDirectory();
        }
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static String path(Random random) {
        StringBuilder path = new StringBuilder(random.nextBoolean() ? "a" : "b");
        for (int depth = random.nextInt(3); depth > 0; depth--) {
            path.append("/").append("ab".charAt(random.nextInt(2)));
        }
        return path.append(random.nextInt(4) == 0 ? "-" : "").toString();
    }

    @Test
    void aFlatBucketHasNothingOfADeletedTreeOfItsName() {
        om.put(V, B, "a/b/private", 10);
        deleteTree("a");

        om.must(Commands.of(Commands.bucket(V, B)));

        assertThat(om.rows(OmTables.KEYS)).isEmpty();
        assertThat(om.rows(OmTables.DELETED_DIRECTORIES)).isEmpty();
        assertThat(om.freed()).hasSize(1);
        assertThat(om.violations()).isEmpty();
    }

    @Test
    void aFlatBucketWaitsForTheDeletionOfALargeTreeOfItsName() {
        for (int i = 0; i < 600; i++) {
            om.must(createDirectory("a/" + i));
        }
        deleteTree("a");

        assertThat(om.refused(Commands.of(Commands.bucket(V, B)))).isEqualTo(ErrorCode.INVALID_BUCKET_STATE);
        purgeAll();
        om.must(Commands.of(Commands.bucket(V, B)));
    }

    /** Ids of directories lie far ahead of the log, so a later bucket can be created at such an index. */
    @Test
    void aNewTreeIsNotTakenForADeletedDirectoryOfItsPredecessor() {
        om.put(V, B, "a/old", 10);
        long deleted = om.reader()
                .get(OmTables.KEYS, om.rows(OmTables.KEYS).get(0))
                .orElseThrow()
                .getDirectoryId();
        deleteTree("a");
        while (om.index() + 1 < deleted) {
            om.apply(Commands.deleteBucket(V, B));
        }
        om.must(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        assertThat(om.bucket(V, B).getObjectId()).isEqualTo(deleted);
        om.put(V, B, "new", 20);

        purgeAll();

        assertThat(tree("")).isEqualTo(Map.of("new", 20L));
    }

    private void deleteTree(String top) {
        om.must(OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setPath(top)
                        .setRecursive(true))
                .build());
        om.must(Commands.deleteBucket(V, B));
    }

    private void purgeAll() {
        while (!om.rows(OmTables.DELETED_DIRECTORIES).isEmpty()) {
            om.must(OmCommand.newBuilder()
                    .setPurgeDirectories(PurgeDirectoriesCommand.newBuilder().setLimit(500))
                    .build());
        }
    }
}
