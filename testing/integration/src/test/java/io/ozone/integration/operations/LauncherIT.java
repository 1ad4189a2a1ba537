package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cluster.SettingsManual;
import io.ozone.harness.process.Distribution;
import io.ozone.integration.operations.LauncherHome.Result;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts of the distribution as operators use them, with real processes. */
@Timeout(1200)
final class LauncherIT {
    private static final String HOST = "127.0.0.31";
    private static final String RUNS = "scm runs as process ";

    @TempDir
    Path directory;

    private LauncherHome home;

    @BeforeEach
    void unpack(TestInfo test) throws Exception {
        home = LauncherHome.create(Files.createDirectories(directory.resolve("My Store [1]")), HOST);
        // The quick tier starts too few JVMs to gain from archives of classes.
        if (!test.getTags().contains("smoke")) {
            home.with("JAVA_HOME", Distribution.javaHome());
        }
    }

    @AfterEach
    void stop() throws Exception {
        home.close();
    }

    @Test
    @Tag("smoke")
    void aDaemonStartsStopsAndSaysHowItIs() throws Exception {
        assertThat(home.run("ozone --daemon status scm")).isEqualTo(new Result(3, "scm does not run\n"));
        assertThat(home.run("ozone scm --init").code()).isZero();

        Result started = home.run("ozone --daemon start scm");
        assertThat(started.code()).isZero();
        assertThat(started.out()).startsWith("scm is up at " + HOST + ":").contains("logs/ozone-scm.log");
        long pid = home.process("scm").pid();
        assertThat(home.run("ozone --daemon status scm")).isEqualTo(new Result(0, RUNS + pid + "\n"));
        assertThat(home.run("ozone --daemon start scm"))
                .isEqualTo(new Result(4, "ozone: scm runs already, as process " + pid + "\n"));

        assertThat(home.run("ozone --daemon stop scm")).isEqualTo(new Result(0, "scm stopped\n"));
        assertThat(home.pidFile("scm")).doesNotExist();
        assertThat(home.run("ozone --daemon status scm").code()).isEqualTo(3);
        assertThat(home.run("ozone --daemon stop scm")).isEqualTo(new Result(0, "scm does not run\n"));
    }

    @Test
    void aKilledDaemonIsKnownAsSuchAndStartsAgain() throws Exception {
        home.run("ozone scm --init");
        home.run("ozone --daemon start scm");
        home.kill("scm");

        assertThat(home.pidFile("scm")).exists();
        Result status = home.run("ozone --daemon status scm");
        assertThat(status.code()).isEqualTo(1);
        assertThat(status.out()).contains("ended without being stopped");
        assertThat(home.run("ozone --daemon start scm").code()).isZero();
        assertThat(home.run("ozone --daemon status scm").code()).isZero();
    }

    /** After a restart of the host, the ids of processes begin anew. */
    @Test
    void anotherProgramWithTheIdOfTheDaemonIsLeftAlone() throws Exception {
        Process other = new ProcessBuilder("sleep", "300").start();
        try {
            Files.createDirectories(home.pidFile("scm").getParent());
            Files.writeString(home.pidFile("scm"), other.pid() + "\n");

            assertThat(home.run("ozone --daemon status scm").code()).isEqualTo(1);
            assertThat(home.run("ozone --daemon stop scm --force").out()).isEqualTo("scm does not run\n");
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void aFailedStartIsOneMessageAndItsCodeAndTheStackIsInTheLog() throws Exception {
        Result started = home.run("ozone --daemon start scm");
        assertThat(started.code()).isEqualTo(2);
        assertThat(started.out())
                .startsWith("ozone: scm did not start: CONFIGURATION: SCM is not initialised")
                .contains("Run 'ozone scm --init' once")
                .contains("Log: " + home.resolve("logs/ozone-scm.log"))
                .doesNotContain("\tat ");
        assertThat(home.pidFile("scm")).doesNotExist();
        assertThat(home.resolve("logs/ozone-scm.log")).content().contains("\tat io.ozone.");

        Result foreground = home.run("ozone scm");
        assertThat(foreground.code()).isEqualTo(2);
        assertThat(foreground.out().lines()).singleElement().asString().startsWith("CONFIGURATION: ");
    }

    @Test
    void aDaemonDoesNotSeemProtectedWhenItIsNot() throws Exception {
        Result refused = home.run("ozone scm --init -D hdds.grpc.tls.enabled=true");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.out()).contains("hdds.grpc.tls.enabled=true needs ozone.security.enabled=true as well");
    }

    @Test
    void aPortInUseIsNamed() throws Exception {
        home.run("ozone scm --init");
        Matcher port = Pattern.compile("ozone.scm.datanode.address</name><value>.*:(\\d+)<")
                .matcher(Files.readString(home.resolve("etc/hadoop/ozone-site.xml")));
        assertThat(port.find()).isTrue();
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(new InetSocketAddress(HOST, Integer.parseInt(port.group(1))));

            Result started = home.run("ozone --daemon start scm");
            assertThat(started.code()).isEqualTo(2);
            assertThat(started.out())
                    .contains("can't listen on " + HOST + ":" + port.group(1))
                    .doesNotContain("\tat ");
        }
    }

    @Test
    void everyDaemonHasTheNameThatJpsIsKnownToShow() throws Exception {
        Files.writeString(home.resolve("etc/hadoop/workers"), "# this machine\n" + HOST + "  # by address\n");
        Files.writeString(home.resolve("etc/hadoop/gateways"), "localhost\n");
        home.run("ozone scm --init");
        home.run("ozone --daemon start scm");
        assertThat(home.run("ozone om --init").code()).isZero();

        Result started = home.run("start-ozone.sh");
        // SCM runs already, and that is said; the others start nevertheless.
        assertThat(started.code()).isEqualTo(1);
        assertThat(started.out())
                .contains(HOST + ": ozone: scm runs already")
                .contains(HOST + ": om is up at ")
                .contains(HOST + ": datanode is up at ")
                .contains("localhost: s3g is up at ");
        assertThat(home.words("scm")).contains("io.ozone.cluster.StorageContainerManagerStarter");
        assertThat(home.words("om")).contains("io.ozone.cluster.OzoneManagerStarter");
        assertThat(home.words("datanode")).contains("io.ozone.cluster.HddsDatanodeService");
        assertThat(home.words("s3g")).contains("io.ozone.cluster.Gateway");

        Result stopped = home.run("stop-ozone.sh --config etc/hadoop");
        assertThat(stopped.code()).isZero();
        assertThat(stopped.out().lines())
                .containsExactly(
                        "localhost: s3g stopped",
                        HOST + ": datanode stopped",
                        HOST + ": om stopped",
                        HOST + ": scm stopped");
    }

    @Test
    void aServiceThatIsNotWellConfiguredDoesNotKeepTheOthersUp() throws Exception {
        Path workers = home.resolve("etc/hadoop/workers");
        Files.writeString(workers, HOST);
        home.run("ozone scm --init");
        assertThat(home.run("ozone --workers --daemon start scm").code()).isZero();
        Path site = home.resolve("etc/hadoop/ozone-site.xml");
        Files.writeString(
                site,
                Files.readString(site)
                        .replace(
                                "</configuration>",
                                "<property><name>ozone.om.service.ids</name><value>c1</value></property></configuration>"));

        Result stopped = home.run("stop-ozone.sh");
        assertThat(stopped.code()).isEqualTo(1);
        assertThat(stopped.out())
                .contains("CONFIGURATION: ")
                .contains("ozone.om.nodes.c1")
                .contains(HOST + ": datanode does not run")
                .contains(HOST + ": scm stopped");
    }

    @Test
    void otherHostsAreReachedBySshAndOneThatFailsIsTold() throws Exception {
        // What the other host would do, done here: runs what it is told, unless it is the host that is down.
        Path ssh = Files.writeString(home.resolve("bin/ssh"), """
                #!/usr/bin/env bash
                [ "$2" != down.example ] || { echo "ssh: no route to $2" >&2; exit 255; }
                [ "$1" = -q ] && eval "${@:3}"
                """);
        Files.setPosixFilePermissions(ssh, PosixFilePermissions.fromString("rwxr-xr-x"));
        home.with("OZONE_SSH_OPTS", "-q").run("ozone scm --init");

        Result started = home.run("ozone --hostnames far.example,down.example --daemon start scm");
        assertThat(started.code()).isEqualTo(1);
        assertThat(started.out()).contains("far.example: scm is up at ").contains("down.example: ssh: no route");
        long pid = home.process("scm").pid();
        Files.writeString(home.resolve("etc/hadoop/near"), "far.example\nlocalhost\n");
        assertThat(home.run("ozone --hosts near --daemon status scm").out().lines())
                .containsExactlyInAnyOrder("far.example: " + RUNS + pid, "localhost: " + RUNS + pid);
        assertThat(home.run("ozone --workers sh volume list").code()).isEqualTo(2);
    }

    @Test
    void theNamesOfHadoopServeWhereOursAreNotSet() throws Exception {
        Path conf = home.resolve("conf");
        Files.createDirectories(conf);
        Files.move(home.resolve("etc/hadoop/ozone-site.xml"), conf.resolve("ozone-site.xml"));
        home.with("OZONE_PID_DIR", null)
                .with("HADOOP_PID_DIR", home.resolve("run"))
                .with("HADOOP_LOG_DIR", home.resolve("log"))
                .with("HADOOP_CONF_DIR", conf)
                .with(
                        "HADOOP_OPTS",
                        "-XX:ParallelGCThreads=8 -XX:+UseConcMarkSweepGC -XX:CMSInitiatingOccupancyFraction=75"
                                + " -XX:+CMSParallelRemarkEnabled");
        assertThat(home.run("ozone scm --init").code()).isZero();

        Result started = home.run("ozone --daemon start scm");
        assertThat(started.code()).isZero();
        assertThat(started.out()).contains(home.resolve("log/ozone-scm.log").toString());
        assertThat(home.resolve("run")).isDirectoryContaining("glob:**.pid");
        assertThat(home.run("ozone --daemon stop scm").code()).isZero();

        // A collector that the operator chose stands alone: two of them would end the JVM.
        home.with("OZONE_OPTS", "-XX:+UseParallelGC");
        assertThat(home.run("ozone --daemon start scm").code()).isZero();
        home.with("OZONE_PID_DIR", home.resolve("run"));
        assertThat(home.words("scm")).contains("-XX:+UseParallelGC").doesNotContain("-XX:+UseG1GC");
        assertThat(home.run("ozone version").code()).isZero();
    }

    /** Of one version some builds know the option and others don't. */
    @Test
    void aNewArchiveOfClassesReplacesOnlyTheLaunchersOwn() throws Exception {
        Path cache = Files.createDirectories(directory.resolve("cache/other")).getParent();
        Path outdated = Files.createFile(cache.resolve("cli-1-2.jsa"));
        Path foreign = Files.createFile(cache.resolve("cli-tool.jsa"));
        Path below = Files.createFile(cache.resolve("other/cli-1-2.jsa"));
        Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
        assertThat(Files.writeString(java, "#!/bin/sh\n").toFile().setExecutable(true))
                .isTrue();

        home.with("OZONE_CACHE_DIR", cache)
                .with("JAVA_HOME", directory.resolve("jdk"))
                .run("ozone version");

        // The archive is created in the background, under a lock.
        Awaitility.await().until(() -> {
            try (Stream<Path> files = Files.list(cache)) {
                return files.noneMatch(file -> file.toString().endsWith(".lock"));
            }
        });
        assertThat(outdated).doesNotExist();
        assertThat(foreign).exists();
        assertThat(below).exists();
    }

    @Test
    void aTrainedCacheIsUsedWithoutItsMachineCodeUnlessTheOperatorChoseAnArchive() throws Exception {
        Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(java, """
                #!/bin/sh
                for word; do
                  case $word in -XX:AOTCacheOutput=*) echo trained >"${word#*=}" ;; esac
                done
                echo "$@"
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        home.with("OZONE_CACHE_DIR", directory.resolve("cache")).with("JAVA_HOME", directory.resolve("jdk"));
        assertThat(home.run("ozone scm").out()).doesNotContain("AOT");

        Result trained = home.run("ozone warm-up daemons --train");
        assertThat(trained.code()).isZero();
        assertThat(trained.out()).contains("Not all requests were served");
        assertThat(home.run("ozone scm").out())
                .contains("-XX:AOTCache=", "-XX:-AOTAdapterCaching")
                .doesNotContain("-Xshare");

        home.with("OZONE_SCM_OPTS", "-Xshare:off");
        assertThat(home.run("ozone scm").out()).contains("-Xshare:off").doesNotContain("AOT");
    }

    @Test
    void thePackagedCacheIsUsedOnlyWithItsRuntimeAndTheTimesOfItsFiles() throws Exception {
        Process shell = new ProcessBuilder("bash", "-euc", """
                . ../../dist/src/main/libexec/daemons.sh
                cache_dir() { echo cache; }
                cd "$0"; OZONE_HOME=. java=runtime/bin/java
                mkdir -p lib runtime/{bin,lib}
                touch -d 2020-01-01 lib/.stamp runtime/lib/daemons.aot runtime/bin/java other-java
                packaged_cache
                java=other-java packaged_cache || printf ' foreign'
                touch lib/.stamp
                packaged_cache || printf ' copied'
                """, directory.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(shell.getInputStream()).hasContent("./runtime/lib/daemons.aot foreign copied");
    }

    @Test
    void aClassPathAmongTheOperatorsOptionsDoesNotHideTheJars() throws Exception {
        assertThat(home.with("OZONE_OPTS", "-cp /other").run("ozone scm --help").code())
                .isZero();
    }

    @Test
    void theOperatorsFreeRatioMeetsNoConflictingDefault() throws Exception {
        assertThat(home.with("OZONE_SCM_OPTS", "-XX:MaxHeapFreeRatio=50")
                        .run("ozone scm --help")
                        .code())
                .isZero();
    }

    /** The JVM takes a cgroup's limit for MaxRAM. */
    @Test
    void theHeapOfANodeFollowsItsMemory() throws Exception {
        home.with("OZONE_NODE_OPTS", "-XX:MaxRAM=6g -XX:+PrintCommandLineFlags");
        assertThat(home.run("ozone node --help").out())
                .contains("-XX:MaxHeapSize=" + (3L << 30), "-XX:G1ExpandByPercentOfAvailable=0");

        home.with("OZONE_NODE_OPTS", "-XX:MaxRAM=256g -XX:+PrintCommandLineFlags");
        assertThat(home.run("ozone node --help").out()).containsPattern("-XX:MaxHeapSize=3[0-4]\\d{9} ");
    }

    @ParameterizedTest
    @CsvSource({
        "4, 0::/, memory.max, max, -Xmx1g",
        "63, 0::/, memory.max, max, -Xmx4g",
        "2048, 0::/, memory.max, max, -Xmx31g",
        "256, 0::/a/b, a/memory.max, 34359738368, -Xmx2g",
        "256, 4:memory:/only/on/the/host, memory/memory.limit_in_bytes, 2147483648, -Xmx1g",
        "256, 4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, -Xmx16g"
    })
    void theHeapOfADaemonFollowsItsMachineOrCgroup(
            long gigabytes, String cgroup, String file, String limit, String heap, @TempDir Path machine)
            throws Exception {
        Files.createDirectories(machine.resolve("proc/self"));
        Files.writeString(machine.resolve("proc/meminfo"), "MemTotal:   " + (gigabytes << 20) + " kB\n");
        Files.writeString(machine.resolve("proc/self/cgroup"), "1:cpu:/\n" + cgroup + "\n");
        Path limitFile = machine.resolve("sys/fs/cgroup").resolve(file);
        Files.createDirectories(limitFile.getParent());
        Files.writeString(limitFile, limit + "\n");

        Process shell = new ProcessBuilder(
                        "bash", "-euc", ". ../../dist/src/main/libexec/jvm.sh; default_heap \"$0\"", machine.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(shell.getInputStream()).hasContent(heap);
    }

    @Test
    void aJvmIsAskedForWhatItKnowsOnly() throws Exception {
        Path java = Files.createDirectories(home.resolve("java/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Path jvm = Files.createDirectories(home.resolve("java/lib/server")).resolve("libjvm.so");
        home.with("JAVA_HOME", home.resolve("java"));

        assertThat(home.run("ozone scm").out()).contains("-Xmx").doesNotContain("TrimNativeHeapInterval");
        Files.writeString(jvm, "another option");
        assertThat(home.run("ozone scm").out()).contains("-Xmx").doesNotContain("TrimNativeHeapInterval");
        Files.writeString(jvm, "an option, TrimNativeHeapInterval, another");
        assertThat(home.run("ozone scm").out()).contains("-Xmx", "-XX:TrimNativeHeapInterval=");
    }

    /** java.net.URI knows neither; Docker Compose names hosts so. */
    @Test
    void hostsMayHaveUnderscoresAndIpv6Addresses() throws Exception {
        Path hosts = Files.writeString(home.resolve("hosts"), HOST + " ozone_1\n127.0.0.1 localhost\n");
        Path site = home.resolve("etc/hadoop/ozone-site.xml");
        boolean hasIpv6 = home.run("cat /proc/net/if_inet6").out().contains(" lo");
        String scm = hasIpv6 ? "[::1]" : "ozone_1";
        Files.writeString(
                site,
                Files.readString(site)
                        .replaceAll("(<name>ozone.scm[^<]*</name><value>)" + HOST, "$1" + scm)
                        .replace(HOST, "ozone_1")
                        // On a busy machine the first write can take longer than a command waits by default.
                        .replace(
                                "</configuration>",
                                "<property><name>ozone.cli.request.timeout</name><value>2m</value></property></configuration>"));
        home.with("OZONE_OPTS", "-Djdk.net.hosts.file='" + hosts + "'");

        assertThat(home.run("ozone scm --init").code()).isZero();
        assertThat(home.run("ozone --daemon start scm").out()).startsWith("scm is up at " + scm + ":");
        assertThat(home.run("ozone om --init").code()).isZero();
        assertThat(home.run("ozone --daemon start om").out()).startsWith("om is up at ozone_1:");
        assertThat(home.run("ozone --daemon start datanode").out()).startsWith("datanode is up at ozone_1:");
        assertThat(home.run("ozone admin safemode wait --timeout 60s").code()).isZero();
        assertThat(home.run("om=$(ozone getconf ozonemanagers) && ozone sh volume create o3://$om/v1"
                        + " && ozone sh bucket create v1/b1 && ozone sh key put v1/b1/hosts hosts"
                        + " && ozone sh key cat v1/b1/hosts"))
                .satisfies(result -> assertThat(result.code()).isZero())
                .satisfies(result -> assertThat(result.out()).endsWith(Files.readString(hosts)));
    }

    @Test
    void theCallersShellChangesNothing() throws Exception {
        Path chatty = Files.writeString(home.resolve("chatty.sh"), "cd() { builtin cd \"$@\" && pwd; }\nIFS=:\n");
        Files.move(home.resolve("etc/hadoop"), home.resolve("conf"));
        Result address = home.run("ozone --config conf getconf ozonemanagers");
        assertThat(address.out()).startsWith(HOST + ":");

        home.with("CDPATH", ".:/").with("BASH_ENV", chatty).with("GREP_OPTIONS", "--count");
        assertThat(home.run("ozone --config conf getconf ozonemanagers")).isEqualTo(address);
        assertThat(home.run("env -u HOME -u TERM POSIXLY_CORRECT=1 ozone --config conf getconf ozonemanagers"))
                .isEqualTo(address);
    }

    @Test
    void namesAreUtf8AlsoInALocaleThatIsNotInstalled() throws Exception {
        for (String locale :
                List.of("LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8", "LANG=C", "LC_CTYPE=UTF-8")) {
            assertThat(home.run("env -u LC_ALL -u LC_CTYPE " + locale
                                    + " ozone getconf -D ozone.om.address=$'gr\\xc3\\xbc\\xc3\\x9fe:1' ozonemanagers")
                            .out())
                    .as(locale)
                    .isEqualTo("gr\u00fc\u00dfe:1\n");
        }
    }

    @Test
    void filesAreReadAsEditorsSaveThem() throws Exception {
        Path environment = home.resolve("etc/hadoop/ozone-env.sh");
        Files.writeString(
                environment, "\uFEFFif true; then\r\n  export OZONE_OPTS=\"$NOT_SET -Dhost=h1\"\r\nfi\r\nfalse\r\n");
        assertThat(home.run("ozone getconf -D 'ozone.om.address=${host}:1' ozonemanagers"))
                .isEqualTo(new Result(0, "h1:1\n"));
        Files.write(environment, "\uFEFFexport OZONE_OPTS=-Dhost=h2\r\n".getBytes(StandardCharsets.UTF_16LE));
        assertThat(home.run("ozone getconf -D 'ozone.om.address=${host}:1' ozonemanagers"))
                .isEqualTo(new Result(0, "h2:1\n"));

        Path workers = home.resolve("etc/hadoop/workers");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.write(workers, "\uFEFF[::1]\r\n# no host\r\nlocalhost \r\n".getBytes(charset));
            assertThat(home.run("ozone --workers --daemon status scm").out().lines())
                    .containsExactlyInAnyOrder("::1: scm does not run", "localhost: scm does not run");
        }
    }

    @Test
    void anOptionThatJavaRefusesIsNamedWithItsVariable() throws Exception {
        assertThat(home.with("OZONE_OPTS", "-Xmx128m -XX:+UseConcMarkSweepGC").run("ozone version"))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo(2))
                .satisfies(refused -> assertThat(refused.out())
                        .startsWith("ozone: OZONE_OPTS has an option")
                        .contains("'UseConcMarkSweepGC'", "ozone-env.sh"));
        assertThat(home.with("OZONE_OPTS", "Xmx128m").run("ozone version").out())
                .startsWith("ozone: OZONE_OPTS: 'Xmx128m' is not an option");
        assertThat(home.with("OZONE_OPTS", null)
                        .with("OZONE_SCM_OPTS", "-Xmx1x")
                        .run("ozone --daemon start scm")
                        .out())
                .startsWith("ozone: OZONE_SCM_OPTS has an option")
                .contains("-Xmx1x");
    }

    @Test
    void aSettingThatNobodyKnowsIsRemarked() throws Exception {
        Files.createDirectories(home.resolve("share/ozone"));
        SettingsManual.main(new String[] {home.resolve("share/ozone").toString()});

        assertThat(home.run("ozone getconf -D ozone.om.adress=x confKey ozone.om.address 2>&1 >/dev/null")
                        .out())
                .isEqualTo("Warning: Unknown setting ozone.om.adress; did you mean ozone.om.address?\n");
        assertThat(home.run("ozone scm -D ozone.scm.nams=x").out())
                .startsWith("Warning: Unknown setting ozone.scm.nams; did you mean ozone.scm.names?\n");
    }

    @Test
    void aConfigurationOfHadoopAloneIsNotOurs() throws Exception {
        Path hadoop = Files.createDirectories(home.resolve("of-hadoop"));
        Files.writeString(hadoop.resolve("core-site.xml"), "<configuration/>");

        Result address = home.with("HADOOP_CONF_DIR", hadoop).run("ozone getconf confKey ozone.scm.client.address");
        assertThat(address.code()).isZero();
        assertThat(address.out()).contains(HOST);
    }

    @Test
    void whatDaemonsSaidOnTheirConsoleDoesNotGrowFromStartToStart() throws Exception {
        for (int i = 0; i < 6; i++) {
            assertThat(home.run("ozone --daemon start scm").code()).isEqualTo(2);
        }
        assertThat(List.of(home.resolve("logs").toFile().list()))
                .containsExactlyInAnyOrder(
                        "ozone-scm.log",
                        "ozone-scm-audit.log",
                        "ozone-scm.out",
                        "ozone-scm.out.1",
                        "ozone-scm.out.2",
                        "ozone-scm.out.3",
                        "ozone-scm.out.4");
        assertThat(home.resolve("logs/ozone-scm.out")).content().hasLineCount(1);
        assertThat(Files.getPosixFilePermissions(home.resolve("logs/ozone-scm.out")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aDaemonThatDoesNotStopIsKilledOnlyWhenThatIsWanted() throws Exception {
        home.run("ozone scm --init");
        home.run("ozone --daemon start scm");
        long pid = home.process("scm").pid();
        // A stopped process keeps the signal until it goes on: it does not end.
        assertThat(home.run("kill -STOP " + pid).code()).isZero();
        home.with("OZONE_STOP_TIMEOUT", "1");

        Result stopped = home.run("ozone --daemon stop scm");
        assertThat(stopped.code()).isEqualTo(1);
        assertThat(stopped.out()).contains("has not stopped within 1 s").contains("--force");
        assertThat(home.run("ozone --daemon status scm").code()).isZero();
        assertThat(home.run("ozone --daemon stop scm --force").out()).contains("was killed");
        Awaitility.await().until(() -> ProcessHandle.of(pid).isEmpty());
    }

    @Test
    void whatIsNotThereIsSaid() throws Exception {
        assertThat(home.run("ozone --daemon start httpfs"))
                .isEqualTo(new Result(9, "ozone: NOT_IMPLEMENTED: 'httpfs' is not in this release\n"));
        assertThat(home.run("ozone --daemon start omm").out()).contains("'omm' is not a daemon");
        assertThat(home.run("ozone --daemon restart om").out()).contains("start, stop or status, not 'restart'");
        assertThat(home.run("ozone --hosts nowhere --daemon start om").out())
                .contains("no file")
                .contains("nowhere");
    }
}
