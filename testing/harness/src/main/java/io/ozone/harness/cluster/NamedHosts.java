package io.ozone.harness.cluster;

import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * Hosts in network namespaces that know each other by name, as machines and containers do. Each runs any command. The
 * JVMs resolve the names with a file of this object, so a host can get another address.
 */
public final class NamedHosts implements AutoCloseable {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(4);
    private static final int PROBE_MILLIS = 5_000;

    private final NamespaceNetwork network = new NamespaceNetwork();
    private final Path directory;
    private final Map<String, NamedHost> hosts = new LinkedHashMap<>();

    public NamedHosts(Path directory) {
        this.directory = directory;
    }

    public NamedHost add(String name) {
        // The name of a network device has at most 15 characters.
        String cable = "h" + hosts.size();
        NamedHost host = new NamedHost(name, cable, network.connect(cable));
        hosts.put(name, host);
        publish();
        return host;
    }

    /** Delays each packet between hosts of different groups by this time. */
    public void delayBetween(Collection<List<NamedHost>> groups, Duration delay) {
        network.delayBetween(
                groups.stream()
                        .map(group -> group.stream().map(host -> host.cable).toList())
                        .toList(),
                delay);
    }

    private Path names() {
        return directory.resolve("hosts");
    }

    private void publish() {
        try {
            Path next = Files.writeString(
                    directory.resolve("hosts.new"),
                    hosts.values().stream()
                            .map(host -> host.address + " " + host.name + "\n")
                            .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
            Files.move(next, names(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A failure shows what all hosts have printed. */
    public void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await(what)
                    .atMost(LONGEST_WAIT)
                    .pollInterval(Duration.ofMillis(200))
                    .until(condition);
        } catch (RuntimeException e) {
            throw new AssertionError(what + evidence(), e);
        }
    }

    public String evidence() {
        StringBuilder text = new StringBuilder();
        for (NamedHost host : hosts.values()) {
            List<String> lines = host.output()
                    .lines()
                    .filter(line ->
                            !line.contains("op=") && !line.contains("io.ozone.access") && !line.startsWith("\t"))
                    .toList();
            text.append("\n--- ").append(host.name).append('\n');
            text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 25), lines.size())));
        }
        return text.toString();
    }

    @Override
    public void close() {
        hosts.values().forEach(NamedHost::kill);
        network.close();
    }

    /** One host and its processes. */
    public final class NamedHost {
        private final String name;
        private final String cable;
        private final List<Process> processes = new ArrayList<>();
        private volatile String address;

        private NamedHost(String name, String cable, String address) {
            this.name = name;
            this.cable = cable;
            this.address = address;
        }

        public String name() {
            return name;
        }

        public URI url(int port) {
            return URI.create("http://" + address + ":" + port);
        }

        /** For its disks; a test creates it. */
        public Path home() {
            return directory.resolve(name);
        }

        public Process start(List<String> command, Map<String, String> environment) {
            Process process = spawn(command, environment, directory.resolve(name + ".out"));
            processes.add(process);
            return process;
        }

        /** Runs a command to its end, and returns what it has printed. */
        public String run(List<String> command, Map<String, String> environment) throws IOException {
            Path output = Files.createTempFile(directory, "command", ".out");
            Process process = spawn(command, environment, output);
            await(command + " ends", () -> !process.isAlive());
            if (process.exitValue() != 0) {
                throw new AssertionError(command + " has failed: " + Files.readString(output));
            }
            return Files.readString(output);
        }

        private Process spawn(List<String> command, Map<String, String> environment, Path output) {
            List<String> entered = new ArrayList<>(network.enter(cable));
            entered.addAll(command);
            Map<String, String> resolving = new HashMap<>(environment);
            resolving.put("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + names());
            return Spawner.start(entered, resolving, output);
        }

        /** Of all processes that it has started. */
        public String output() {
            try {
                Path file = directory.resolve(name + ".out");
                return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        public void awaitOutput(String text) {
            await(name + " prints '" + text + "'", () -> output().contains(text));
        }

        /** The status of a GET; 0 when there is no answer. */
        public int status(int port, String path) {
            try {
                HttpURLConnection connection =
                        (HttpURLConnection) url(port).resolve(path).toURL().openConnection(Proxy.NO_PROXY);
                connection.setConnectTimeout(PROBE_MILLIS);
                connection.setReadTimeout(PROBE_MILLIS);
                try {
                    return connection.getResponseCode();
                } finally {
                    connection.disconnect();
                }
            } catch (IOException e) {
                return 0;
            }
        }

        public void awaitOk(int port, String path) {
            await(name + " answers " + path, () -> {
                if (!processes.stream().allMatch(Process::isAlive)) {
                    throw new IllegalStateException("a process of " + name + " has ended");
                }
                return status(port, path) == HttpURLConnection.HTTP_OK;
            });
        }

        /** Connections to its old address get no answer any more. */
        public void changeAddress() {
            address = network.readdress(cable);
            publish();
        }

        /** Nothing reaches the host, and nothing comes from it, not even the resets of its connections. */
        public void isolate() {
            network.isolate(cable);
        }

        public void heal() {
            network.heal(cable);
        }

        /** Sends SIGTERM, and waits for the end. */
        public void stop() {
            processes.forEach(Process::destroy);
            awaitEnd();
        }

        public void kill() {
            processes.forEach(Process::destroyForcibly);
            awaitEnd();
        }

        public void awaitEnd() {
            await(name + " has no process", () -> processes.stream().noneMatch(Process::isAlive));
            processes.clear();
        }

        public void wipe() {
            Daemon.delete(home());
        }
    }
}
