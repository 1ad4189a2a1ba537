package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** YARN has ofs as its default file system. The names of its users break S3's rules for bucket names. */
@Tag("soak")
class YarnIT {
    @TempDir
    Path directory;

    @Test
    void twoUsersRunJobsWithPrivateFilesAndFindTheirHistoryAndLogs() throws IOException {
        assumeTrue(Yarn.isPossible(), "needs the permission to create a network namespace");
        Path words = Files.writeString(directory.resolve("words.txt"), "to be or not to be\n");
        Path secret = Files.writeString(directory.resolve("private.txt"), "for one user\n");
        try (Yarn yarn = new Yarn(directory)) {
            yarn.start();
            yarn.shell("yarn", "-put", words.toString(), "/yarn/staging/public.txt");
            for (String user : List.of("svc_etl", "Alice")) {
                yarn.shell(user, "-mkdir", "-p", "in");
                yarn.shell(user, "-put", words.toString(), "in");

                String output = yarn.run(
                        user, "examples.WordCount", "-files", secret + ",ofs:///yarn/staging/public.txt", "in", "out");

                assertThat(yarn.shell(user, "-cat", "/user/" + user + "/out/part-*"))
                        .contains("be\t2\nnot\t1\nor\t1\nto\t2");
                assertThat(namesBelow(yarn.nodeDirectory().resolve("filecache")))
                        .contains("public.txt")
                        .doesNotContain("private.txt", "job.jar", "job.xml");
                assertThat(namesBelow(yarn.nodeDirectory().resolve("usercache/" + user + "/filecache")))
                        .contains("private.txt");
                assertLogsAndHistory(yarn, user, output.replaceFirst("(?s).*Running job: job_(\\S+).*", "$1"));
            }
        }
    }

    private void assertLogsAndHistory(Yarn yarn, String user, String id) {
        String application = "application_" + id;
        Awaitility.await("the NodeManager deletes the logs that it has aggregated")
                .atMost(Duration.ofMinutes(2))
                .until(() -> Files.notExists(directory.resolve("logs").resolve(application)));
        assertThat(yarn.run(user, "yarn.client.cli.LogsCLI", "-applicationId", application))
                .contains("LogAggregationType: AGGREGATED", "_m_000000_0' done", "_r_000000_0' done");
        assertThat(yarn.run(user, "mapred.JobClient", "-status", "job_" + id))
                .contains("Redirecting to job history server", "Job state: SUCCEEDED", "Reduce output records=4");
    }

    private static List<String> namesBelow(Path cache) throws IOException {
        try (Stream<Path> files = Files.walk(cache)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
