package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.CheckedOutput;
import io.ozone.wire.om.BucketLayout;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ozone fs}. */
class FileShellTest {
    @Test
    void pathsWithoutAClusterAreInTheConfiguredOne(@TempDir Path directory) throws Exception {
        Path local = directory.resolve("local");
        Path back = directory.resolve("back");
        Files.writeString(local, "content");
        assertThat(run("-mkdir", "-p", "/shell/bucket/dir")).isZero();
        assertThat(run("-put", "file://" + local, "/shell/bucket/dir/file")).isZero();
        assertThat(run("-get", "ofs://" + SharedCluster.om() + "/shell/bucket/dir/file", "file://" + back))
                .isZero();
        assertThat(back).hasContent("content");
        assertThat(run("-rm", "-r", "/shell")).isZero();
        assertThat(run("-ls", "/shell")).isEqualTo(1);
    }

    @Test
    void lostOutputFailsACommandUnlessTheReaderHasClosedThePipe(@TempDir Path directory) throws Exception {
        String file = "file://" + Files.writeString(directory.resolve("file"), "content");
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream full = Files.newOutputStream(Path.of("/dev/full"));
                OutputStream closed = Channels.newOutputStream(pipe.sink())) {
            assertThat(runInto(full, "-ls", file)).isEqualTo(1);
            assertThat(runInto(full, "-cat", file)).isEqualTo(1);
            assertThat(runInto(closed, "-ls", file)).isZero();
            assertThat(runInto(closed, "-cat", file)).isZero();
            assertThat(runInto(closed, "-cat", file + "-missing", file)).isEqualTo(1);
        }
    }

    @Test
    void namesAreEscapedUnlessAProgramReadsThem(@TempDir Path directory) throws Exception {
        String name = "a\033[31m\nforged";
        Files.writeString(directory.resolve(name), name);
        String folder = "file://" + directory;

        for (String command : List.of("-ls", "-du", "-find", "-count", "-stat %n")) {
            assertThat(printed((command + " " + folder + "/a*").split(" ")))
                    .as(command)
                    .endsWith("a\\x1B[31m\\x0Aforged\n");
        }
        assertThat(printed("-stat", "%b\t%b", folder + "/a*")).isEqualTo("13\t13\n");
        assertThat(printed("-cat", folder + "/a*")).isEqualTo(name);
        assertThat(printed("-find", folder + "/a*", "-print0")).endsWith(name + "\0");
        assertThat(printed("-help")).doesNotContain("\\x0A");
    }

    @Test
    void aBucketWithoutDirectoriesIsAnsweredWithTheCommandThatCreatesAUsableOne() throws Exception {
        assertThat(run("-mkdir", "/flat")).isZero();
        try (OzoneClient client = SharedCluster.get().client()) {
            client.createBucket("flat", "objects", BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE));
            try {
                assertThat(errors(1, "-ls", "/flat/objects"))
                        .contains("ozone sh bucket create --layout FILE_SYSTEM_OPTIMIZED");
            } finally {
                client.deleteBucket("flat", "objects");
                client.deleteVolume("flat");
            }
        }
    }

    @Test
    void unsupportedOperationsAndMovesToTheTrashAreReportedInOneLine() throws Exception {
        String file = "/reported/bucket/file";
        assertThat(run("-mkdir", "-p", "/reported/bucket")).isZero();
        assertThat(run("-touchz", file)).isZero();

        assertThat(errors(1, "-setfacl", "-b", file))
                .startsWith("setfacl: Not supported: ")
                .hasLineCount(1);
        assertThat(errors(1, "-ls", "s3a://demo/"))
                .contains("/volume/bucket/path")
                .hasLineCount(1);
        assertThat(errors(0, "-Dfs.trash.interval=10", "-rm", file))
                .contains(file + "' to trash at: ", "/reported/bucket/.Trash/")
                .hasLineCount(1);
        assertThat(run("-rm", "-r", "/reported")).isZero();
    }

    private static String errors(int exitCode, String... arguments) throws Exception {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        try {
            assertThat(run(arguments)).as("%s", err).isEqualTo(exitCode);
        } finally {
            System.setErr(before);
        }
        return err.toString(StandardCharsets.UTF_8);
    }

    private static String printed(String... arguments) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(runInto(out, arguments)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    private static int runInto(OutputStream out, String... arguments) throws Exception {
        PrintStream before = System.out;
        System.setOut(new CheckedOutput(out));
        try {
            return run(arguments);
        } finally {
            System.setOut(before);
        }
    }

    private static int run(String... arguments) throws Exception {
        Configuration configuration = new Configuration();
        configuration.set("ozone.om.address", SharedCluster.om());
        return FileShell.run(configuration, arguments);
    }
}
