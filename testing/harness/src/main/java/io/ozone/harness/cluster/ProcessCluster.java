package io.ozone.harness.cluster;

import io.ozone.client.OzoneClient;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.harness.network.LoopbackNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.JavaCommand;
import io.ozone.server.security.JoinSecrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A cluster whose daemons are processes of their own, each on a host of its own, started as an operator does it: with a
 * site file, {@code --init} or {@code --bootstrap}, and the standard ports.
 */
public final class ProcessCluster implements AutoCloseable {
    /**
     * Tests that keep all processors busy take turns, with this lock or with {@link Network#INTERFACES}. A module then
     * runs at most two of them at once.
     */
    public static final String MACHINE = "the processors of the machine";

    private final Network network;
    private final SiteFiles site;
    private final Map<String, Daemon> daemons = new LinkedHashMap<>();
    /** From which daemons read it; null = the cluster has no security. */
    private final Path joinSecret;

    private ProcessCluster(Builder builder) {
        network = builder.network;
        joinSecret = builder.joinSecret;
        List<Host> hosts = new ArrayList<>();
        try {
            for (Shape.Place place : builder.shape.places()) {
                String address = network.connect(place.name());
                Host host = new Host(place.name(), place.role(), address, builder.directory.resolve(place.name()));
                hosts.add(host);
                Daemon daemon = new Daemon(host, builder.jvm, builder::enter);
                daemon.install(builder.distribution);
                daemons.put(host.name(), daemon);
            }
        } catch (RuntimeException e) {
            network.close();
            throw e;
        }
        if (joinSecret != null) {
            Host scm = all(Role.SCM).get(0).host();
            builder.with(
                    SecuritySettings.CERTIFICATE_FILE.name(),
                    ClientCredentials.file(scm.data().resolve("metadata"), io.ozone.common.tls.Role.SCM)
                            .toString());
        }
        site = new SiteFiles(hosts, builder.overrides, builder.own);
        site.write();
    }

    public static Builder in(Path directory) {
        return new Builder(directory);
    }

    public static final class Builder {
        private final Path directory;
        private final Map<String, String> overrides = new TreeMap<>(SiteFiles.timing());
        private Function<Host, Map<String, String>> own = host -> Map.of();
        private Shape shape = Shape.HIGHLY_AVAILABLE;
        private List<String> jvm = JavaCommand.small();
        private Network network;
        private Path joinSecret;
        private Path distribution;
        private Function<String, List<String>> circumstances = host -> List.of();

        private Builder(Path directory) {
            this.directory = directory.toAbsolutePath();
        }

        public Builder shape(Shape value) {
            shape = value;
            return this;
        }

        /** The cluster closes it. */
        public Builder network(Network value) {
            network = value;
            return this;
        }

        /** Flags of {@link JavaCommand} for all daemons. */
        public Builder jvm(List<String> value) {
            jvm = value;
            return this;
        }

        /** All daemons start from this distribution, and not from this build. */
        public Builder distribution(Path value) {
            distribution = value;
            return this;
        }

        /** @param value what else goes before a command on a host, asked for each: its disk, its clock */
        public Builder circumstances(Function<String, List<String>> value) {
            circumstances = value;
            return this;
        }

        private List<String> enter(String host) {
            return Stream.concat(network.enter(host).stream(), circumstances.apply(host).stream())
                    .toList();
        }

        /** With the intervals and timeouts of production, instead of short ones. */
        public Builder defaultTiming() {
            overrides.entrySet().removeAll(SiteFiles.timing().entrySet());
            return this;
        }

        /** A setting for every daemon and client. */
        public Builder with(String name, String value) {
            overrides.put(name, value);
            return this;
        }

        /** With security, and without Kerberos. Clients act for anybody: they have SCM's certificate. */
        public Builder secure() {
            joinSecret = directory.resolve("join-secret");
            return with(SecuritySettings.ENABLED.name(), "true")
                    .with(SecuritySettings.JOIN_SECRET_FILE.name(), joinSecret.toString());
        }

        /** Settings that each host has for itself. */
        public Builder withOwn(Function<Host, Map<String, String>> value) {
            own = value;
            return this;
        }

        /** Lays the hosts out, initialises them and returns when the cluster takes writes. */
        public ProcessCluster start() {
            if (network == null) {
                network = new LoopbackNetwork();
            }
            ProcessCluster cluster = new ProcessCluster(this);
            try {
                cluster.bringUp();
                return cluster;
            } catch (RuntimeException | Error e) {
                cluster.close();
                throw e;
            }
        }
    }

    /**
     * SCM first: its first node makes the cluster, the others join, and OM asks it for the cluster's id. Datanodes and
     * gateways wait for the others by themselves.
     */
    private void bringUp() {
        List<Daemon> scms = all(Role.SCM);
        scms.get(0).prepare("--init");
        scms.get(0).start();
        if (joinSecret != null) {
            scms.get(0).awaitUp();
            writeJoinSecret();
        }
        all(Role.DATANODE).forEach(Daemon::start);
        scms.get(0).awaitUp();
        for (Daemon scm : scms.subList(1, scms.size())) {
            scm.prepare("--bootstrap");
            scm.start();
        }
        all(Role.OM).parallelStream().forEach(om -> om.prepare("--init"));
        all(Role.OM).forEach(Daemon::start);
        all(Role.GATEWAY).forEach(Daemon::start);
        all(Role.RECON).forEach(Daemon::start);
        daemons.values().forEach(Daemon::awaitUp);
    }

    private void writeJoinSecret() {
        try {
            Files.writeString(joinSecret, JoinSecrets.create(settings(), Duration.ofHours(1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Daemon> all(Role role) {
        return daemons.values().stream()
                .filter(daemon -> daemon.host().role() == role)
                .toList();
    }

    public List<Daemon> all() {
        return List.copyOf(daemons.values());
    }

    public Daemon daemon(String name) {
        return daemons.get(name);
    }

    public Network network() {
        return network;
    }

    /** What clients of the cluster need to find it. */
    public Settings settings() {
        return Settings.of(site.client());
    }

    public OzoneClient client() {
        return OzoneClient.connect(settings());
    }

    /** Its queries are answered by any OM. */
    public OzoneClient clientOfFollowers() {
        Map<String, String> values = new TreeMap<>(site.client());
        values.put("ozone.client.follower.read.enabled", "true");
        return OzoneClient.connect(Settings.of(values));
    }

    /** Writes the {@code ozone-site.xml} of clients into the directory. */
    public void writeClientSite(Path directory) {
        site.writeClient(directory);
    }

    /** Asks {@link Builder#withOwn} again. A daemon reads its file at its next start. */
    public void rewriteSiteFiles() {
        site.write();
    }

    /** The S3 endpoints of all gateways. */
    public List<URI> s3Endpoints() {
        return all(Role.GATEWAY).stream()
                .map(gateway -> URI.create("http://" + gateway.host().address() + ":9878"))
                .toList();
    }

    /** Restarts what does not run, resumes what is paused and heals the network. */
    public void heal() {
        for (Daemon daemon : daemons.values()) {
            network.heal(daemon.host().name());
            daemon.resume();
            if (!daemon.isRunning()) {
                daemon.start();
            }
        }
        daemons.values().forEach(Daemon::awaitUp);
    }

    /** Kills everything that is left and removes the hosts' network. Their directories stay: they are the test's. */
    @Override
    public void close() {
        for (Daemon daemon : daemons.values()) {
            if (daemon.isRunning()) {
                daemon.kill();
            }
        }
        network.close();
    }
}
