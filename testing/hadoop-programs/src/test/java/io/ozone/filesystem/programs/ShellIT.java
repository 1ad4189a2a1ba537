package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hdfs dfs} of each line of releases of Hadoop 3, with one and the same jar beside it. */
@Tag("soak")
class ShellIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"hadoop-3.3", "hadoop-3.4", "hadoop-3.5"})
    void filesAreStoredAndListedByTheServiceIdOfThreeOms(String hadoop) throws IOException {
        String text = "Hello from " + hadoop;
        Path local = Files.writeString(directory.resolve(hadoop), text);
        dfs(hadoop, "-mkdir", "-p", "ofs://cluster1/volume/bucket/prefix/");
        dfs(hadoop, "-put", local.toString(), "ofs://cluster1/volume/bucket/prefix/");

        assertThat(dfs(hadoop, "-ls", "ofs://cluster1/volume/bucket/prefix/", "o3fs://bucket.volume.cluster1/prefix/"))
                .containsPattern(" " + text.length() + " .* ofs://cluster1/volume/bucket/prefix/" + hadoop)
                .containsPattern(" " + text.length() + " .* o3fs://bucket.volume.cluster1/prefix/" + hadoop);
        assertThat(dfs(hadoop, "-cat", "ofs://cluster1/volume/bucket/prefix/" + hadoop))
                .contains(text);
    }

    private static String dfs(String hadoop, String... arguments) {
        return Program.start(hadoop, List.of(), "org.apache.hadoop.fs.FsShell", arguments)
                .awaitSuccess();
    }
}
