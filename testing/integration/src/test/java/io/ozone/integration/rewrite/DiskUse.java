package io.ozone.integration.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cluster.EmbeddedCluster;
import io.ozone.harness.process.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What {@code du} says. */
final class DiskUse {
    private DiskUse() {}

    static long allocated(List<Path> directories) {
        return du(directories);
    }

    /** Without the datanodes' stores, whose logs grow and shrink by themselves. */
    static long ofContainers(List<Path> directories) {
        return du(directories, "--exclude=*.db");
    }

    /** What the containers would take on a file system that can't punch holes. */
    static long ofContainersWithHoles(List<Path> directories) {
        return du(directories, "--exclude=*.db", "--apparent-size");
    }

    static List<Path> dataOf(EmbeddedCluster cluster) {
        return IntStream.rangeClosed(1, cluster.datanodes())
                .mapToObj(number -> cluster.directory().resolve("datanode" + number + "/data"))
                .toList();
    }

    private static long du(List<Path> directories, String... options) {
        List<String> command = new ArrayList<>(List.of("du", "--summarize", "--block-size=1"));
        command.addAll(List.of(options));
        directories.forEach(directory -> command.add(directory.toString()));
        // It complains about a file that is deleted meanwhile, and still prints the sums.
        String output = Shell.tryRun(command.toArray(String[]::new)).output();
        List<String> sums =
                output.lines().filter(line -> line.matches("\\d+\t.*")).toList();
        assertThat(sums).as(output).hasSameSizeAs(directories);
        return sums.stream()
                .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf('\t'))))
                .sum();
    }
}
