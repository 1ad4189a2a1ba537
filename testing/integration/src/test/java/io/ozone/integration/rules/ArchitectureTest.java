package io.ozone.integration.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.ozone.client.DatanodeException;
import io.ozone.server.ServerSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The arrows of the module graph, and who may touch which library. See ARCHITECTURE.md, "Modules". */
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .withImportOption(location -> !location.contains("/io/ozone/harness/"))
            .withImportOption(location -> !location.contains("/io/ozone/wire/"))
            .importPackages("io.ozone");

    /** Each module and the modules it may use; {@code common} and {@code wire} are open to all. */
    private static final Map<String, List<String>> ARROWS = new TreeMap<>(Map.ofEntries(
            Map.entry("common", List.of()),
            Map.entry("access", List.of()),
            Map.entry("kv", List.of()),
            Map.entry("raft", List.of("kv")),
            Map.entry("server", List.of()),
            Map.entry("client", List.of()),
            Map.entry("filesystem", List.of("client")),
            Map.entry("simulation", List.of("raft", "kv")),
            Map.entry("scm", List.of("raft", "kv", "server")),
            Map.entry("om", List.of("access", "raft", "kv", "server")),
            Map.entry("datanode", List.of("raft", "kv", "server")),
            Map.entry("recon", List.of("om", "raft", "kv", "server")),
            Map.entry("backup", List.of("om", "scm", "raft", "kv", "server")),
            Map.entry("s3", List.of("access", "client", "server")),
            Map.entry("cli", List.of("access", "client", "kv", "s3", "server"))));

    static Stream<String> modules() {
        return ARROWS.keySet().stream();
    }

    @Test
    void everyModuleIsInTheGraph() {
        assertThat(CLASSES.stream().map(ArchitectureTest::module).distinct())
                .allMatch(module -> ARROWS.containsKey(module) || module.equals("cluster"));
        assertThat(CLASSES.stream().map(ArchitectureTest::module).distinct()).containsAll(ARROWS.keySet());
    }

    @ParameterizedTest
    @MethodSource("modules")
    void aModuleUsesOnlyWhatIsBelowIt(String module) {
        DescribedPredicate<JavaClass> elsewhere = new DescribedPredicate<>("belong to a module that is not below") {
            @Override
            public boolean test(JavaClass target) {
                return target.getPackageName().startsWith("io.ozone.")
                        && !List.of(module, "common", "wire").contains(module(target))
                        && !ARROWS.get(module).contains(module(target));
            }
        };

        noClasses()
                .that(resideInAPackage("io.ozone." + module + ".."))
                .should()
                .dependOnClassesThat(elsewhere)
                .check(CLASSES);
    }

    /**
     * The verbs of S3 count as one package, because they share the parsers of their headers. A module's settings are
     * constants that each of its packages reads, and {@code DatanodeException} is released API that has to stay.
     */
    @Test
    void packagesHaveNoCycles() {
        DescribedPredicate<JavaClass> settings = DescribedPredicate.describe(
                "a module's settings", type -> type.getName().matches("io\\.ozone\\.\\w+\\.\\w+Settings(\\$.*)?"));
        SliceAssignment packages = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().startsWith("io.ozone.")
                        ? SliceIdentifier.of(type.getPackageName().replaceFirst("(\\.s3\\.operation)\\..*", "$1"))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages";
            }
        };

        slices().assignedFrom(packages)
                .should()
                .beFreeOfCycles()
                .ignoreDependency(DescribedPredicate.alwaysTrue(), settings.or(equivalentTo(DatanodeException.class)))
                .ignoreDependency(equivalentTo(ServerSettings.class), DescribedPredicate.alwaysTrue())
                .check(CLASSES);
    }

    @Test
    void ratisIsOnlyInTheReplicatedKitAndThePipelines() {
        noClasses()
                .that(resideOutsideOfPackages("io.ozone.raft..", "io.ozone.datanode.pipeline.."))
                .should()
                .dependOnClassesThat(resideInAPackage("org.apache.ratis.."))
                .check(CLASSES);
    }

    @Test
    void theLaneBuildsOnRpcAndNotTheOtherWayRound() {
        noClasses()
                .that(resideInAPackage("io.ozone.common.rpc.."))
                .should()
                .dependOnClassesThat(resideInAPackage("io.ozone.common.lane.."))
                .check(CLASSES);
    }

    @Test
    void rocksDbIsOnlyInKv() {
        noClasses()
                .that(resideOutsideOfPackages("io.ozone.kv.."))
                .should()
                .dependOnClassesThat(resideInAPackage("org.rocksdb.."))
                .check(CLASSES);
    }

    @Test
    void jettyIsOnlyInTheHttpServers() {
        noClasses()
                .that(resideOutsideOfPackages("io.ozone.server..", "io.ozone.s3.."))
                .should()
                .dependOnClassesThat(resideInAPackage("org.eclipse.jetty.."))
                .check(CLASSES);
    }

    /** See "Every response ends with a write or an abort" in docs/design/s3-gateway.md. */
    @Test
    void theGatewayEndsEveryResponseWithAWriteOrAnAbort() {
        noClasses()
                .that(resideInAPackage("io.ozone.s3.."))
                .and()
                .doNotHaveFullyQualifiedName("io.ozone.s3.http.Exchange")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "Jetty's callback completes",
                        access -> access.getTarget()
                                .getFullName()
                                .matches("org\\.eclipse\\.jetty\\.util\\.Callback\\.(succeeded|failed)\\(.*")))
                .check(CLASSES);
    }

    @Test
    void hadoopIsOnlyInTheFileSystem() {
        noClasses()
                .that(resideOutsideOfPackages("io.ozone.filesystem.."))
                .should()
                .dependOnClassesThat(resideInAPackage("org.apache.hadoop.."))
                .check(CLASSES);
    }

    @Test
    void picocliIsOnlyInTheCommandLine() {
        noClasses()
                .that(resideOutsideOfPackages("io.ozone.cli..", "io.ozone.cluster.."))
                .should()
                .dependOnClassesThat(resideInAPackage("picocli.."))
                .check(CLASSES);
    }

    /** Bug reports have the names of threads, and take pooled strings for constants; see {@code SafeLogLine}. */
    @Test
    void noTextOfARequestCanBecomeAThreadNameOrAPooledString() {
        noClasses()
                .that()
                .doNotHaveSimpleName("SafeLogLine")
                .should()
                .callMethod(Thread.class, "setName", String.class)
                .orShould()
                .callMethod(String.class, "intern")
                .check(CLASSES);
    }

    /** Replicas apply the same commands to the same state: nothing that differs between them may be in reach. */
    @ParameterizedTest
    @ValueSource(strings = {"io.ozone.om.command..", "io.ozone.scm.command.."})
    void commandsSeeNoClockRandomnessSettingsOrNetwork(String commands) {
        noClasses()
                .that(resideInAPackage(commands))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        "io.ozone.common.time..",
                        "io.ozone.common.settings..",
                        "io.ozone.common.rpc..",
                        "java.net..",
                        "java.nio.file..",
                        "java.util.concurrent..",
                        "java.util.random.."))
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.util\\.(Random|UUID)|java\\.security\\.SecureRandom|java\\.time\\.(Clock|Instant)")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .check(CLASSES);
    }

    private static String module(JavaClass type) {
        return type.getPackageName().split("\\.")[2];
    }
}
