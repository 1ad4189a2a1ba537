package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.harness.Content;
import io.ozone.harness.process.LocalProcess;
import io.ozone.harness.process.Shell;
import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** s3fs changes attributes by copying an object onto itself, and moves a large file by copying its parts. */
@Tag("soak")
class S3fsIT {
    private static final FileTime MODIFIED = FileTime.from(Instant.parse("2020-02-03T04:05:06Z"));
    private static final String MODE = "rw-r-----";

    @TempDir
    Path directory;

    @Test
    void copiedAndMovedFilesKeepTheirContentModeAndTime() throws Exception {
        assumeTrue(
                Shell.tryRun("sh", "-c", "command -v s3fs && : <>/dev/fuse").succeeded(), "needs s3fs and /dev/fuse");
        Path small = file("small", 1000);
        Path large = file("large", 64 << 20);
        Path mount = Files.createDirectory(directory.resolve("mount"));
        try (LocalProcess ozone = LocalProcess.start(directory.resolve("ozone"), "-XX:TieredStopAtLevel=1");
                OzoneClient client = ozone.client()) {
            client.createVolume("s3v", VolumeOptions.DEFAULT);
            client.createBucket("s3v", "mounted", BucketOptions.DEFAULT);
            whileMounted(ozone.s3Endpoint(), mount, () -> {
                Shell.run("cp", "-p", small.toString(), large.toString(), mount.toString());
                Shell.run("mv", mount + "/large", mount + "/moved");
            });

            // A new mount has nothing in its caches.
            whileMounted(ozone.s3Endpoint(), mount, () -> {
                assertThat(mount.toFile().list()).containsExactlyInAnyOrder("small", "moved");
                assertSame(small, mount.resolve("small"));
                assertSame(large, mount.resolve("moved"));
            });
        }
    }

    private Path file(String name, int length) throws IOException {
        Path file = Files.write(directory.resolve(name), Content.of(length, length));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(MODE));
        return Files.setLastModifiedTime(file, MODIFIED);
    }

    private static void assertSame(Path original, Path copy) {
        Shell.run("cmp", original.toString(), copy.toString());
        assertThat(Shell.run("stat", "--format=%A %Y", copy.toString()))
                .isEqualTo("-" + MODE + " " + MODIFIED.toInstant().getEpochSecond());
    }

    private void whileMounted(URI endpoint, Path mount, Runnable work) throws IOException {
        Path credentials = Files.writeString(directory.resolve("credentials"), "ozone:ozone-secret\n");
        Files.setPosixFilePermissions(credentials, PosixFilePermissions.fromString("rw-------"));
        Path output = directory.resolve("s3fs.txt");
        // By default, s3fs copies in parts only from 512 MB.
        String options = "url=" + endpoint + ",passwd_file=" + credentials
                + ",use_path_request_style,singlepart_copy_limit=20,multipart_copy_size=20";
        Process s3fs =
                Spawner.start(List.of("s3fs", "mounted", mount.toString(), "-f", "-o", options), Map.of(), output);
        try {
            Awaitility.await("the mount").atMost(Duration.ofMinutes(1)).until(() -> {
                assertThat(s3fs.isAlive()).as(Files.readString(output)).isTrue();
                return Shell.tryRun("mountpoint", mount.toString()).succeeded();
            });
            work.run();
        } finally {
            Shell.tryRun("fusermount", "-uz", mount.toString());
            s3fs.destroyForcibly().onExit().join();
        }
    }
}
