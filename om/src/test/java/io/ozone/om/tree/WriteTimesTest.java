package io.ozone.om.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetPathTimeCommand;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The day from which a lifecycle counts the age of a file that was created on day 500 and closed on day 510. */
class WriteTimesTest {
    private static final String V = "vol1";
    private static final String B = "tree";
    private static final int DAYS = 365;

    @TempDir
    Path directory;

    private Replica om;

    @BeforeEach
    void writeFile() {
        om = new Replica(directory);
        om.must(Commands.of(Commands.volume(V)));
        om.must(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        om.must(Commands.configure(
                V, B, "alice", Commands.lifecycle(Commands.rule("r", "").setExpirationDays(DAYS))));
        long session = create(500, "a/b/file");
        apply(510, Commands.of(Commands.commit(V, B, "a/b/file", session)));
    }

    @AfterEach
    void close() {
        om.close();
    }

    @Test
    void theModificationTimeThatAClientSetsDoesNotChangeTheAge() {
        apply(520, setTime("a/b/file", 1, true));
        assertThat(writeDay("a/b/file")).isEqualTo(510);

        apply(530, setTime("a/b/file", 9999, true));
        assertThat(writeDay("a/b/file")).isEqualTo(510);
    }

    @Test
    void aFileWhoseTimeWasSetUnderAnEarlierReleaseCountsFromItsCreation() {
        apply(520, setTime("a/b/file", 1, false));

        assertThat(file("a/b/file").getWrittenMillis()).isZero();
        assertThat(writeDay("a/b/file")).isEqualTo(500);
    }

    @Test
    void aRenameOfTheFileOrOfADirectoryAboveItCountsAsAWrite() {
        apply(520, setTime("a/b/file", 1, true));
        apply(600, Commands.rename(V, B, "a/b/file", "a/b/key"));
        assertThat(writeDay("a/b/key")).isEqualTo(600);

        apply(700, rename("a/b/key", "a/b/path"));
        assertThat(writeDay("a/b/path")).isEqualTo(700);

        apply(800, rename("a", "moved"));
        apply(810, Commands.delete(V, B, "moved/"));
        assertThat(writeDay("moved/b/path")).isEqualTo(800);
    }

    @Test
    void aSyncAfterAClientHasSetTheTimeCountsAsAWrite() {
        long session = create(600, "log");
        apply(600, Commands.sync(V, B, "log", session));
        apply(610, setTime("log", 1, true));
        apply(620, Commands.sync(V, B, "log", session));

        assertThat(writeDay("log")).isEqualTo(620);
    }

    private long create(int day, String path) {
        return apply(
                        day,
                        Commands.of(Commands.open(V, B, path)
                                .setFile(FileCreation.newBuilder().setCreateParents(true))))
                .getOpenedKey()
                .getSession();
    }

    private OmReply apply(int day, OmCommand command) {
        OmReply reply = om.applyAt(new Stamp(om.index() + 1, TimeUnit.DAYS.toMillis(day)), command);
        assertThat(reply.getMessage()).isEmpty();
        return reply;
    }

    private Key file(String path) {
        return PathEntry.require(om.reader(), om.bucket(V, B), path).key();
    }

    private long writeDay(String path) {
        long millis = Lifecycles.expiration(om.reader(), V, B, path, file(path))
                .orElseThrow()
                .getMillis();
        return TimeUnit.MILLISECONDS.toDays(millis) - DAYS;
    }

    private static OmCommand setTime(String path, int day, boolean ofThisRelease) {
        return OmCommand.newBuilder()
                .setSetPathTime(SetPathTimeCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setPath(path)
                        .setModifiedMillis(TimeUnit.DAYS.toMillis(day))
                        .setKeepWriteTime(ofThisRelease))
                .build();
    }

    private static OmCommand rename(String from, String to) {
        return OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setFromPath(from)
                        .setToPath(to)
                        .setRecordRename(true))
                .build();
    }
}
