package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketFiles;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hadoop normalizes paths, but the Java client sends them as they are. */
class PathSpellingsTest {
    private static final Path BUCKET = new Path("/spellings/bucket");

    @ParameterizedTest
    @ValueSource(strings = {"dir//kept", "dir///kept", "dir/./kept", "dir/../dir/kept", "/dir/kept", "dir/kept//"})
    void noOtherSpellingOfItsPathReplacesAFile(String spelling) throws IOException {
        try (FileSystem hadoop =
                        FileSystem.newInstance(URI.create("ofs://" + SharedCluster.om()), new Configuration());
                OzoneClient client = SharedCluster.get().client()) {
            hadoop.mkdirs(new Path(BUCKET, "tree"));
            try {
                OzoneBucket bucket = client.bucket("spellings", "bucket");
                bucket.put("dir/kept", ByteString.copyFromUtf8("kept"), PutOptions.DEFAULT);
                bucket.put("other", ByteString.EMPTY, PutOptions.DEFAULT);

                List<ThrowingCallable> writes = writes(bucket, spelling);
                for (int i = 0; i < writes.size(); i++) {
                    assertThatThrownBy(writes.get(i), "write %d", i).hasMessageContaining("dir");
                }

                assertThat(hadoop.listStatus(new Path(BUCKET, "dir"))).hasSize(1);
                assertThat(bucket.get("dir/kept")).hasContent("kept");
            } finally {
                hadoop.delete(BUCKET.getParent(), true);
            }
        }
    }

    private static List<ThrowingCallable> writes(OzoneBucket bucket, String path) {
        BucketFiles files = bucket.files();
        return List.of(
                () -> files.rename("other", path, false),
                () -> files.rename("tree", path, false),
                () -> files.createDirectory(path),
                () -> files.delete(path, true),
                () -> files.create(path, PutOptions.DEFAULT, true, false).close(),
                () -> {
                    try (KeyOutputStream out = files.create(path, PutOptions.DEFAULT, false, true)) {
                        out.write(1);
                        out.sync();
                    }
                },
                () -> bucket.rename("other", path),
                () -> bucket.put(path, ByteString.EMPTY, PutOptions.DEFAULT));
    }
}
