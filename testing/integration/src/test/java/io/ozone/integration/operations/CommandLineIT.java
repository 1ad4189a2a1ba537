package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.client.BucketFiles;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.harness.Content;
import io.ozone.harness.LiveFiles;
import io.ozone.integration.compatibility.ReleasedNames;
import io.ozone.s3.S3Gateway;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The {@code ozone} command line against a whole cluster, word for word as a user types it. */
@Timeout(300)
final class CommandLineIT {
    private static final ListAppender<ILoggingEvent> GATEWAY_LOG = new ListAppender<>();

    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;

    @TempDir
    private Path files;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private byte[] input = new byte[0];

    @BeforeAll
    static void start() {
        Logger gateway = (Logger) LoggerFactory.getLogger(S3Gateway.class);
        GATEWAY_LOG.start();
        gateway.addAppender(GATEWAY_LOG);
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .set("ozone.cli.request.timeout", "2m")
                .start();
        gateway.detachAppender(GATEWAY_LOG);
        cluster.awaitWritable(Duration.ofSeconds(60));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void volumesLiveAndDie() {
        assertThat(ozone("sh volume create living --space-quota 1TB")).isZero();
        assertThat(ozone("sh volume create living")).isEqualTo(4);
        assertThat(err()).startsWith("VOLUME_ALREADY_EXISTS: ");
        assertThat(ozone("sh volume info living --json")).isZero();
        assertThat(out()).contains("\"name\" : \"living\"").contains("\"spaceQuota\" : 1099511627776");
        assertThat(ozone("sh volume update living --user bob")).isZero();
        assertThat(ozone("sh volume setquota living --namespace-quota 7")).isZero();
        assertThat(ozone("sh volume clrquota living --space-quota")).isZero();
        assertThat(ozone("sh volume info living")).isZero();
        assertThat(out()).contains("bob").contains("namespaceQuota : 7").contains("spaceQuota     : -");
        assertThat(ozone("sh volume list --prefix liv")).isZero();
        assertThat(out()).startsWith("NAME").contains("living");
        assertThat(ozone("sh volume delete living")).isZero();
        assertThat(ozone("sh volume info living")).isEqualTo(3);
        assertThat(err()).startsWith("VOLUME_NOT_FOUND: ");
    }

    @Test
    void bucketsLiveAndDie() {
        assertThat(ozone("sh volume create holding")).isZero();
        assertThat(ozone("sh bucket create holding/one --replication ONE")).isZero();
        assertThat(ozone("sh bucket create holding/two --layout OBJECT_STORE")).isZero();
        assertThat(ozone("sh bucket create nowhere/one")).isEqualTo(3);
        assertThat(ozone("sh bucket info holding/one")).isZero();
        assertThat(out()).contains("RATIS/1");
        assertThat(ozone("sh bucket set-replication-config holding/one --type RATIS --replication THREE"))
                .isZero();
        assertThat(out()).contains("RATIS/3");
        assertThat(ozone("sh bucket list holding --length 1")).isZero();
        assertThat(out()).contains("one").doesNotContain("two");
        assertThat(err()).contains("--start one");
        assertThat(ozone("sh bucket list holding --start one")).isZero();
        assertThat(out()).contains("two");
        assertThat(ozone("sh bucket list --start holding --length 1")).isZero();
        assertThat(out()).contains("holding  one").doesNotContain("two");
        assertThat(err()).contains("--start holding/one");
        assertThat(ozone("sh bucket list --all --json")).isZero();
        assertThat(out()).containsPattern("\"volume\" : \"holding\",\\s*\"name\" : \"two\"");
        assertThat(ozone("sh volume delete holding")).isEqualTo(5);
        assertThat(err()).contains("use -r");
        assertThat(ozone("sh bucket delete holding/one")).isZero();
        assertThat(ozone("sh volume delete -r -y holding")).isZero();
        assertThat(ozone("sh bucket info holding/two")).isEqualTo(3);
    }

    @Test
    void theVolumeOfTheS3BucketsIsCreatedWithItsFirstBucketOrLink() {
        assertThat(ozone("sh bucket create s3first/one -D ozone.s3g.volume.name=s3first"))
                .isZero();
        assertThat(err()).contains("Volume s3first created");
        assertThat(ozone("sh bucket link s3first/one s3second/one")).isEqualTo(3);
        assertThat(ozone("sh bucket link s3first/one s3second/one -D ozone.s3g.volume.name=s3second"))
                .isZero();
        assertThat(ozone("sh key list s3second/one")).isZero();
    }

    @Test
    void aLinkGoesWithoutTheKeysOfItsBucket() throws IOException {
        assertThat(ozone("sh volume create linked")).isZero();
        assertThat(ozone("sh volume create linking")).isZero();
        assertThat(ozone("sh bucket create linked/bkt --layout FSO")).isZero();
        assertThat(ozone("sh bucket link linked/bkt linking/name")).isZero();
        Path file = Files.writeString(files.resolve("linked"), "x");
        assertThat(ozone("sh key put linking/name/dir/key " + file)).isZero();
        assertThat(ozone("sh bucket info linking/name --json")).isZero();
        assertThat(out()).contains("\"source\" : \"linked/bkt\"").contains("\"layout\" : \"FILE_SYSTEM_OPTIMIZED\"");
        assertThat(ozone("sh volume delete -r -y linking")).isZero();
        assertThat(ozone("sh key info linked/bkt/dir/key")).isZero();
    }

    @Test
    @Tag("smoke")
    void filesGoInAndComeBack() throws IOException {
        assertThat(ozone("sh volume create carrying")).isZero();
        assertThat(ozone("sh bucket create carrying/bkt")).isZero();
        for (int size : new int[] {0, 100, 1 << 20, 9_999_999}) {
            Path file = Files.write(files.resolve("in-" + size), Content.of(size, size));
            Path copy = files.resolve("out-" + size);
            assertThat(ozone("sh key put carrying/bkt/dir/" + size + " " + file))
                    .isZero();
            assertThat(ozone("sh key get carrying/bkt/dir/" + size + " " + copy))
                    .isZero();
            assertThat(copy).hasSameBinaryContentAs(file);
            assertThat(ozone("sh key cat carrying/bkt/dir/" + size)).isZero();
            assertThat(out.toByteArray()).isEqualTo(Files.readAllBytes(file));
        }
        assertThat(ozone("sh key info carrying/bkt/dir/9999999")).isZero();
        assertThat(out()).contains("9999999 B").contains("blocks:").contains("container=");
        input = Content.of(5, 3 << 20);
        assertThat(ozone("sh key put carrying/bkt/stream -")).isZero();
        ozone("sh key cat carrying/bkt/stream");
        assertThat(out.toByteArray()).isEqualTo(input);
    }

    @Test
    void aFileThatExistsIsReplacedOnlyWhenAsked() throws IOException {
        assertThat(ozone("sh volume create careful")).isZero();
        assertThat(ozone("sh bucket create careful/bkt")).isZero();
        Path source = Files.writeString(files.resolve("source"), "new");
        Path target = Files.writeString(files.resolve("target"), "old");
        ozone("sh key put careful/bkt/k " + source);

        assertThat(ozone("sh key get careful/bkt/k " + target)).isEqualTo(2);
        assertThat(target).hasContent("old");
        assertThat(ozone("sh key get -f careful/bkt/k " + target)).isZero();
        assertThat(target).hasContent("new");
        assertThat(ozone("sh key get careful/bkt/missing " + files.resolve("never")))
                .isEqualTo(3);
        assertThat(ozone("sh key get careful/bkt/k " + Files.createDirectory(files.resolve("into"))))
                .isZero();
        assertThat(files.resolve("into/k")).hasContent("new");
        try (Stream<Path> left = Files.walk(files)) {
            assertThat(left.map(file -> file.getFileName().toString())).noneMatch(name -> name.endsWith(".partial"));
        }
    }

    @Test
    void aDirectoryGoesInAndComesBack() throws IOException {
        assertThat(ozone("sh volume create many")).isZero();
        assertThat(ozone("sh bucket create many/bkt")).isZero();
        Path source = files.resolve("source");
        Files.createDirectories(source.resolve("a/b"));
        Files.write(source.resolve("a/b/large"), Content.of(3, 3_000_000));
        Files.writeString(source.resolve("a/ä,b"), "comma");
        Files.createFile(source.resolve("empty"));
        Files.createSymbolicLink(source.resolve("link"), Path.of("a/b/large"));
        Files.createSymbolicLink(source.resolve("a/loop"), source);

        assertThat(ozone("sh key put many/bkt " + source)).isEqualTo(2);
        assertThat(err()).contains("end the address in /");
        assertThat(ozone("sh key put many/bkt/in/ " + source)).isZero();
        assertThat(out()).startsWith("4 files written below many/bkt/in/");
        assertThat(err()).contains("symbolic links to directories: a/loop");
        assertThat(ozone("sh key put --resume many/bkt/in/ " + source + " --json"))
                .isZero();
        assertThat(out()).contains("\"files\" : 0").contains("\"unchanged\" : 4");
        Files.writeString(source.resolve("a/ä,b"), "COMMA");
        assertThat(ozone("sh key put --resume many/bkt/in/ " + source + " --json"))
                .isZero();
        assertThat(out()).contains("\"files\" : 1").contains("\"unchanged\" : 3");

        Path target = files.resolve("target");
        assertThat(ozone("sh key get many/bkt/in/ " + target)).isZero();
        for (String name : List.of("a/b/large", "a/ä,b", "empty", "link")) {
            assertThat(target.resolve(name)).hasSameBinaryContentAs(source.resolve(name));
        }
        assertThat(ozone("sh key get many/bkt/in/ " + target)).isEqualTo(2);
        assertThat(err()).contains("exists already").contains("4 of 4 files failed");
        Files.delete(target.resolve("empty"));
        assertThat(ozone("sh key get --resume many/bkt/in/ " + target + " --json"))
                .isZero();
        assertThat(out()).contains("\"files\" : 1").contains("\"unchanged\" : 3");
        assertThat(ozone("sh key get many/bkt/none/ " + files.resolve("none"))).isEqualTo(3);
        assertThat(files.resolve("none")).doesNotExist();
    }

    @Test
    void aFileThatFailsDoesNotStopTheOthers() throws IOException {
        assertThat(ozone("sh volume create failing")).isZero();
        assertThat(ozone("sh bucket create failing/bkt")).isZero();
        Path source = Files.createDirectory(files.resolve("source"));
        Path deep = Files.createDirectories(source.resolve(("d".repeat(250) + "/").repeat(5)));
        Files.writeString(deep.resolve("deep"), "x");
        for (int i = 0; i < 30; i++) {
            Files.writeString(source.resolve("f" + i), "x");
        }

        assertThat(ozone("sh key put failing/bkt/ " + source + " --json")).isEqualTo(2);
        assertThat(out()).contains("\"files\" : 30").contains("\"failed\" : 1");
        assertThat(err().lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("{\"code\":\"KEY_NAME_TOO_LONG\"") && line.contains("/deep"));
        assertThat(ozone("sh key put failing/none/ " + source)).isEqualTo(3);
        assertThat(err().lines()).hasSize(1);
    }

    @Test
    void noKeyIsReadIntoAFileOutsideTheDirectory() throws IOException {
        assertThat(ozone("sh volume create leading")).isZero();
        assertThat(ozone("sh bucket create leading/bkt")).isZero();
        Path file = Files.writeString(files.resolve("f"), "x");
        for (String name : List.of("in", "../up", "a/../../up", "/tmp", "link/out", "dir/", "in/below")) {
            assertThat(ozone("sh key put leading/bkt/x/" + name + " " + file)).isZero();
        }
        Path target = Files.createDirectories(files.resolve("deep/target"));
        Path outside = Files.createDirectory(files.resolve("outside"));
        Files.createSymbolicLink(target.resolve("link"), outside);

        assertThat(ozone("sh key get --threads 1 leading/bkt/x/ " + target)).isEqualTo(2);

        assertThat(err()).contains("6 of 7 files failed");
        try (Stream<Path> all = Files.walk(files)) {
            // Of a key and one below it, the first to come has the name.
            assertThat(all.filter(Files::isRegularFile))
                    .hasSize(2)
                    .contains(file)
                    .allMatch(one -> one.equals(file) || one.startsWith(target.resolve("in")));
        }
    }

    @Test
    void keysBelowAnAddressAreDeletedTogether() throws IOException {
        assertThat(ozone("sh volume create clearing")).isZero();
        assertThat(ozone("sh bucket create clearing/bkt")).isZero();
        Path file = Files.writeString(files.resolve("f"), "x");
        for (String name : List.of("logs/1", "logs/2/3", "logs2", "logs")) {
            assertThat(ozone("sh key put clearing/bkt/" + name + " " + file)).isZero();
        }

        assertThat(ozone("sh key delete -r -y clearing/bkt/logs")).isEqualTo(2);
        assertThat(err()).contains("clearing/bkt/logs/");
        assertThat(ozone("sh key delete -r clearing/bkt/logs/")).isEqualTo(2);
        assertThat(err()).contains("Delete 2 keys below clearing/bkt/logs/?");
        assertThat(ozone("sh key delete -r --dry-run clearing/bkt/logs/")).isZero();
        assertThat(out()).contains("logs/1").contains("logs/2/3").doesNotContain("logs2");
        assertThat(ozone("sh key list clearing/bkt --json")).isZero();
        assertThat(out().split("\"name\"", -1)).hasSize(5);

        assertThat(ozone("sh key delete -r -y clearing/bkt/logs/ --json")).isZero();
        assertThat(out()).contains("\"deletedKeys\" : 2");
        assertThat(ozone("sh key list clearing/bkt --json")).isZero();
        assertThat(out()).contains("\"logs\"").contains("\"logs2\"").doesNotContain("logs/");
        assertThat(ozone("sh key delete -r -y clearing/bkt/logs/")).isEqualTo(3);
        assertThat(ozone("sh key delete -r -y clearing/bkt/")).isZero();
        assertThat(ozone("sh bucket delete clearing/bkt")).isZero();
    }

    @Test
    void aNameIsAsLongAsTheFileSystemTakes() throws IOException {
        assertThat(ozone("sh volume create lengthy")).isZero();
        assertThat(ozone("sh bucket create lengthy/bkt")).isZero();
        Path source = Files.writeString(files.resolve("of-long"), "long");
        Path into = Files.createDirectory(files.resolve("long"));
        String longest = "n".repeat(255);
        ozone("sh key put lengthy/bkt/" + longest + " " + source);
        ozone("sh key put lengthy/bkt/" + longest + "n " + source);

        assertThat(ozone("sh key get lengthy/bkt/" + longest + " " + into)).isZero();
        assertThat(into.resolve(longest)).hasContent("long");
        assertThat(ozone("sh key get lengthy/bkt/" + longest + "n " + into)).isEqualTo(2);
        assertThat(err()).contains("File name too long").contains("say which file to write to");
        assertThat(into).isDirectoryNotContaining(file -> file.toString().endsWith(".partial"));
    }

    @Test
    void keysAreListedCopiedRenamedAndDeleted() throws IOException {
        assertThat(ozone("sh volume create moving")).isZero();
        assertThat(ozone("sh bucket create moving/bkt")).isZero();
        Path file = Files.write(files.resolve("f"), Content.of(1, 2_000_000));
        ozone("sh key put moving/bkt/a/1 " + file + " --metadata colour=red");
        assertThat(ozone("sh key cp moving/bkt/a/1 moving/bkt/a/2")).isZero();
        assertThat(ozone("sh key cp moving/bkt a/1 z")).isZero();
        assertThat(ozone("sh key info moving/bkt/z")).isZero();
        assertThat(out()).contains("colour : red");
        ozone("sh key cat moving/bkt/a/2");
        assertThat(out.toByteArray()).isEqualTo(Files.readAllBytes(file));

        assertThat(ozone("sh key rename moving/bkt a/2 a/3")).isZero();
        assertThat(ozone("sh key info moving/bkt/a/2")).isEqualTo(3);
        assertThat(ozone("sh key list moving/bkt --delimiter / --json")).isZero();
        assertThat(out()).contains("\"a/\"").contains("\"z\"").doesNotContain("a/1");
        assertThat(ozone("sh key list moving/bkt --prefix a/")).isZero();
        assertThat(out()).contains("a/1").contains("a/3").doesNotContain("z ");

        assertThat(ozone("sh key rewrite --replication 1 moving/bkt/z")).isZero();
        assertThat(out()).contains("RATIS/1");
        assertThat(ozone("sh key put --expected-generation 0 moving/bkt/z " + file))
                .isEqualTo(4);
        assertThat(ozone("sh key delete moving/bkt/z")).isZero();
        assertThat(ozone("sh key delete moving/bkt/z")).isEqualTo(3);
        assertThat(ozone("sh bucket delete moving/bkt")).isEqualTo(5);
        assertThat(err()).contains("use -r");
        beginUpload("moving", "bkt");
        assertThat(ozone("sh bucket delete -r -y moving/bkt")).isZero();
    }

    @Test
    void aPrefixIsCopiedWithItsMetadataButNotIntoItself() throws IOException {
        assertThat(ozone("sh volume create copying")).isZero();
        assertThat(ozone("sh bucket create copying/one")).isZero();
        assertThat(ozone("sh bucket create copying/two")).isZero();
        assertThat(ozone("sh bucket link copying/one copying/link")).isZero();
        Path file = Files.writeString(files.resolve("f"), "content");
        for (String name : List.of("a/1", "a/a/2", "ab")) {
            assertThat(ozone("sh key put copying/one/" + name + " " + file + " --metadata colour=red"))
                    .isZero();
        }

        assertThat(ozone("sh key cp --recursive copying/one/a/ copying/two/b/")).isZero();
        assertThat(out()).startsWith("2 keys written below copying/two/b/");
        assertThat(ozone("sh key info copying/two/b/a/2")).isZero();
        assertThat(out()).contains("colour : red");
        assertThat(ozone("sh key cp --recursive copying/one/ copying/two/")).isZero();
        assertThat(ozone("sh key cat copying/two/ab")).isZero();
        assertThat(out()).isEqualTo("content");

        for (String source : List.of("a", "a/")) {
            assertThat(ozone("sh key cp copying/one/" + source + " copying/two/c"))
                    .isEqualTo(3);
            assertThat(err()).contains("There are keys below copying/one/a/; to copy them, add --recursive");
        }
        assertThat(ozone("sh key cp --recursive copying/one/a copying/two/c/")).isEqualTo(2);
        assertThat(err()).contains("end the address in /");
        assertThat(ozone("sh key cp --recursive copying/one/a/ copying/link/a/inner/"))
                .isEqualTo(2);
        assertThat(err()).contains("would be copied again");
        assertThat(ozone("sh key cp --recursive copying/one/a/ copying/one/")).isEqualTo(2);
        assertThat(err()).contains("a/a/2: its copy a/2 could replace");

        Path newer = Files.writeString(files.resolve("g"), "newer");
        assertThat(ozone("sh key put copying/two/b/1 " + newer)).isZero();
        assertThat(ozone("sh key cp --recursive copying/one/a/ copying/two/b/")).isEqualTo(4);
        assertThat(out()).contains("1 unchanged");
        assertThat(err()).contains("b/1 exists already; -f replaces it");
        assertThat(ozone("sh key cat copying/two/b/1")).isZero();
        assertThat(out()).isEqualTo("newer");
        assertThat(ozone("sh key cp --recursive -f copying/one/a/ copying/two/b/"))
                .isZero();
        assertThat(ozone("sh key cat copying/two/b/1")).isZero();
        assertThat(out()).isEqualTo("content");
    }

    @Test
    void aDirectoryIsCopiedWithItsModesAndOnlyOnRequest() throws IOException {
        assertThat(ozone("sh volume create modes")).isZero();
        assertThat(ozone("sh bucket create modes/tree --layout FILE_SYSTEM_OPTIMIZED"))
                .isZero();
        assertThat(ozone("sh bucket create modes/flat")).isZero();
        try (OzoneClient client = cluster.client()) {
            BucketFiles tree = client.bucket("modes", "tree").files();
            tree.withModes(0600, 0700)
                    .create("a/sub/f", PutOptions.DEFAULT, true, false)
                    .close();

            assertThat(ozone("sh key cp modes/tree a/ marker/ -r ONE")).isZero();
            assertThat(tree.list("marker", "", 0).entries()).isEmpty();

            assertThat(ozone("sh key cp --recursive modes/tree a/ b/")).isZero();
            assertThat(List.of("b", "b/sub", "b/sub/f"))
                    .map(path -> tree.get(path).attributes().getMode())
                    .containsExactly(0700, 0700, 0600);
        }
        assertThat(ozone("sh key cp --recursive modes/tree/a/ modes/flat/")).isZero();
        assertThat(ozone("sh key cp --recursive modes/flat/ modes/tree/c/")).isZero();
        assertThat(ozone("sh key info modes/tree/c/sub/f")).isZero();
    }

    @Test
    void administratorsChangePipelinesAndSeeRacks() {
        assertThat(ozone("admin pipeline create -t RATIS -f ONE --json")).isZero();
        Matcher created = Pattern.compile("\"id\" : \"(.*?)\"").matcher(out());
        assertThat(created.find()).isTrue();
        String id = created.group(1);
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(ozone("admin pipeline list --state OPEN -r ONE")).isZero();
            assertThat(out()).contains(id).doesNotContain("RATIS/3");
        });
        assertThat(ozone("admin pipeline deactivate " + id)).isZero();
        assertThat(out()).isEqualToIgnoringNewLines("Deactivated: " + id);
        assertThat(ozone("admin pipeline list --state DORMANT")).isZero();
        assertThat(out()).contains(id);
        assertThat(ozone("admin pipeline activate --all -r ONE")).isZero();
        assertThat(out()).contains(id);
        assertThat(ozone("admin pipeline close " + id)).isZero();
        assertThat(ozone("admin pipeline close")).isEqualTo(2);
        // An unknown id is not asked for again.
        assertThat(ozone("admin pipeline close nothing -D ozone.cli.request.timeout=1d"))
                .isEqualTo(1);
        assertThat(err()).contains("There is no pipeline nothing");

        assertThat(ozone("admin printTopology")).isZero();
        assertThat(out().lines()).hasSize(1 + cluster.datanodes()).first().isEqualTo("/default-rack:");
        assertThat(ozone("admin printTopology -o -f --json")).isZero();
        assertThat(out()).containsPattern("\"HEALTHY\" : \\[").contains("\"rack\" : \"/default-rack\"");
        assertThat(out()).contains(cluster.datanode(1).uuid());
        assertThat(ozone("admin datanode list")).isZero();
        assertThat(out()).contains("/default-rack");
    }

    @Test
    void administratorsSwitchWritesOffAndTakeFilesFromTheirWriters() throws IOException {
        ozone("sh volume create frozen");
        ozone("sh bucket create frozen/tree --layout FILE_SYSTEM_OPTIMIZED");
        assertThat(ozone("admin om readonly on")).isZero();
        assertThat(ozone("sh volume create late")).isEqualTo(5);
        assertThat(ozone("admin om readonly --json")).isZero();
        assertThat(out()).contains("\"readOnly\" : true");
        assertThat(ozone("admin om readonly off")).isZero();
        try (OzoneClient client = cluster.client();
                KeyOutputStream log =
                        client.bucket("frozen", "tree").files().create("log", PutOptions.DEFAULT, false, false)) {
            log.write(1);
            log.sync();
            assertThat(ozone("admin om list-open-files --prefix /frozen/")).isZero();
            assertThat(out()).contains("/frozen/tree/log", "true");
            assertThat(ozone("admin om lof -p /nothing --json")).isZero();
            assertThat(out()).isEqualToIgnoringWhitespace("[]");
            assertThat(ozone("admin om lease recover --path /frozen/tree/log")).isZero();
            assertThat(out()).contains("with 1 bytes");
            log.abort();
        }
        assertThat(ozone("admin om lease recover --path /frozen")).isEqualTo(2);
        assertThat(ozone("sh volume delete -r -y frozen")).isZero();
    }

    @Test
    @Tag("smoke")
    void administratorsSeeTheCluster() throws IOException {
        assertThat(ozone("sh volume create watching")).isZero();
        assertThat(ozone("sh bucket create watching/bkt")).isZero();
        ozone("sh key put watching/bkt/k " + Files.writeString(files.resolve("f"), "x"));

        assertThat(ozone("admin safemode status")).isZero();
        assertThat(out()).contains("safeMode : false");
        assertThat(ozone("admin safemode wait -t 60")).isZero();
        assertThat(ozone("admin datanode list --json")).isZero();
        assertThat(out().split("\"HEALTHY\"", -1)).hasSize(cluster.datanodes() + 1);
        assertThat(ozone("admin datanode list --node-state dead --json")).isZero();
        assertThat(out()).doesNotContain("uuid");
        assertThat(ozone("admin datanode list --operational-state resting")).isEqualTo(2);
        assertThat(err()).contains("there are IN_SERVICE, DECOMMISSIONING");
        assertThat(ozone("admin datanode usageinfo -m -c 2 --json")).isZero();
        assertThat(out().split("\"usedPercent\"", -1)).hasSize(3);
        assertThat(ozone("admin datanode usageinfo -m -l")).isEqualTo(2);
        assertThat(ozone("admin datanode usageinfo --address nowhere")).isEqualTo(2);
        assertThat(err()).contains("'nowhere'");
        assertThat(ozone("admin datanode usageinfo --id " + cluster.datanode(1).uuid()))
                .isZero();
        assertThat(out().lines()).hasSize(2);
        assertThat(ozone("admin pipeline list --state OPEN")).isZero();
        assertThat(out()).contains("RATIS/3");
        assertThat(ozone("admin scm info")).isZero();
        Awaitility.await().untilAsserted(() -> {
            assertThat(ozone("admin container list --all --json")).isZero();
            assertThat(out()).containsPattern("\"reported\" : \"20");
        });
        assertThat(ozone("admin container list --all")).isZero();
        assertThat(out()).contains("OPEN");
        long id = Long.parseLong(out().lines()
                .filter(line -> line.contains("OPEN") && line.contains("RATIS/3"))
                .findFirst()
                .orElseThrow()
                .split(" ")[0]);
        assertThat(ozone("admin container info " + id)).isZero();
        assertThat(ozone("admin container close " + id)).isZero();
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            ozone("admin container info " + id);
            assertThat(out()).contains("state       : CLOSED");
        });
        assertThat(ozone("admin container info 987654321")).isEqualTo(1);
        assertThat(ozone("admin container reconcile 987654321")).isEqualTo(1);
        assertThat(ozone("admin container reconcile " + id)).isZero();
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(ozone("admin container reconcile --json --status " + id)).isZero();
            assertThat(out().split("\"same\" : true", -1)).hasSize(4);
        });

        assertThat(ozone("admin container report")).isZero();
        assertThat(out()).contains("HEALTHY");
        assertThat(ozone("admin container report --json")).isZero();
        assertThat(out()).contains("\"HEALTHY\" : {", "\"QUASI_CLOSED_STUCK\" : {", "\"MISSING\" : {", "\"count\" : 0");
        assertThat(ozone("admin scm deletedBlocksTxn summary")).isZero();
        assertThat(out()).contains("STAGE", "queued", "sent", "parked");
        assertThat(ozone("admin replicationmanager stop")).isZero();
        assertThat(out()).contains("running      : false");
        assertThat(ozone("admin replicationmanager start")).isZero();
        assertThat(out()).contains("running      : true");
        String datanode = cluster.datanode(0).uuid();
        assertThat(ozone("admin datanode decommission " + datanode))
                .as("three copies need three datanodes")
                .isNotZero();
        assertThat(err()).contains("--force");
        assertThat(ozone("admin datanode status decommission")).isZero();
        assertThat(err()).contains("All datanodes are in service");
        assertThat(ozone("admin datanode recommission " + datanode)).isZero();
        assertThat(out()).contains("IN_SERVICE");
    }

    @Test
    void secretsOfS3UsersAreKept() {
        assertThat(ozone("s3 getsecret -u carol")).isZero();
        String drawn = out();
        assertThat(ozone("s3 getsecret -u carol")).isZero();
        assertThat(out()).isEqualTo(drawn);
        assertThat(ozone("s3 setsecret -u carol -s another-secret")).isZero();
        assertThat(ozone("s3 getsecret -u carol --export")).isZero();
        assertThat(out()).contains("export AWS_SECRET_ACCESS_KEY='another-secret'");
        assertThat(ozone("s3 revokesecret -u carol")).isZero();
        assertThat(ozone("s3 revokesecret -u carol")).isEqualTo(3);
    }

    @Test
    void storesCanBeLookedIntoBesideTheirDaemons() throws IOException {
        List<Path> stores = LiveFiles.find(directory, "CURRENT").stream()
                .map(Path::getParent)
                .toList();
        assertThat(stores).isNotEmpty();
        List<String> tables = new ArrayList<>();
        for (Path store : stores) {
            assertThat(ozone("debug ldb --db=" + store + " ls")).as("%s", err).isZero();
            out().lines().skip(1).forEach(table -> tables.add(store.getFileName() + " " + table));
        }
        ReleasedNames.requireIn(tables, "tables");
        for (Path store : stores) {
            ozone("debug ldb --db=" + store + " ls");
            if (out().contains("pipelines")) {
                assertThat(ozone("debug ldb --db=" + store + " scan --with-keys --column_family=pipelines"))
                        .isZero();
                assertThat(out()).startsWith("[");
            }
        }
        assertThat(ozone("debug ldb --db=" + files + " ls")).isEqualTo(2);
    }

    @Test
    void getWritesThroughLinksAndPipesAndKeepsPermissions() throws Exception {
        input = "new".getBytes(StandardCharsets.UTF_8);
        assertThat(ozone("sh volume create through")).isZero();
        assertThat(ozone("sh bucket create through/bucket")).isZero();
        assertThat(ozone("sh key put through/bucket/key -")).isZero();
        Path real = Files.writeString(files.resolve("real"), "old");
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rwxr-----"));
        Path link = Files.createSymbolicLink(files.resolve("link"), Path.of("real"));
        Path dangling = Files.createSymbolicLink(files.resolve("dangling"), Path.of("missing"));

        assertThat(ozone("sh key get -f through/bucket/key " + link)).isZero();
        assertThat(link).isSymbolicLink();
        assertThat(real).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
                .isEqualTo("rwxr-----");
        assertThat(ozone("sh key get through/bucket/key " + dangling)).isEqualTo(2);
        assertThat(ozone("sh key get -f through/bucket/key " + dangling)).isZero();
        assertThat(files.resolve("missing")).hasContent("new");

        Path pipe = files.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        FutureTask<String> piped = new FutureTask<>(() -> Files.readString(pipe));
        Thread reader = new Thread(piped);
        reader.setDaemon(true);
        reader.start();
        assertThat(ozone("sh key get -f through/bucket/key " + pipe)).isZero();
        assertThat(piped.get()).isEqualTo("new");
        assertThat(ozone("sh key get through/bucket/key /dev/stdout")).isZero();
        assertThat(out()).isEqualTo("new");
    }

    @Test
    void getOfADirectoryWritesThroughLinksOnlyToItsOwnFiles() throws IOException {
        assertThat(ozone("sh volume create symlinks")).isZero();
        assertThat(ozone("sh bucket create symlinks/bucket")).isZero();
        for (String key : List.of("inside", "outside", "plain", "shared")) {
            input = key.getBytes(StandardCharsets.UTF_8);
            assertThat(ozone("sh key put symlinks/bucket/" + key + " -")).isZero();
        }
        Path target = Files.createDirectory(files.resolve("target"));
        Path far = Files.writeString(files.resolve("far"), "old");
        Path near = Files.writeString(target.resolve("near"), "old");
        Path plain = Files.writeString(target.resolve("plain"), "old");
        List<Path> links = List.of(
                Files.createSymbolicLink(target.resolve("inside"), near),
                Files.createSymbolicLink(target.resolve("outside"), far),
                Files.createSymbolicLink(target.resolve("shared"), plain));

        assertThat(ozone("sh key get -f symlinks/bucket/ " + target)).isEqualTo(2);

        assertThat(err()).contains("leads out of", "leads to the file of the key plain");
        assertThat(links).allMatch(Files::isSymbolicLink);
        assertThat(near).hasContent("inside");
        assertThat(far).hasContent("old");
        assertThat(plain).hasContent("plain");
    }

    @Test
    void putDoesNotStoreLessThanAFileHas() {
        assertThat(ozone("sh volume create sized")).isZero();
        assertThat(ozone("sh bucket create sized/bucket")).isZero();
        assertThat(ozone("sh key put sized/bucket/key /proc/self/status")).isEqualTo(1);
        assertThat(err()).contains("has more than the 0 bytes");
        assertThat(ozone("sh key info sized/bucket/key")).isEqualTo(3);
    }

    @Test
    void commandsThatReadAcceptPrefixesAndTheUrisOfS3AndHadoop() {
        createBucket("s3v", "foreign");
        input = "content".getBytes(StandardCharsets.UTF_8);
        assertThat(ozone("sh key put s3v/foreign/dir/inner -")).isZero();
        assertThat(ozone("sh key put s3v/foreign/outer -")).isZero();

        for (String bucket : List.of(
                "s3v/foreign",
                "s3://foreign",
                "s3a://foreign",
                "ofs:///s3v/foreign",
                "ofs://" + cluster.address("om.client") + "/s3v/foreign",
                "o3fs://foreign.s3v")) {
            assertThat(ozone("sh key list " + bucket + "/dir/")).as("%s", err).isZero();
            assertThat(out()).contains("dir/inner").doesNotContain("outer");
            assertThat(ozone("sh key cat " + bucket + "/outer")).isZero();
            assertThat(out()).isEqualTo("content");
        }
        for (String line : List.of(
                "sh key list s3://foreign",
                "sh key info s3://foreign/outer",
                "sh key get s3://foreign/ " + files,
                "sh bucket info s3://foreign",
                "sh bucket list s3://",
                "volume list",
                "key list s3v/foreign")) {
            assertThat(ozone(line)).as("%s", err).isZero();
        }
        assertThat(ozone("sh key get s3v/foreign/dir " + files.resolve("copy"))).isEqualTo(3);
        assertThat(err()).contains("There are keys below s3v/foreign/dir/", "end the address in /");
        assertThat(ozone("sh key delete s3v/foreign/dir")).isEqualTo(3);
        assertThat(err()).contains("use -r");
    }

    @Test
    void aFilePutIntoABucketGetsItsOwnNameAndReplacesNoKey() throws IOException {
        createBucket("naming", "bkt");
        Path file = Files.writeString(files.resolve("report"), "first");
        assertThat(ozone("sh key put naming/bkt/ " + file)).isZero();

        Files.writeString(file, "second");
        assertThat(ozone("sh key put naming/bkt/ " + file)).isEqualTo(4);
        assertThat(err()).contains("give the address naming/bkt/report");
        assertThat(ozone("sh key cat naming/bkt/report")).isZero();
        assertThat(out()).isEqualTo("first");
    }

    @Test
    void aReplicationThatNeedsMoreDatanodesGetsAWarning() {
        assertThat(ozone("sh volume create small")).isZero();

        assertThat(ozone("sh bucket create small/bkt -r rs-3-2")).isZero();
        assertThat(err()).startsWith("Warning: EC/rs-3-2-1024k needs 5 datanodes, but the cluster has 3");
        assertThat(ozone("sh bucket set-replication-config small/bkt -r rs-6-3"))
                .isZero();
        assertThat(err()).contains("needs 9 datanodes", "set-replication-config small/bkt -r 3");
        assertThat(ozone("sh bucket set-replication-config small/bkt -r 3")).isZero();
        assertThat(err()).isEmpty();
    }

    @Test
    void oneCopyCanBeRequestedAsInGuidesToApacheOzone() {
        createBucket("single", "bkt");
        for (String option :
                List.of("-t STAND_ALONE", "-D ozone.replication=1", "-D ozone.replication.type=STAND_ALONE")) {
            assertThat(ozone("sh key put single/bkt/k - --json " + option))
                    .as("%s", err)
                    .isZero();
            assertThat(out()).contains("RATIS/1");
        }
        assertThat(ozone("sh key put single/bkt/k - -D ozone.replication=2")).isNotZero();
        assertThat(err()).contains("ozone.replication");
        assertThat(ozone("sh key list single/bkt -D ozone.replication=2"))
                .as("%s", err)
                .isZero();
        for (String option : List.of("--factor ONE", "-F ONE")) {
            assertThat(ozone("freon ockg -t 1 -n 1 -s 0 -v single -b bkt " + option))
                    .as("%s", err)
                    .isZero();
        }
        try (OzoneClient client = cluster.client()) {
            Replication standAlone = Replication.newBuilder()
                    .setType(ReplicationType.STAND_ALONE)
                    .setFactor(1)
                    .build();
            client.bucket("single", "bkt")
                    .put("java", ByteBuffer.allocate(0), PutOptions.DEFAULT.withReplication(standAlone));
        }
        assertThat(ozone("sh key list single/bkt")).isZero();
        assertThat(out().lines().skip(1)).hasSize(3).allMatch(line -> line.contains("RATIS/1"));

        assertThat(ozone("sh bucket set-replication-config single/bkt -r 3")).isZero();
        assertThat(ozone("sh key put single/bkt/k - --json -D ozone.replication=1"))
                .isZero();
        assertThat(out()).as("the bucket's replication takes precedence").contains("RATIS/3");
    }

    @Test
    void accessRulesThatDoNotRestrictS3UsersGetAWarning() {
        assertThat(GATEWAY_LOG.list)
                .anyMatch(event -> event.getFormattedMessage().startsWith("ozone.acl.enabled is false"));

        assertThat(ozone("s3 getsecret -u dave --export")).isZero();
        assertThat(err()).startsWith("Warning: ozone.acl.enabled is false");
        assertThat(out().lines()).allMatch(line -> line.startsWith("export "));
        assertThat(ozone("s3 getsecret -u dave -D ozone.acl.enabled=true")).isZero();
        assertThat(err()).isEmpty();

        createBucket("s3v", "warned");
        assertThat(ozone("sh bucket addacl s3v/warned -a user:dave:r")).isZero();
        assertThat(err()).isEmpty();
        assertThat(ozone("iam unify --new-buckets --undo")).isZero();
        createBucket("s3v", "split");
        assertThat(ozone("iam unify --new-buckets")).isZero();
        assertThat(ozone("sh bucket addacl s3v/split -a user:dave:r")).isZero();
        assertThat(err()).startsWith("Warning: S3 requests and access keys ignore this ACL");
        createBucket("native", "bkt");
        assertThat(ozone("sh bucket addacl native/bkt -a user:dave:r")).isZero();
        assertThat(err()).isEmpty();
    }

    private void createBucket(String volume, String bucket) {
        assertThat(ozone("sh volume create " + volume)).isIn(0, 4);
        assertThat(ozone("sh bucket create " + volume + "/" + bucket)).isZero();
    }

    private static void beginUpload(String volume, String bucket) {
        try (OzoneClient client = OzoneClient.connect(cluster.clientSettings())) {
            client.bucket(volume, bucket).createUpload("parts", UploadOptions.DEFAULT);
        }
    }

    /** @return the exit code */
    private int ozone(String line) {
        out.reset();
        err.reset();
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        cluster.clientSettings().given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false);
        return OzoneCommand.run(terminal, words.toArray(String[]::new));
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
