package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.QuotaUsage;
import org.apache.hadoop.fs.XAttrSetFlag;
import org.apache.hadoop.fs.permission.FsPermission;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Owners, modes, times and extended attributes. */
class AttributesTest {
    private static final Path BUCKET = new Path("/attributes/bucket");
    private static final Path FILE = new Path(BUCKET, "directory/file");

    private FileSystem files;

    @BeforeEach
    void open() throws IOException {
        files = FileSystem.newInstance(URI.create("ofs://" + SharedCluster.om()), new Configuration());
    }

    @AfterEach
    void close() throws IOException {
        files.delete(BUCKET.getParent(), true);
        files.close();
    }

    @Test
    void newEntriesGetTheUmaskAndTheGroupOfTheirDirectory() throws IOException {
        files.mkdirs(BUCKET);
        files.setOwner(BUCKET, null, "staff");
        files.getConf().set(FsPermission.UMASK_LABEL, "027");
        files.create(FILE).close();
        assertThat(describe(FILE)).endsWith(":staff 640");
        assertThat(describe(FILE.getParent())).endsWith(":staff 750");
    }

    @Test
    void allLevelsCanBeHandedToAUser() throws IOException {
        files.create(FILE).close();
        for (Path path = FILE; !path.isRoot(); path = path.getParent()) {
            files.setOwner(path, "anna", "staff");
            files.setPermission(path, new FsPermission((short) 01700));
            files.setTimes(path, 1_000, 2_000);
            assertThat(describe(path)).isEqualTo("anna:staff 1700");
            assertThat(files.getFileStatus(path))
                    .extracting(FileStatus::getModificationTime, FileStatus::getAccessTime)
                    .containsExactly(1_000L, 2_000L);
        }
    }

    @Test
    void aFileKeepsWhatIsSetWhileItIsWritten() throws IOException {
        try (FSDataOutputStream out = FileSystem.create(files, FILE, new FsPermission((short) 0662))) {
            out.write(1);
            out.hsync();
            files.setOwner(FILE, "anna", "staff");
        }
        assertThat(describe(FILE)).isEqualTo("anna:staff 662");
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "directory"})
    void theTimeOfADirectoryChangesWithItsEntries(String name) throws Exception {
        Path directory = new Path(BUCKET, name);
        Path inside = new Path(directory, "file");
        Path outside = new Path(BUCKET, "elsewhere/file");
        files.mkdirs(directory);
        files.mkdirs(outside.getParent());
        List<Callable<Boolean>> changes = List.of(
                () -> files.createNewFile(inside),
                () -> files.rename(inside, outside),
                () -> files.rename(outside, inside),
                () -> files.delete(inside, false),
                () -> files.mkdirs(inside));
        for (Callable<Boolean> change : changes) {
            files.setTimes(directory, 1_000, -1);
            assertThat(change.call()).isTrue();
            assertThat(files.getFileStatus(directory).getModificationTime()).isGreaterThan(1_000);
        }
    }

    @Test
    void extendedAttributesAreCreatedReplacedAndRemoved() throws IOException {
        files.create(FILE).close();
        for (Path path : List.of(FILE, FILE.getParent())) {
            assertThatThrownBy(() -> files.setXAttr(path, "user.a", null, EnumSet.of(XAttrSetFlag.REPLACE)))
                    .hasMessageContaining("has no");
            files.setXAttr(path, "USER.a", new byte[] {1});
            files.setXAttr(path, "user.b", null);
            files.setXAttr(path, "user.a", new byte[] {0, -1});
            assertThatThrownBy(() -> files.setXAttr(path, "user.a", null, EnumSet.of(XAttrSetFlag.CREATE)))
                    .hasMessageContaining("already");
            assertThatThrownBy(() -> files.setXAttr(path, "trusted.a", null)).hasMessageContaining("user.NAME");
            assertThatThrownBy(() -> files.setXAttr(path, "user.c", new byte[65_515]))
                    .hasMessageContaining("65536 bytes");
            assertThat(files.listXAttrs(path)).containsExactly("user.a", "user.b");
            assertThat(files.getXAttr(path, "user.a")).containsExactly(0, -1);
            files.removeXAttr(path, "user.a");
            assertThatThrownBy(() -> files.getXAttr(path, "user.a")).hasMessageContaining("has no");
            assertThatThrownBy(() -> files.removeXAttr(path, "user.a")).hasMessageContaining("has no");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"svc_etl", "Alice", "x", "host$", "jürgen"})
    void everyUserHasAHomeDirectory(String user) throws IOException {
        Configuration configuration = new Configuration();
        configuration.set("ozone.client.user", user);
        try (FileSystem own = FileSystem.newInstance(files.getUri(), configuration)) {
            own.create(new Path("file")).close();
        }
        assertThat(files.getFileStatus(new Path("/user/" + user + "/file")).getOwner())
                .isEqualTo(user);
        files.delete(new Path("/user"), true);
    }

    @Test
    @SuppressWarnings("deprecation")
    void quotasSizesAndCopiesAreTold() throws IOException {
        files.create(FILE).close();
        files.setQuota(BUCKET, 10, 1_000_000);
        assertThat(files.getQuotaUsage(BUCKET))
                .extracting(QuotaUsage::getQuota, QuotaUsage::getSpaceQuota)
                .containsExactly(10L, 1_000_000L);
        assertThat(files.getDefaultBlockSize())
                .isEqualTo(files.getFileStatus(FILE).getBlockSize());
        assertThat(files.setReplication(FILE, (short) 2)).isFalse();
        try (FSDataOutputStream out = files.append(FILE)) {
            out.writeInt(1);
        }
        assertThat(files.getStatus(FILE))
                .extracting(FsStatus::getCapacity, FsStatus::getUsed, FsStatus::getRemaining)
                .containsExactly(1_000_000L, 4L, 999_996L);
        assertThat(files.getStatus().getCapacity())
                .isBetween(1_000_001L, SharedCluster.get().directory().toFile().getTotalSpace());
    }

    private String describe(Path path) throws IOException {
        FileStatus status = files.getFileStatus(path);
        return "%s:%s %o"
                .formatted(
                        status.getOwner(),
                        status.getGroup(),
                        status.getPermission().toShort());
    }
}
