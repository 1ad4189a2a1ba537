package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.client.OzoneClient;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.EtagSource;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Appending, truncating and concatenating. */
@Tag("slow")
class ChangedFileTest {
    private static final Path BUCKET = new Path("/changed/bucket");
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
    void bytesChecksumsEtagsAndUsageFollowRandomChanges() throws IOException {
        Random random = new Random(1);
        ByteString model = write(files.create(FILE), random);
        Map<String, ByteString> byEtag = new HashMap<>();
        Path other = new Path(BUCKET, "other");
        try (OzoneClient client = SharedCluster.get().client()) {
            for (int step = 0; step < 60; step++) {
                switch (random.nextInt(3)) {
                    case 0 -> model = model.concat(write(files.append(FILE), random));
                    case 1 -> {
                        model = model.substring(0, random.nextInt(model.size() + 1));
                        assertThat(files.truncate(FILE, model.size())).isTrue();
                    }
                    default -> {
                        model = model.concat(write(files.create(other, false), random));
                        files.concat(FILE, new Path[] {other});
                    }
                }
                try (FSDataInputStream in = files.open(FILE)) {
                    assertThat(ByteString.readFrom(in).equals(model)).isTrue();
                }
                CRC32C crc = new CRC32C();
                crc.update(model.toByteArray());
                assertThat(ByteBuffer.wrap(files.getFileChecksum(FILE).getBytes())
                                .getInt())
                        .isEqualTo((int) crc.getValue());
                byEtag.putIfAbsent(etag(FILE), model);
                assertThat(model.equals(byEtag.get(etag(FILE)))).isTrue();
                assertThat(client.bucketInfo("changed", "bucket").usedBytes()).isGreaterThanOrEqualTo(model.size());
            }
            files.truncate(FILE, 0);
            assertThat(client.bucketInfo("changed", "bucket").usedBytes()).isZero();
        }
    }

    @Test
    void cutBytesCountUntilTheirBlockIsFreed() throws IOException {
        Path joined = new Path(BUCKET, "joined");
        files.create(joined).close();
        files.create(FILE).close();
        try (OzoneClient client = SharedCluster.get().client()) {
            for (int blocks = 1; blocks <= 3; blocks++) {
                try (FSDataOutputStream out = files.append(FILE)) {
                    out.write(new byte[100]);
                    if (blocks == 2) {
                        out.hsync();
                    }
                }
                files.truncate(FILE, blocks + 1);
                files.truncate(FILE, blocks);
                assertThat(client.bucketInfo("changed", "bucket").usedBytes()).isEqualTo(100L * blocks);
            }
            files.concat(joined, new Path[] {FILE});
            files.truncate(joined, 2);
            assertThat(client.bucketInfo("changed", "bucket").usedBytes()).isEqualTo(200);
        }
    }

    @Test
    void otherBytesOfTheSameLengthHaveAnotherEtag() throws IOException {
        try (FSDataOutputStream out = files.create(FILE)) {
            out.writeInt(1);
        }
        String before = etag(FILE);
        files.truncate(FILE, 3);
        try (FSDataOutputStream out = files.append(FILE)) {
            assertThat(out.getPos()).isEqualTo(3);
            out.write(2);
        }
        assertThat(etag(FILE)).isNotEqualTo(before);
    }

    @Test
    void wrongChangesAreRefused() throws IOException {
        Path other = new Path(BUCKET, "other");
        files.create(other).close();
        try (FSDataOutputStream out = files.create(FILE)) {
            out.write(1);
            out.hsync();
            assertThatThrownBy(() -> files.append(FILE)).hasMessageContaining("is being written");
            assertThatThrownBy(() -> files.truncate(FILE, 0)).hasMessageContaining("is being written");
            assertThatThrownBy(() -> files.concat(other, new Path[] {FILE})).hasMessageContaining("is being written");
        }
        assertThatThrownBy(() -> files.truncate(FILE, 2)).hasMessageContaining("has 1 bytes");
        assertThatThrownBy(() -> files.truncate(FILE, -1)).hasMessageContaining("has 1 bytes");
        assertThatThrownBy(() -> files.truncate(FILE.getParent(), 0)).isInstanceOf(FileNotFoundException.class);
        assertThatThrownBy(() -> files.concat(other, new Path[] {FILE, FILE})).hasMessageContaining("twice");
        assertThatThrownBy(() -> files.concat(other, new Path[] {new Path("/changed/second/directory/file")}))
                .hasMessageContaining("own bucket");
        assertThat(files.getFileStatus(FILE).getLen()).isOne();
    }

    private String etag(Path file) throws IOException {
        return ((EtagSource) files.getFileStatus(file)).getEtag();
    }

    private static ByteString write(FSDataOutputStream out, Random random) throws IOException {
        ByteString all = ByteString.EMPTY;
        try (out) {
            for (int pieces = random.nextInt(8); pieces > 0; pieces--) {
                byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 100 : 80_000)];
                random.nextBytes(bytes);
                out.write(bytes);
                all = all.concat(ByteString.copyFrom(bytes));
                if (random.nextInt(4) > 0) {
                    out.hsync();
                }
            }
        }
        return all;
    }
}
