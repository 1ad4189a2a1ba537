package io.ozone.integration.compatibility;

import io.ozone.common.settings.Settings;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/** A secure {@code ozone node} at a loopback address. It needs no root, and clients in this JVM can reach it. */
public final class NodeProcess {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(4);
    private static final int PROBE_MILLIS = 5_000;
    private static final Map<String, String> ENVIRONMENT = Map.ofEntries(
            Map.entry("OZONE_CLUSTER_SECRET", "7d20c5e91fa8463b0e6d94c1a52f83b7"),
            Map.entry("OZONE_S3_ACCESS_KEY", S3Load.ACCESS_KEY),
            Map.entry("OZONE_S3_SECRET_KEY", S3Load.SECRET_KEY),
            Map.entry("OZONE_LOG_STDOUT", "text"));

    private final String address;
    private final List<String> peers;
    private final Path disk;
    private final Path output;
    private final Map<String, String> environment = new HashMap<>(ENVIRONMENT);
    private Process process;

    /** @param ozone the command of a release, without arguments */
    NodeProcess(List<String> ozone, String address, List<String> peers, Path disks, Path logs) {
        this(ozone, address, peers, disks, logs, Map.of());
    }

    public NodeProcess(
            List<String> ozone,
            String address,
            List<String> peers,
            Path disks,
            Path logs,
            Map<String, String> settings) {
        settings.forEach((name, value) -> environment.put("OZONE-SITE.XML_" + name, value));
        this.address = address;
        this.peers = peers;
        disk = disks.resolve(address);
        output = logs.resolve(address + ".log");
        process = start(ozone);
    }

    private Process start(List<String> ozone) {
        List<String> command = new ArrayList<>(ozone);
        command.addAll(List.of("node", "--peers", String.join(",", peers), "--data-dir", disk.toString()));
        command.addAll(List.of("--host", address, "--bind-host", address));
        return Spawner.start(command, environment, output);
    }

    void restart(List<String> ozone) {
        requireRunning();
        process.destroy();
        Awaitility.await(address + " stops; see " + output).atMost(LONGEST_WAIT).until(() -> !process.isAlive());
        startAgain(ozone);
    }

    public void startAgain(List<String> ozone) {
        process = start(ozone);
        awaitReady();
    }

    public void awaitReady() {
        Awaitility.await(address + " is ready; see " + output)
                .atMost(LONGEST_WAIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(this::isReady);
    }

    private boolean isReady() throws IOException {
        requireRunning();
        HttpURLConnection connection = open("9854/ready");
        try {
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } finally {
            connection.disconnect();
        }
    }

    /** Waits until the node's SCM knows that many datanodes, and so can lead without a pause of writes. */
    public void awaitDatanodes(int count) {
        Awaitility.await(address + " knows the datanodes; see " + output)
                .atMost(LONGEST_WAIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> scmMetrics().lines().anyMatch(("ozone_scm_datanodes_healthy " + count + ".0")::equals));
    }

    private String scmMetrics() throws IOException {
        HttpURLConnection connection = open("9876/prom");
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HttpURLConnection open(String portAndPath) throws IOException {
        URI page = URI.create("http://" + address + ":" + portAndPath);
        HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(PROBE_MILLIS);
        return connection;
    }

    void requireRunning() {
        if (!process.isAlive()) {
            throw new IllegalStateException(address + " has ended; see " + output);
        }
    }

    /** The node id of its OM and its SCM. */
    public String id() {
        return address.replace('.', '-');
    }

    public URI s3Endpoint() {
        return URI.create("http://" + address + ":9878");
    }

    /** Those with which the node's user administers the cluster. */
    public Settings settings() {
        return Settings.load(disk.resolve("metadata/conf"), Map.of());
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }
}
