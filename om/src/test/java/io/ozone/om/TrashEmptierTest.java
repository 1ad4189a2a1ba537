package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.om.background.GroupTime;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.TrashEmptier;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.RenamePathCommand;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The trash of Hadoop's programs, with a clock that the test sets. */
@Tag("slow")
class TrashEmptierTest extends OneOmTest {
    private static final String TREE = "tree";

    @Test
    void whatWasDeletedStaysForItsTime() throws Exception {
        createTree();
        client.put(V, TREE, ".Trash/alice/Current/dir/file", 1);
        client.put(V, TREE, ".Trash/alice/mine/file", 1);
        client.put(V, TREE, "file", 1);
        empty();
        assertThat(keys()).hasSize(3).anyMatch(key -> key.matches("\\.Trash/alice/\\d{12}/dir/file"));
        later = Duration.ofHours(23);
        empty();
        assertThat(keys()).hasSize(3);

        later = Duration.ofHours(25);
        client.put(V, TREE, ".Trash/alice/Current/later", 1);
        empty();
        assertThat(keys()).hasSize(3).noneMatch(key -> key.endsWith("dir/file"));

        later = Duration.ofHours(50);
        empty();
        assertThat(keys()).containsExactly(".Trash/alice/mine/file", "file");
    }

    /** The names are local times of clients in other zones, or with wrong clocks. */
    @Test
    void aCheckpointOfHadoopsClientExpiresByTheTimeOfItsRenameAndNotByItsName() throws Exception {
        createTree();
        for (String name : List.of("010101000000", "010101000000-1", "990101000000")) {
            client.put(V, TREE, ".Trash/alice/Current/file", 1);
            rename(".Trash/alice/Current", ".Trash/alice/" + name);
        }

        later = Duration.ofHours(23);
        empty();
        assertThat(keys()).hasSize(3);

        later = Duration.ofHours(25);
        empty();
        assertThat(keys()).isEmpty();
    }

    @Test
    void aCheckpointWithoutTheTimeOfItsRenameStaysUntilItHasExpiredInEveryZone() throws Exception {
        createTree();
        String name = DateTimeFormatter.ofPattern("yyMMddHHmmss")
                .withZone(ZoneOffset.UTC)
                .format(Instant.ofEpochMilli(clock.millis()));
        client.put(V, TREE, ".Trash/alice/" + name + "/file", 1);

        later = Duration.ofHours(24 + 11);
        empty();
        assertThat(keys()).hasSize(1);

        later = Duration.ofHours(24 + 13);
        empty();
        assertThat(keys()).isEmpty();
    }

    @Test
    void aDirectoryThatTakesTheNameOfAnExpiredCheckpointDuringTheRunStays() throws Exception {
        createTree();
        client.put(V, TREE, ".Trash/alice/010101000000/file", 1);
        client.put(V, TREE, ".Trash/alice/010101000001/file", 1);
        Meddler log = new Meddler(om.node());
        log.before = () -> {
            rename(".Trash/alice/010101000001", "restored");
            client.put(V, TREE, ".Trash/alice/010101000001/new", 1);
        };

        later = Duration.ofHours(25);
        new TrashEmptier(new Proposals(log), new GroupTime(clock, () -> true), Duration.ofDays(1), cleanupRuns()).run();

        assertThat(keys()).containsExactly(".Trash/alice/010101000001/new", "restored/file");
    }

    private void createTree() {
        client.submit(OmCommand.newBuilder(
                Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED))));
    }

    private void rename(String from, String to) {
        client.submit(OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setFromPath(from)
                        .setToPath(to)));
    }

    private void empty() throws InterruptedException {
        new TrashEmptier(new Proposals(om.node()), new GroupTime(clock, () -> true), Duration.ofDays(1), cleanupRuns())
                .run();
    }

    private List<String> keys() {
        return client
                .query(OmQuery.newBuilder()
                        .setListKeys(ListKeysQuery.newBuilder().setVolume(V).setBucket(TREE)))
                .getKeys()
                .getKeysList()
                .stream()
                .map(KeyInfo::getName)
                .filter(name -> !name.endsWith("/"))
                .toList();
    }
}
