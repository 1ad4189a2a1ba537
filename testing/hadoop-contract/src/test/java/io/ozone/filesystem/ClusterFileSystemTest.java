package io.ozone.filesystem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.wire.om.BucketLayout;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.fs.Trash;
import org.apache.hadoop.fs.ozone.OzFs;
import org.apache.hadoop.fs.ozone.RootedOzFs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What Hadoop's own tests leave open, or don't know: volumes and buckets. */
class ClusterFileSystemTest {
    private static final Path BUCKET = new Path("/vol1/bucket1");

    private final Configuration configuration = new Configuration();
    private final URI uri = URI.create("ofs://" + SharedCluster.om());
    private FileSystem files;

    @BeforeEach
    void open() throws IOException {
        files = FileSystem.newInstance(uri, configuration);
        files.mkdirs(BUCKET);
    }

    @AfterEach
    void close() throws IOException {
        files.delete(BUCKET.getParent(), true);
        files.close();
    }

    @Test
    void volumesAndBucketsAreDirectories() throws IOException {
        write(new Path("/vol2/bucket2/dir/file"), "new");
        assertThat(names(new Path("/"))).contains("vol1", "vol2");
        assertThat(names(new Path("/vol2"))).containsExactly("bucket2");
        assertThat(names(new Path("/vol2/bucket2"))).containsExactly("dir");
        assertThat(files.getFileStatus(new Path("/vol2/bucket2")).isDirectory()).isTrue();

        assertThatThrownBy(() -> files.create(new Path("/vol2/file")))
                .isInstanceOf(FileAlreadyExistsException.class)
                .hasMessageContaining("files are in buckets");
        assertThatThrownBy(() -> files.delete(new Path("/vol2"), false))
                .isInstanceOf(PathIsNotEmptyDirectoryException.class);
        assertThat(files.delete(new Path("/vol2"), true)).isTrue();
        assertThat(files.delete(new Path("/vol2"), true)).isFalse();
        assertThat(names(new Path("/"))).doesNotContain("vol2");
    }

    @Test
    void nothingIsRenamedToAnotherBucket() throws IOException {
        Path file = write(new Path(BUCKET, "file"), "stays");
        files.mkdirs(new Path("/vol1/bucket2"));
        assertThatThrownBy(() -> files.rename(file, new Path("/vol1/bucket2/file")))
                .hasMessageContaining("another bucket");
        assertThatThrownBy(() -> files.rename(BUCKET, new Path("/vol1/bucket3")))
                .hasMessageContaining("keep their names");
        assertThat(read(file)).isEqualTo("stays");
    }

    @Test
    @SuppressWarnings("deprecation")
    void aFileReplacesAnotherInOneStepIfItShall() throws IOException {
        ClusterFileSystem own = (ClusterFileSystem) files;
        Path old = write(new Path(BUCKET, "old"), "old");
        Path fresh = write(new Path(BUCKET, "fresh"), "fresh");
        assertThatThrownBy(() -> own.rename(fresh, old, Options.Rename.NONE))
                .isInstanceOf(FileAlreadyExistsException.class);
        own.rename(fresh, old, Options.Rename.OVERWRITE);
        assertThat(read(old)).isEqualTo("fresh");
        assertThat(files.exists(fresh)).isFalse();
        assertThatThrownBy(() -> own.rename(fresh, old, Options.Rename.OVERWRITE))
                .isInstanceOf(FileNotFoundException.class);
    }

    @Test
    void aFileDoesNotBringADeletedDirectoryBack() throws IOException {
        Path directory = new Path(BUCKET, "job/task");
        for (int length : new int[] {0, 1}) {
            FSDataOutputStream late = files.create(new Path(directory, "part"));
            late.write(new byte[length]);
            assertThat(files.exists(directory)).isTrue();
            files.delete(directory.getParent(), true);
            assertThatThrownBy(late::close).isInstanceOf(IOException.class);
            assertThat(files.exists(directory.getParent())).isFalse();
        }
    }

    @Test
    void ofTwoThatCreateAFileOneFails() throws IOException {
        Path file = new Path(BUCKET, "lock");
        FSDataOutputStream first = files.create(file, false);
        assertThatThrownBy(() -> files.create(file, false)).isInstanceOf(FileAlreadyExistsException.class);
        first.write(2);
        first.close();
        try (FSDataInputStream in = files.open(file)) {
            assertThat(in.read()).isEqualTo(2);
        }
    }

    @Test
    void anAbortedFileDoesNotAppear() throws IOException {
        Path file = new Path(BUCKET, "aborted");
        FSDataOutputStream out = files.create(file);
        out.write(1);
        out.abort();
        out.close();
        assertThat(files.exists(file)).isFalse();
    }

    @Test
    void aBucketWithoutDirectoriesSaysSo() {
        try (OzoneClient client = SharedCluster.get().client()) {
            client.createBucket("vol1", "objects", BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE));
        }
        assertThatThrownBy(() -> files.listStatus(new Path("/vol1/objects")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("FILE_SYSTEM_OPTIMIZED");
    }

    @Test
    void aNameMayHaveAnyCharacter() throws IOException {
        for (String name : List.of("10:15", "a b", "50%", "ü€😀", "a?b#c")) {
            Path file = write(new Path(BUCKET, new Path(null, null, name)), name);
            assertThat(read(file)).isEqualTo(name);
            assertThat(files.listStatus(BUCKET)).extracting(FileStatus::getPath).contains(file);
        }
    }

    @Test
    void aDirectoryIsListedPageByPageAndSummedUp() throws IOException {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 2 * SharedCluster.PAGE + 1; i++) {
            expected.add("file" + (10 + i));
            write(new Path(BUCKET, "dir/file" + (10 + i)), "12345");
        }
        assertThat(names(new Path(BUCKET, "dir"))).isEqualTo(expected);
        List<String> found = new ArrayList<>();
        RemoteIterator<FileStatus> entries = files.listStatusIterator(new Path(BUCKET, "dir"));
        while (entries.hasNext()) {
            found.add(entries.next().getPath().getName());
        }
        assertThat(found).isEqualTo(expected);

        ContentSummary summary = files.getContentSummary(BUCKET);
        assertThat(summary.getFileCount()).isEqualTo(expected.size());
        assertThat(summary.getDirectoryCount()).isEqualTo(2);
        assertThat(summary.getLength()).isEqualTo(5L * expected.size());
    }

    @Test
    void aFileInADirectoryOfItsNameIsNotTheDirectory() throws IOException {
        Path file = write(new Path(BUCKET, "same/same"), "x");
        assertThat(files.listStatus(file.getParent()))
                .extracting(FileStatus::getPath)
                .containsExactly(file);
        assertThat(files.listStatus(file)).extracting(FileStatus::getPath).containsExactly(file);
    }

    @Test
    void jobsLearnWhereAFilesBlocksAre() throws IOException {
        Path file = write(new Path(BUCKET, "file"), "12345");
        BlockLocation[] locations = files.getFileBlockLocations(file, 0, 5);
        assertThat(locations).hasSize(1);
        assertThat(locations[0].getLength()).isEqualTo(5);
        assertThat(locations[0].getHosts()).containsExactly("127.0.0.1");
        assertThat(files.getFileBlockLocations(file, 5, 1)).isEmpty();
        write(new Path(BUCKET, "empty"), "");
        RemoteIterator<LocatedFileStatus> listed = files.listLocatedStatus(BUCKET);
        assertThat(listed.next().getBlockLocations()).isEmpty();
        assertThat(listed.next().getBlockLocations())
                .usingFieldByFieldElementComparator()
                .containsExactly(locations);
    }

    /** As HDFS computes it in the mode COMPOSITE_CRC. */
    @Test
    void theChecksumOfAFileIsTheCrcOfItsBytes() throws IOException {
        byte[] bytes = new byte[3_000_000];
        new Random(1).nextBytes(bytes);
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        Path file = new Path(BUCKET, "file");
        try (FSDataOutputStream out = files.create(file)) {
            out.write(bytes, 0, 100_000);
            out.hsync();
            out.write(bytes, 100_000, bytes.length - 100_000);
        }
        FileChecksum checksum = files.getFileChecksum(file);
        assertThat(checksum.getAlgorithmName()).isEqualTo("COMPOSITE-CRC32C");
        assertThat(ByteBuffer.wrap(checksum.getBytes()).getInt()).isEqualTo((int) crc.getValue());
        assertThat(files.getFileChecksum(write(new Path(BUCKET, "empty"), "")).getBytes())
                .containsOnly(0);
        for (int length : new int[] {0, 1, 16_384, 99_999, 100_000, 100_001, bytes.length, Integer.MAX_VALUE}) {
            crc.reset();
            crc.update(bytes, 0, Math.min(length, bytes.length));
            assertThat(ByteBuffer.wrap(files.getFileChecksum(file, length).getBytes())
                            .getInt())
                    .as("%d bytes", length)
                    .isEqualTo((int) crc.getValue());
        }
        configuration.set("dfs.checksum.combine.mode", "MD5MD5CRC");
        assertThat(files.getFileChecksum(file)).isNull();
    }

    @Test
    void aBufferOutsideOfTheHeapIsFilled() throws IOException {
        Path file = write(new Path(BUCKET, "file"), "0123456789");
        try (FSDataInputStream in = files.open(file)) {
            ByteBuffer some = ByteBuffer.allocateDirect(4);
            in.readFully(3, some);
            assertThat(UTF_8.decode(some.flip()).toString()).isEqualTo("3456");
            some.clear();
            assertThat(in.read(some)).isEqualTo(4);
            assertThat(UTF_8.decode(some.flip()).toString()).isEqualTo("0123");
            assertThat(in.getPos()).isEqualTo(4);
        }
    }

    @Test
    void filesMayLieRightInTheTemporaryDirectory() throws IOException {
        Path file = write(new Path("/tmp/file"), "mine");
        assertThat(read(file)).isEqualTo("mine");
        assertThat(names(new Path("/tmp"))).containsExactly("file");
        Path trash = files.getTrashRoot(file);
        assertThat(trash.toUri().getPath()).startsWith("/tmp/.Trash/");
        assertThat(files.rename(file, new Path("/tmp/dir"))).isTrue();

        configuration.setBoolean("ozone.om.enable.ofs.shared.tmp.dir", true);
        try (FileSystem sharing = FileSystem.newInstance(uri, configuration)) {
            assertThat(sharing.exists(new Path("/tmp/dir"))).isFalse();
            sharing.create(new Path("/tmp/ours")).close();
        }
        assertThat(names(new Path("/tmp"))).containsExactly("dir");
        files.delete(new Path("/tmp"), true);
    }

    @Test
    void trashStaysInTheBucket() throws IOException {
        Path trash = files.getTrashRoot(new Path(BUCKET, "dir/file"));
        assertThat(trash.getParent()).isEqualTo(files.makeQualified(new Path("/vol1/bucket1/.Trash")));
        assertThat(files.getTrashRoots(false)).isEmpty();

        configuration.setInt("fs.trash.interval", 1);
        Path file = write(new Path(BUCKET, "dir/file"), "old");
        assertThatThrownBy(() -> Trash.moveToAppropriateTrash(files, BUCKET, configuration))
                .hasMessageContaining("contains the trash");
        assertThat(Trash.moveToAppropriateTrash(files, file, configuration)).isTrue();
        assertThat(files.exists(file)).isFalse();
        assertThat(files.getTrashRoots(false)).extracting(FileStatus::getPath).containsExactly(trash);
        assertThat(files.getTrashRoots(true)).extracting(FileStatus::getPath).contains(trash);
    }

    @Test
    void programsWithAFileContextReplaceFilesAsWell() throws IOException {
        configuration.setClass("fs.AbstractFileSystem.ofs.impl", RootedOzFs.class, Object.class);
        configuration.setClass("fs.AbstractFileSystem.o3fs.impl", OzFs.class, Object.class);
        write(new Path(BUCKET, "old"), "old");
        write(new Path(BUCKET, "fresh"), "fresh");
        // Hadoop takes a name that ends with a number for an IPv6 address.
        String om = SharedCluster.om().replace("127.0.0.1", "localhost");
        FileContext bucket = FileContext.getFileContext(URI.create("o3fs://bucket1.vol1." + om), configuration);
        bucket.rename(new Path("/fresh"), new Path("/old"), Options.Rename.OVERWRITE);
        FileContext cluster = FileContext.getFileContext(uri, configuration);
        cluster.msync();
        assertThat(cluster.getFileStatus(new Path(BUCKET, "old")).getLen()).isEqualTo(5);
        assertThat(cluster.util().exists(new Path(BUCKET, "fresh"))).isFalse();
    }

    @Test
    void theUsualPortNeedNotBeGiven() throws IOException {
        try (FileSystem local = FileSystem.newInstance(URI.create("ofs://localhost"), configuration)) {
            assertThat(local.makeQualified(new Path("ofs://localhost:9862/vol1"))
                            .toString())
                    .isEqualTo("ofs://localhost:9862/vol1");
            assertThat(local.makeQualified(new Path("/vol1")).toString()).isEqualTo("ofs://localhost/vol1");
            assertThatThrownBy(() -> local.makeQualified(new Path("ofs://localhost:1/vol1")))
                    .hasMessageContaining("Wrong FS");
        }
    }

    @Test
    void aClosedFileSystemRefusesCalls() throws IOException {
        FileSystem closed = FileSystem.newInstance(uri, configuration);
        closed.close();
        closed.close();
        assertThatThrownBy(() -> closed.getFileStatus(BUCKET)).hasMessageContaining("closed");
        assertThat(files.exists(BUCKET)).isTrue();
    }

    private Path write(Path path, String text) throws IOException {
        try (FSDataOutputStream out = files.create(path)) {
            out.write(text.getBytes(UTF_8));
        }
        return files.makeQualified(path);
    }

    private String read(Path path) throws IOException {
        try (FSDataInputStream in = files.open(path)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private List<String> names(Path directory) throws IOException {
        return Arrays.stream(files.listStatus(directory))
                .map(status -> status.getPath().getName())
                .toList();
    }
}
