package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other clients can do to a file while it is written. */
@Tag("slow")
class OpenFileTest {
    private static final Path FIRST = new Path("/open/bucket/first");
    private static final Path SECOND = new Path("/open/bucket/second");
    private static final Path FILE = new Path(FIRST, "below/file");
    private static final Path MOVED = new Path(SECOND, "below/file");

    private FileSystem writer;
    private FileSystem other;

    @BeforeEach
    void open() throws IOException {
        writer = FileSystem.newInstance(URI.create("ofs://" + SharedCluster.om()), new Configuration());
        other = FileSystem.newInstance(writer.getUri(), new Configuration());
    }

    @AfterEach
    void close() throws IOException {
        writer.delete(new Path("/open"), true);
        writer.close();
        other.close();
    }

    @Test
    void syncsWithinABlockDoNotChangeOmsRowAndAreSeen() throws IOException {
        try (OzoneClient client = SharedCluster.get().client();
                FSDataOutputStream out = writer.create(FILE)) {
            OzoneBucket bucket = client.bucket("open", "bucket");
            Set<Long> generations = new HashSet<>();
            for (int length = 1; length <= 20; length++) {
                out.write(length);
                out.hsync();
                out.hflush();
                generations.add(bucket.head("first/below/file").generation());
                assertThat(other.listStatus(FILE.getParent())[0].getLen()).isEqualTo(length);
                try (FSDataInputStream in = other.open(FILE)) {
                    assertThat(in.readAllBytes()).hasSize(length).endsWith(length);
                }
            }
            assertThat(generations).hasSize(1);
            out.write(0);
            out.abort();
        }
        assertThat(other.getFileStatus(FILE).getLen()).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriterFollowsItsRenamedDirectory(boolean syncedBefore) throws IOException {
        try (FSDataOutputStream out = writer.create(FILE)) {
            out.write(1);
            if (syncedBefore) {
                out.hsync();
            }
            assertThat(other.rename(FIRST, SECOND)).isTrue();
            other.create(FILE, false).close();
            other.delete(FILE, false);
            out.write(2);
            out.hsync();
            out.write(3);
        }
        try (FSDataInputStream in = other.open(MOVED)) {
            assertThat(in.readAllBytes()).containsExactly(1, 2, 3);
        }
    }

    @Test
    void deletingTheFormerPathOfAMovedFileDoesNotDiscardIt() throws IOException {
        try (FSDataOutputStream out = writer.create(FILE)) {
            out.write(1);
            other.rename(FIRST, SECOND);
            writer.mkdirs(FIRST);
            writer.delete(FIRST, true);
        }

        assertThat(other.getFileStatus(MOVED).getLen()).isOne();
    }

    @Test
    void anyRangeOfManyShortSyncsIsRead() throws IOException {
        Random random = new Random(1);
        byte[] data = new byte[600 * 100];
        random.nextBytes(data);
        try (FSDataOutputStream out = writer.create(FILE)) {
            for (int at = 0; at < data.length; at += 100) {
                out.write(data, at, 100);
                out.hsync();
            }
        }
        try (FSDataInputStream in = other.open(FILE)) {
            assertThat(in.readAllBytes()).isEqualTo(data);
            for (int i = 0; i < 50; i++) {
                int from = random.nextInt(data.length);
                byte[] range = new byte[random.nextInt(data.length - from + 1)];
                in.readFully(from, range);
                assertThat(range).isEqualTo(Arrays.copyOfRange(data, from, from + range.length));
            }
        }
    }

    @Test
    void aDeletedFileThatWasNeverClosedLeavesItsDirectoryEmpty() throws IOException {
        writer.create(FILE).write(1);

        assertThat(writer.delete(FILE, false)).isTrue();
        assertThat(writer.delete(FILE, false)).isFalse();
        assertThat(writer.delete(FILE.getParent(), false)).isTrue();
    }

    /** HBase has listed the renamed directory by then, and would never replay this log. */
    @Test
    void noLogAppearsInADirectoryThatWasTakenFromItsWriter() throws IOException {
        writer.mkdirs(FILE.getParent());
        FSDataOutputStream out = writer.createFile(FILE).build();
        other.rename(FIRST, SECOND);
        assertThatThrownBy(out::hsync).hasMessageContaining("renamed before its first sync");
    }

    @Test
    void aFileThatWasDeletedUnderAnotherPathStaysDeleted() throws IOException {
        other.create(FILE).close();
        FSDataOutputStream out = writer.create(FILE);
        other.rename(FIRST, SECOND);
        other.delete(MOVED, false);
        other.rename(SECOND, FIRST);
        assertThatThrownBy(out::close).hasMessageContaining("deleted");
    }

    @Test
    void aNameIsClaimedWhileAnyWriterIsLeftOrUntilItIsDeleted() throws IOException {
        FSDataOutputStream out = writer.create(FILE);
        other.create(FILE).abort();
        assertThatThrownBy(() -> other.create(FILE, false)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(other.delete(FILE, false)).isTrue();
        other.create(FILE, false).close();
        assertThatThrownBy(out::close).isInstanceOf(IOException.class);
    }

    @Test
    void aRecoveryStopsAWriterThatWouldReplaceTheFile() throws IOException {
        other.create(FILE).close();
        FSDataOutputStream out = writer.create(FILE);
        ((ClusterFileSystem) other).recoverLease(FILE);
        assertThatThrownBy(out::hsync).isInstanceOf(IOException.class);
    }
}
