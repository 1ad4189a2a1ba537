package io.ozone.harness.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.ozone.cluster.Main;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** How a test starts Ozone's launcher from a distribution. Unlike the script, this writes nothing into it. */
public final class JavaCommand {
    /** Many JVMs share few processors, so they compile little and keep small heaps. */
    private static final List<String> SMALL = List.of(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xshare:auto",
            "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2");

    private JavaCommand() {}

    /** Flags for most tests. */
    public static List<String> small() {
        return withArchive(SMALL, Distribution.built());
    }

    /** Flags as the launcher gives them to separate daemons. */
    public static List<String> production() {
        List<String> flags = new ArrayList<>(List.of(
                "-Xms64m",
                "-Xmx1g",
                "-XX:+UseG1GC",
                "-XX:GCTimeRatio=1",
                "-XX:MinHeapFreeRatio=30",
                "-XX:MaxHeapFreeRatio=50",
                "-XX:InitiatingHeapOccupancyPercent=70",
                "-XX:MaxInlineLevel=6",
                "-XX:FreqInlineSize=100",
                "-XX:InlineSmallCode=800",
                "-XX:G1PeriodicGCInterval=300000",
                "-XX:+ExplicitGCInvokesConcurrent",
                "-XX:+ExitOnOutOfMemoryError",
                "--add-opens=java.base/java.nio=ALL-UNNAMED"));
        if (knows("TrimNativeHeapInterval")) {
            flags.add("-XX:TrimNativeHeapInterval=10000");
        }
        for (String netty : List.of("io.grpc.netty.shaded.io.netty", "org.apache.ratis.thirdparty.io.netty")) {
            flags.add("-D" + netty + ".tryReflectionSetAccessible=true");
            flags.add("-D" + netty + ".leakDetection.level=disabled");
        }
        flags.add("-Xshare:on");
        return withArchive(flags, Distribution.built());
    }

    static List<String> withArchive(List<String> flags, Path distribution) {
        Path archive = ClassArchives.ofDaemons(distribution);
        return Stream.concat(flags.stream(), Stream.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable"))
                .toList();
    }

    private static boolean knows(String option) {
        try {
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption(option);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** @param flags those of {@link #small} or {@link #production} */
    public static List<String> of(List<String> flags, List<String> arguments) {
        return of(Distribution.built(), flags, arguments);
    }

    /** The same with another distribution, and the flags of {@link #small}. */
    public static List<String> of(Path distribution, List<String> arguments) {
        return of(distribution, withArchive(SMALL, distribution), arguments);
    }

    static List<String> of(Path distribution, List<String> flags, List<String> arguments) {
        List<String> command = java(distribution, flags);
        command.add("-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider");
        command.add(Main.class.getName());
        command.addAll(arguments);
        return command;
    }

    /** The command up to its main class. */
    static List<String> java(Path distribution, List<String> flags) {
        Path libraries = distribution.resolve("lib");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        // As in the launcher. Otherwise the JVM's warnings precede the messages that tests read.
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        command.add("-Djava.library.path=" + libraries.resolve("native"));
        command.add("-Dslf4j.internal.verbosity=WARN");
        command.addAll(List.of("-cp", libraries + File.separator + "*"));
        return command;
    }
}
