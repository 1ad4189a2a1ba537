package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.wire.om.BucketLayout;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsServerDefaults;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.DataChecksum;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Volumes also have links, flat buckets and buckets with their own replication. */
class BucketKindsTest {
    private static final Path VOLUME = new Path("/kinds");
    private static final Path LINK = new Path(VOLUME, "link");
    private static final Path FILE = new Path(VOLUME, "tree/file");

    private final OzoneClient client = SharedCluster.get().client();
    private FileSystem files;

    @BeforeEach
    void fill() throws IOException {
        files = FileSystem.newInstance(URI.create("ofs://" + SharedCluster.om()), new Configuration());
        try (OutputStream out = files.create(FILE)) {
            out.write(new byte[100]);
        }
        client.linkBucket("kinds", "tree", "kinds", "link");
        client.linkBucket("kinds", "absent", "kinds", "dead");
        client.linkBucket("kinds", "loop1", "kinds", "loop2");
        client.linkBucket("kinds", "loop2", "kinds", "loop1");
    }

    @AfterEach
    void close() throws IOException {
        files.delete(VOLUME, true);
        files.close();
        client.close();
    }

    @Test
    void aVolumeCountsTheKeysOfFlatBucketsAndNothingOfLinks() throws IOException {
        client.createBucket("kinds", "flat", BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE));
        List<String> keys = IntStream.rangeClosed(0, SharedCluster.PAGE)
                .mapToObj(i -> "a/" + i)
                .toList();
        keys.forEach(key -> client.bucket("kinds", "flat").put(key, ByteBuffer.allocate(1), PutOptions.DEFAULT));
        try {
            assertThat(files.getContentSummary(VOLUME))
                    .extracting(
                            ContentSummary::getLength, ContentSummary::getFileCount, ContentSummary::getDirectoryCount)
                    .containsExactly(111L, 12L, 3L);
            assertThat(files.getContentSummary(LINK).getLength()).isEqualTo(100);
            assertThatThrownBy(() -> files.getContentSummary(new Path(VOLUME, "dead")))
                    .isInstanceOf(FileNotFoundException.class);
            assertThat(files.getUsed()).isGreaterThanOrEqualTo(111);
        } finally {
            client.bucket("kinds", "flat").deleteAll(keys);
        }
    }

    @Test
    void aListingShowsALinkAsItsStatusDoes() throws IOException {
        files.setPermission(LINK, new FsPermission((short) 0700));

        assertThat(files.listStatus(VOLUME))
                .hasSize(5)
                .extracting(FileStatus::toString)
                .contains(files.getFileStatus(LINK).toString());
    }

    @Test
    void aBucketIsNotHandedOverThroughItsLink() throws IOException {
        assertThatThrownBy(() -> files.setOwner(LINK, "anna", "staff"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("/kinds/tree");

        assertThat(files.getFileStatus(LINK).getGroup()).isNotEqualTo("staff");

        files.setOwner(FILE.getParent(), "anna", null);
        files.setOwner(LINK, "anna", null);
        assertThat(files.getFileStatus(LINK).getOwner()).isEqualTo("anna");
    }

    @Test
    void aFileIsNotHandedOverThroughTheLinkOfAThirdUser() throws IOException {
        Path linked = new Path(LINK, "file");
        files.setOwner(FILE.getParent(), "bob", null);
        files.setOwner(linked, "anna", null);
        files.setOwner(LINK, "bob", null);
        files.setOwner(FILE.getParent(), "anna", null);

        assertThatThrownBy(() -> files.setOwner(linked, "bob", null))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("/kinds/tree/file");
        assertThat(files.getFileStatus(FILE).getOwner()).isEqualTo("anna");
    }

    @Test
    void aFileIsNotHandedOverThroughALinkInTheVolumeOfAThirdUser() throws IOException {
        files.setOwner(VOLUME, "bob", null);

        assertThatThrownBy(() -> files.setOwner(new Path(LINK, "file"), "bob", null))
                .hasMessageContaining("a link of bob");
    }

    @Test
    void theTrashOfALinkedBucketIsFoundOnce() throws IOException {
        files.mkdirs(files.getTrashRoot(FILE));

        assertThat(files.getTrashRoots(true))
                .extracting(FileStatus::getPath)
                .filteredOn(path -> path.toString().contains("/kinds/"))
                .containsExactly(files.getTrashRoot(FILE));
    }

    @Test
    void theDefaultsAreThoseOfTheBucketAndElseOfTheCluster() throws IOException {
        client.createBucket("kinds", "three", BucketOptions.DEFAULT.withReplication(Schemes.THREE_COPIES));
        client.createBucket("kinds", "coded", BucketOptions.DEFAULT.withReplication(Schemes.parse("rs-3-2")));

        assertThat(files.getDefaultReplication(new Path(VOLUME, "three/new"))).isEqualTo((short) 3);
        assertThat(files.getDefaultReplication(new Path(VOLUME, "absent/new"))).isOne();
        assertThat(files.getDefaultReplication(null)).isOne();
        assertThat(files.getServerDefaults(FILE))
                .extracting(
                        FsServerDefaults::getReplication,
                        FsServerDefaults::getChecksumType,
                        FsServerDefaults::getBytesPerChecksum)
                .containsExactly((short) 1, DataChecksum.Type.CRC32C, 16_384);
        assertThat(files.getFileStatus(new Path(VOLUME, "coded")).isErasureCoded())
                .isTrue();
        assertThat(files.getContentSummary(new Path(VOLUME, "coded")).getErasureCodingPolicy())
                .isEqualTo("EC/rs-3-2-1024k");
    }

    @Test
    void aRangeWithoutAnEndHasItsBlocks() throws IOException {
        assertThat(files.getFileBlockLocations(FILE, 1, Long.MAX_VALUE)).hasSize(1);
    }
}
