package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.harness.Repository;
import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Runs what the Compose files and the Helm chart describe: each container's command, environment and probe, on a host
 * of that container's name. The built distribution stands in for the image, and directories for the volumes.
 */
@Tag("soak")
@Timeout(1200)
@ResourceLock(ProcessCluster.MACHINE)
@ResourceLock(Network.INTERFACES)
final class PackagesIT {
    private static final Path HOME = Repository.resolve("dist/target/ozone");
    private static final Path SOURCES = Repository.resolve("dist/src/main");
    private static final String SECRET = "0e7a93c5d18b64f2a7c03e59b1d846f7";
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String NAMESPACE = "a-namespace-with-a-long-name";
    private static final String S3_SERVICE = "storage-s3." + NAMESPACE;
    private static final String CURL = "curl -sS --noproxy '*' --max-time 10 ";
    private static final int CONSOLE_PORT = 19878;

    /**
     * @param probe a command that succeeds when the container is ready
     * @param preStop empty = none
     */
    private record Container(
            NamedHost host, String command, Map<String, String> environment, String probe, String preStop) {
        String run(String script) throws IOException {
            return host.run(List.of("bash", "-c", script), environment);
        }

        boolean isReady() throws IOException {
            return run("if " + probe + "; then echo PASSED; else sleep 1; fi").contains("PASSED");
        }
    }

    @TempDir
    Path directory;

    private NamedHosts hosts;
    private final List<Container> containers = new ArrayList<>();

    @BeforeEach
    void connect() {
        assumeTrue(NamespaceNetwork.unavailable().isEmpty(), "skipped without network namespaces");
        assumeTrue(Files.exists(HOME.resolve("lib/.stamp")), "skipped until './ozone version' has built Ozone");
        hosts = new NamedHosts(directory);
    }

    @AfterEach
    void disconnect() {
        if (hosts != null) {
            hosts.close();
        }
    }

    private static String render(String program, String... arguments) {
        assumeTrue(Shell.tryRun("sh", "-c", "command -v " + program).succeeded(), "skipped without " + program);
        Stream<String> secrets =
                Stream.of("env", "OZONE_CLUSTER_SECRET=" + SECRET, "OZONE_S3_SECRET_KEY=" + S3Load.SECRET_KEY, program);
        return Shell.run(Stream.concat(secrets, Stream.of(arguments)).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"ozone, node2, ''", "ozone-om-ha, s3g, om1"})
    void aComposeFileGivesACluster(String example, String gateway, String om) throws IOException {
        Path file = SOURCES.resolve("compose/" + example + "/docker-compose.yaml");
        JsonNode services = YAML.readTree(render("docker-compose", "-f", file.toString(), "config"))
                .get("services");
        String healthCheck = "bash " + HOME.resolve("libexec/health-check.sh");
        services.forEachEntry((name, service) -> {
            Map<String, String> environment = new LinkedHashMap<>();
            service.get("environment").forEachEntry((variable, value) -> environment.put(variable, value.asString()));
            String entry = service.has("entrypoint") ? words(service.get("entrypoint")) : "ozone";
            add(name, "exec " + entry + " " + words(service.path("command")), environment, healthCheck, "");
        });

        assertThat(services.at("/" + gateway + "/ports").findValuesAsString("target"))
                .contains("9878", String.valueOf(CONSOLE_PORT));
        servesAlsoAfterAllAddressesChanged(gateway, om);
    }

    @ParameterizedTest
    @CsvSource({"nodes, storage-node-1., ''", "roles, storage-s3g-1., storage-om-0."})
    void theChartGivesACluster(String mode, String gateway, String om) throws IOException {
        install("disks.count=2,mode=" + mode);

        servesAlsoAfterAllAddressesChanged(gateway, om);

        Container last = containers.get(containers.size() - 1);
        assertThat(last.preStop.isEmpty()).isEqualTo(mode.equals("roles"));
        last.run(last.preStop);
    }

    @Test
    void nodesServeOnlyTlsUnderTheNameOfTheirServiceAndKeepABackup() throws IOException {
        install("peers=1,replicas=1,tls.only=true,backup.claim=nfs,backup.secret=backup");
        startAll();

        Container node = container("storage-node-0.");
        Path root = node.host.home().resolve("metadata/ozone/conf/root.crt");
        servesOnlyTls(node, root);
        showsReconToTheAdministrator(node, root);
        node.run("until ozone backup verify %s; do sleep 1; done".formatted(directory.resolve("claim/ozone")));
    }

    @Test
    void separateDaemonsServeOnlyTlsWithTheCertificateOfASecret() throws IOException {
        Path secret = Files.createDirectories(directory.resolve("secrets-tls"));
        Shell.run(
                "sh",
                "-c",
                "cd %s && openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=%s"
                        .formatted(secret, S3_SERVICE));
        install("mode=roles,peers=1,replicas=1,gateways=1,tls.only=true,tls.secret=own");
        startAll();

        servesOnlyTls(container("storage-s3g-0."), secret.resolve("tls.crt"));
    }

    private static void servesOnlyTls(Container gateway, Path trusted) throws IOException {
        String get = curlService(trusted);
        assertThat(gateway.run(get + ":9879/")).contains("AccessDenied");
        assertThat(gateway.run(get + ":19879/console/recon/")).contains("Ozone Recon");
        assertThat(gateway.host.status(9878, "/")).isZero();
        assertThat(gateway.host.status(CONSOLE_PORT, "/console/")).isZero();
    }

    private void showsReconToTheAdministrator(Container node, Path trusted) throws IOException {
        String console = curlService(trusted) + ":19879/console/";
        String cookies = " --fail -b %s -c %<s".formatted(directory.resolve("cookies"));
        String keyPair =
                "{\"accessKey\": \"%s\", \"secretKey\": \"%s\"}".formatted(S3Load.ACCESS_KEY, S3Load.SECRET_KEY);
        String signIn = "session -H 'Sec-Fetch-Site: same-origin' -H 'X-Ozone-Console: none' -d '" + keyPair + "'";
        node.run(console + signIn + cookies);
        assertThat(node.run("until " + console + "recon/api/v1/problems" + cookies + "; do sleep 1; done"))
                .contains("totalCount");
    }

    /** A command that ends with the Service's name, to which the caller adds a port and a path. */
    private static String curlService(Path trusted) {
        return CURL + "--cacert %s --connect-to ::127.0.0.1: https://%s".formatted(trusted, S3_SERVICE);
    }

    private void install(String values) throws IOException {
        Files.createDirectories(directory.resolve("claim"));
        Files.createDirectories(directory.resolve("secrets"));
        Files.writeString(directory.resolve("secrets/cluster-secret"), SECRET);
        Files.writeString(directory.resolve("secrets/s3-secret-key"), S3Load.SECRET_KEY);
        String manifests = render(
                "helm",
                "template",
                "storage",
                SOURCES.resolve("helm/ozone").toString(),
                "--namespace=" + NAMESPACE,
                "--set=" + values);
        YAML.readerFor(JsonNode.class).<JsonNode>readValues(manifests).readAll().stream()
                .filter(object -> object.path("kind").asString("").equals("StatefulSet"))
                .forEach(this::addPods);
    }

    private void addPods(JsonNode set) {
        JsonNode pod = set.at("/spec/template/spec");
        JsonNode main = pod.at("/containers/0");
        for (int i = 0; i < set.at("/spec/replicas").asInt(); i++) {
            String name = set.at("/metadata/name").asString() + "-" + i;
            Map<String, String> environment = new LinkedHashMap<>();
            for (JsonNode variable : main.get("env")) {
                String referenced = variable.path("valueFrom").has("secretKeyRef") ? SECRET : name;
                environment.put(
                        variable.get("name").asString(),
                        variable.path("value").asString(referenced).replace("$(POD)", name));
            }
            StringBuilder command = new StringBuilder();
            pod.path("initContainers").forEach(init -> command.append("ozone " + words(init.get("args")) + " && "));
            command.append("exec ozone ").append(words(main.get("args")));
            add(
                    "%s.%s.%s.svc.cluster.local"
                            .formatted(name, set.at("/spec/serviceName").asString(), NAMESPACE),
                    command.toString().replace("$(POD)", name),
                    environment,
                    probe(main.get("livenessProbe")) + " && " + probe(main.get("readinessProbe")),
                    words(main.at("/lifecycle/preStop/exec/command")));
        }
    }

    /** The kubelet verifies no certificate either. */
    private static String probe(JsonNode probe) {
        JsonNode get = probe.get("httpGet");
        return CURL
                + "--fail --insecure %s://127.0.0.1:%d%s"
                        .formatted(
                                get.get("scheme").asString(),
                                get.get("port").asInt(),
                                get.get("path").asString());
    }

    private static String words(JsonNode list) {
        return String.join(
                " ", list.valueStream().map(word -> "'" + word.asString() + "'").toList());
    }

    private void add(String name, String command, Map<String, String> given, String probe, String preStop) {
        NamedHost host = hosts.add(name);
        Map<String, String> environment = new LinkedHashMap<>(Map.of(
                "PATH",
                HOME.resolve("bin") + ":" + System.getenv("PATH"),
                "OZONE_LOG_DIR",
                directory.toString(),
                "OZONE_LOG_STDOUT",
                "text",
                "OZONE_OPTS",
                "-XX:TieredStopAtLevel=1"));
        given.forEach((variable, value) -> environment.put(variable, mounted(host, value)));
        containers.add(new Container(host, mounted(host, command), environment, probe, preStop));
    }

    private String mounted(NamedHost host, String text) {
        return text.replace("/data", host.home().toString())
                .replace("=/backup/", "=" + directory.resolve("claim") + "/")
                .replace("/run/secrets/ozone", directory.resolve("secrets").toString());
    }

    private Container container(String prefix) {
        return containers.stream()
                .filter(container -> container.host.name().startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    /** @param om where the operator creates the key pair; empty = the nodes get it from their environment */
    private void servesAlsoAfterAllAddressesChanged(String gatewayName, String om) throws IOException {
        NamedHost gateway = container(gatewayName).host;
        startAll();
        if (!om.isEmpty()) {
            String commands = "ozone admin safemode wait && ozone s3 setsecret --user %s --secret %s"
                    .formatted(S3Load.ACCESS_KEY, S3Load.SECRET_KEY);
            container(om).run(commands);
        }
        assertThat(gateway.status(CONSOLE_PORT, "/console/")).isEqualTo(200);
        try (S3Load load = new S3Load(hosts, List.of(gateway))) {
            load.awaitProgress();
            load.endWithoutErrors();

            containers.forEach(container -> container.host.kill());
            containers.forEach(container -> container.host.changeAddress());
            startAll();

            load.readBack(gateway);
            load.writeAgain(gateway);
        }
        for (Container container : containers) {
            if (container.environment.get("OZONE_LOG_STDOUT").equals("json")) {
                assertThat(container.host.output()).contains("\"level\":\"INFO\"", " is up at ");
            }
        }
    }

    private void startAll() throws IOException {
        containers.forEach(
                container -> container.host.start(List.of("bash", "-c", container.command), container.environment));
        for (Container container : containers) {
            hosts.await(container.host.name() + " is ready", container::isReady);
        }
    }
}
