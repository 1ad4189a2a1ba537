package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.network.Network;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@Tag("soak")
@Timeout(1200)
@ResourceLock(ProcessCluster.MACHINE)
@ResourceLock(Network.INTERFACES)
final class ConsoleUploadSoakIT {
    private static final int MEGABYTES = 1024;

    @TempDir
    Path directory;

    @Test
    void chromiumUploadsOneGigabyteWithProgress() throws Exception {
        Path file = directory.resolve("large.bin");
        CRC32C written = new CRC32C();
        try (OutputStream out = Files.newOutputStream(file)) {
            SplittableRandom random = new SplittableRandom(1);
            byte[] megabyte = new byte[1 << 20];
            for (int i = 0; i < MEGABYTES; i++) {
                random.nextBytes(megabyte);
                written.update(megabyte);
                out.write(megabyte);
            }
        }
        try (ConsoleCluster ozone = new ConsoleCluster(directory.resolve("cluster"));
                ConsoleUser user = new ConsoleUser(ozone.url())) {
            ozone.s3.createBucket(request -> request.bucket("large"));
            user.signIn(ozone.administrator);
            user.click("large");
            user.choose(file);
            user.sees("Uploading 1 file", "MB of 1 GB");
            user.seesWithin(Duration.ofMinutes(15), "Uploaded 1 file", "Done · 1 GB");

            CRC32C read = new CRC32C();
            try (InputStream in =
                    ozone.s3.getObject(request -> request.bucket("large").key("large.bin"))) {
                assertThat(new CheckedInputStream(in, read).transferTo(OutputStream.nullOutputStream()))
                        .isEqualTo((long) MEGABYTES << 20);
            }
            assertThat(read.getValue()).isEqualTo(written.getValue());
            assertThat(user.errors()).isEmpty();
        }
    }
}
