package io.ozone.cluster;

import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.datanode.DatanodeServer;
import io.ozone.om.OmServer;
import io.ozone.recon.Recon;
import io.ozone.s3.S3Gateway;
import io.ozone.scm.ScmServer;
import io.ozone.server.DurableFiles;
import io.ozone.server.HttpPolicy;
import io.ozone.server.ServerSettings;
import io.ozone.server.VersionFile;
import io.ozone.server.security.JoinSecrets;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.ListPipelinesRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmInfoRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A whole cluster in this process: one OM, one SCM, datanodes, and an S3 gateway. Each is the same daemon as in a
 * process of its own, with its own directory, ports and settings. Daemons can be killed, like {@code kill -9} as far as
 * one process allows, and restarted one by one.
 *
 * <p>A directory that already holds a cluster is reused with its data.
 */
public final class EmbeddedCluster implements AutoCloseable {
    private static final Duration JOINING = Duration.ofHours(1);

    private final Path directory;
    private final ClusterLayout layout;
    private final FileChannel lockFile;
    private final FileLock lock;
    private final boolean withS3;
    private final DatanodeServer[] datanodes;
    private Channels channels;
    private ScmServer scm;
    private OmServer om;
    private S3Gateway s3;
    private Recon recon;

    private EmbeddedCluster(Builder builder) {
        this.directory = builder.directory;
        this.withS3 = builder.withS3;
        this.datanodes = new DatanodeServer[builder.datanodes];
        try {
            Files.createDirectories(directory);
            lockFile = FileChannel.open(
                    directory.resolve(ClusterFiles.LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock = tryLock(lockFile, directory);
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("The directory can't be used: %s", IoReason.of(e));
        }
        try {
            this.layout =
                    new ClusterLayout(directory, builder.host, builder.datanodes, ports(builder), builder.settings);
        } catch (RuntimeException e) {
            release();
            throw e;
        }
    }

    private static Ports ports(Builder builder) {
        boolean secure = Settings.of(builder.settings).get(SecuritySettings.ENABLED);
        Map<String, Integer> wanted = secure ? Ports.secure(builder.datanodes) : Ports.standard(builder.datanodes);
        if (builder.withRecon) {
            wanted.putAll(Ports.RECON);
        }
        if (builder.ephemeral) {
            wanted.replaceAll((name, port) -> 0);
        }
        wanted.putAll(builder.ports);
        if (!builder.withS3) {
            wanted.keySet().removeIf(name -> name.startsWith("s3g."));
        }
        return Ports.load(
                builder.directory.resolve(ClusterFiles.PORTS),
                ServerSettings.bindHost(Settings.of(builder.settings), builder.host),
                wanted,
                name -> ClusterLayout.isReplaced(name, builder.settings));
    }

    /** @param directory for all data of the cluster; created when missing */
    public static Builder at(Path directory) {
        return new Builder(directory);
    }

    /** Configures a cluster. The defaults are three datanodes, an S3 gateway, and the standard ports on 127.0.0.1. */
    public static final class Builder {
        private final Path directory;
        private final Map<String, String> settings = new TreeMap<>();
        private final Map<String, Integer> ports = new TreeMap<>();
        private String host = "127.0.0.1";
        private int datanodes = 3;
        private boolean ephemeral;
        private boolean withS3 = true;
        private boolean withRecon;
        private boolean format;
        private Consumer<ScmServer> afterScm = scm -> {};
        private Consumer<EmbeddedCluster> beforeS3 = cluster -> {};

        private Builder(Path directory) {
            this.directory = directory.toAbsolutePath().normalize();
        }

        public Builder datanodes(int count) {
            datanodes = count;
            return this;
        }

        /** The address at which clients connect. Daemons listen there too, unless {@code ozone.bind.host} is set. */
        public Builder host(String address) {
            host = address;
            return this;
        }

        /** Uses free ports instead of the standard ones, and the same ports at the next start on the directory. */
        public Builder ephemeralPorts() {
            ephemeral = true;
            return this;
        }

        /** @param name such as {@code om.client}, {@code scm.client}, {@code s3g.http}; 0 = any free port */
        public Builder port(String name, int port) {
            ports.put(name, port);
            return this;
        }

        public Builder withRecon() {
            withRecon = true;
            return this;
        }

        public Builder withoutS3() {
            withS3 = false;
            return this;
        }

        /** Deletes the earlier cluster's data, after the lock, the ports and the settings are checked. */
        Builder format() {
            format = true;
            return this;
        }

        /** @param step runs when the other daemons have started, and before the gateway accepts requests */
        Builder beforeS3(Consumer<EmbeddedCluster> step) {
            beforeS3 = step;
            return this;
        }

        /** The step runs while OM and the datanodes start, and before that of {@link #beforeS3}. */
        Builder afterScm(Consumer<ScmServer> step) {
            afterScm = step;
            return this;
        }

        /** A setting for every daemon and client of the cluster. */
        public Builder set(String name, String value) {
            settings.put(name, value);
            return this;
        }

        /** Starts all daemons and waits until each answers. {@link #awaitWritable} waits until writes succeed. */
        public EmbeddedCluster start() {
            EmbeddedCluster cluster = new EmbeddedCluster(this);
            try {
                if (format) {
                    cluster.format();
                }
                cluster.startAll(afterScm, beforeS3);
                if (withRecon) {
                    cluster.startRecon();
                }
                return cluster;
            } catch (RuntimeException e) {
                cluster.close();
                throw e;
            }
        }
    }

    private void format() {
        layout.scm().check(SettingsManual.all());
        try {
            ClusterFiles.deleteData(directory);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "The cluster in %s is not deleted completely (%s); fix that and repeat --format",
                    directory, IoReason.of(e));
        }
    }

    private void startAll(Consumer<ScmServer> afterScm, Consumer<EmbeddedCluster> beforeS3) {
        Settings scmSettings = layout.scm();
        ScmServer.init(scmSettings);
        scm = ScmServer.start(scmSettings);
        writeJoinSecret();
        channels = new Channels(ClientCredentials.ofMember(layout.client()));
        requireOneCluster();
        List<CompletableFuture<Void>> starts = new ArrayList<>();
        starts.add(CompletableFuture.runAsync(() -> afterScm.accept(scm)));
        starts.add(CompletableFuture.runAsync(() -> {
            OmServer.init(layout.om());
            om = OmServer.start(layout.om());
        }));
        for (int i = 0; i < datanodes.length; i++) {
            int index = i;
            starts.add(CompletableFuture.runAsync(() -> startDatanode(index)));
        }
        if (withS3) {
            CompletableFuture<Void> others = CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new));
            starts.add(CompletableFuture.runAsync(() -> s3 = S3Gateway.start(layout.s3Gateway(), () -> {
                others.join();
                beforeS3.accept(this);
            })));
        }
        try {
            CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof OzoneException known) {
                throw known;
            }
            throw e;
        }
    }

    /** So that the other daemons of a secure cluster get their certificates. */
    private void writeJoinSecret() {
        Settings settings = layout.scm();
        if (!settings.get(SecuritySettings.ENABLED)) {
            return;
        }
        try {
            String secret = JoinSecrets.create(
                    settings, ClientCredentials.ofMember(settings), JoinSecrets.lifetime(settings, JOINING), List.of());
            DurableFiles.replaceSecret(layout.joinSecret(), secret.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("The directory can't be used: %s", IoReason.of(e));
        }
    }

    /** Checks that OM and SCM have the same cluster id. An OM of another cluster would find none of its blocks. */
    private void requireOneCluster() {
        Path file = VersionFile.pathIn(directory.resolve("om"), "om");
        VersionFile.find(file, VersionFile.NodeType.OM)
                .map(VersionFile::clusterId)
                .ifPresent(own -> {
                    if (!own.equals(scm.clusterId())) {
                        throw ErrorCode.WRONG_CLUSTER.failure(
                                "%s belongs to cluster %s, but the SCM in the same directory to %s: restore the directories of"
                                        + " one cluster, or choose another data directory",
                                file, own, scm.clusterId());
                    }
                });
    }

    /**
     * Waits until a write with the cluster's default replication finds an open pipeline, and SCM names the current
     * addresses of the datanodes.
     */
    public void awaitWritable(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Optional<String> obstacle = Optional.of("");
        while (System.nanoTime() < deadline) {
            try {
                obstacle = findMovedDatanode().or(this::findMissingPipeline);
            } catch (RuntimeException e) {
                obstacle = Optional.of(String.valueOf(e.getMessage()));
            }
            if (obstacle.isEmpty()) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        throw ErrorCode.TIMEOUT.failure("The cluster did not accept writes within %s: %s", timeout, obstacle.get());
    }

    /** SCM gives clients a datanode's former address for some seconds, until it is sure that no clone runs there. */
    private Optional<String> findMovedDatanode() {
        Map<String, String> current = Arrays.stream(datanodes)
                .filter(Objects::nonNull)
                .map(DatanodeServer::self)
                .collect(Collectors.toMap(Datanode::getUuid, EmbeddedCluster::dataAddress, (one, clone) -> one));
        return scmAdmin().listDatanodes(ListDatanodesRequest.getDefaultInstance()).getDatanodesList().stream()
                .map(DatanodeInfo::getDatanode)
                .filter(known -> current.containsKey(known.getUuid()))
                .filter(known -> !dataAddress(known).equals(current.get(known.getUuid())))
                .findFirst()
                .map(known -> "SCM still has datanode %s at %s".formatted(known.getUuid(), dataAddress(known)));
    }

    private static String dataAddress(Datanode datanode) {
        return Units.format(datanode.getHost(), datanode.getDataPort());
    }

    private Optional<String> findMissingPipeline() {
        int factor = datanodes.length >= 3 ? 3 : 1;
        List<Pipeline> pipelines = pipelines();
        boolean open = pipelines.stream()
                .anyMatch(pipeline -> pipeline.getState() == PipelineState.PIPELINE_OPEN
                        && pipeline.getReplication().getFactor() >= factor);
        // SCM creates pipelines of one datanode on the first request.
        return open || (factor == 1 && scmHasLeftSafeMode())
                ? Optional.empty()
                : Optional.of(pipelines.size() + " pipelines, none open with " + factor + " copies");
    }

    public List<Pipeline> pipelines() {
        return scmAdmin()
                .listPipelines(ListPipelinesRequest.getDefaultInstance())
                .getPipelinesList();
    }

    private boolean scmHasLeftSafeMode() {
        return !scmAdmin().getScmInfo(ScmInfoRequest.getDefaultInstance()).getSafeMode();
    }

    private ScmAdminGrpc.ScmAdminBlockingStub scmAdmin() {
        return ScmAdminGrpc.newBlockingStub(channels.to(layout.address("scm.client")))
                .withDeadlineAfter(5, TimeUnit.SECONDS);
    }

    Settings commandLineSettings() {
        return layout.commandLine();
    }

    /** Settings for clients of this cluster. */
    public Settings clientSettings() {
        return layout.client();
    }

    /** A new client; the caller closes it. */
    public OzoneClient client() {
        return OzoneClient.connect(clientSettings(), ClientCredentials.ofMember(clientSettings()));
    }

    /** host:port of a port by its name, such as {@code om.client}. */
    public String address(String name) {
        return layout.address(name);
    }

    Settings gatewaySettings() {
        return layout.s3Gateway();
    }

    public URI s3Endpoint() {
        boolean secure = layout.s3Gateway().get(ServerSettings.HTTP_POLICY) == HttpPolicy.HTTPS_ONLY;
        return URI.create(secure ? "https://" + s3.address() : "http://" + layout.address("s3g.http"));
    }

    /** The URL of the web console; empty = the cluster runs without it. */
    public Optional<String> consoleUrl() {
        return s3 == null ? Optional.empty() : s3.consoleUrl();
    }

    public Path directory() {
        return directory;
    }

    public OmServer om() {
        return om;
    }

    public ScmServer scm() {
        return scm;
    }

    public DatanodeServer datanode(int index) {
        return datanodes[index];
    }

    public int datanodes() {
        return datanodes.length;
    }

    public void killDatanode(int index) {
        datanodes[index].kill();
        datanodes[index] = null;
    }

    public void startDatanode(int index) {
        datanodes[index] = DatanodeServer.start(layout.datanode(index));
    }

    public void killOm() {
        om.kill();
        om = null;
    }

    public void startOm() {
        om = OmServer.start(layout.om());
    }

    /** Only in a cluster that was built {@link Builder#withRecon with it}. */
    public void startRecon() {
        recon = Recon.start(layout.recon());
    }

    public void stopRecon() {
        if (recon != null) {
            recon.close();
            recon = null;
        }
    }

    public void killScm() {
        scm.kill();
        scm = null;
    }

    public void startScm() {
        scm = ScmServer.start(layout.scm());
    }

    /** Stops every daemon without a shutdown, like a power failure. A new cluster can use the directory. */
    public void kill() {
        stopRecon();
        if (s3 != null) {
            s3.kill();
            s3 = null;
        }
        if (om != null) {
            killOm();
        }
        for (int i = 0; i < datanodes.length; i++) {
            if (datanodes[i] != null) {
                killDatanode(i);
            }
        }
        if (scm != null) {
            killScm();
        }
        release();
    }

    /** Stops all daemons, each before those that it depends on. */
    @Override
    public void close() {
        stopRecon();
        if (s3 != null) {
            s3.close();
            s3 = null;
        }
        if (om != null) {
            om.close();
            om = null;
        }
        Arrays.stream(datanodes).filter(datanode -> datanode != null).toList().parallelStream()
                .forEach(DatanodeServer::close);
        Arrays.fill(datanodes, null);
        if (scm != null) {
            scm.close();
            scm = null;
        }
        release();
    }

    private void release() {
        if (channels != null) {
            channels.close();
        }
        try {
            if (lock.isValid()) {
                lock.release();
            }
            lockFile.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FileLock tryLock(FileChannel file, Path directory) throws IOException {
        FileLock lock;
        try {
            lock = file.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            file.close();
            throw ErrorCode.CONFIGURATION.failure(
                    "Another process runs a cluster on %s; stop it, or give another directory", directory);
        }
        return lock;
    }
}
