package io.ozone.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.BackupSettings;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.node.Addresses;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.cluster.node.Node;
import io.ozone.cluster.node.NodeDirectories;
import io.ozone.cluster.node.Peers;
import io.ozone.cluster.node.Zones;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.text.PrintableText;
import io.ozone.raft.admin.GroupMembers;
import io.ozone.s3.S3Settings;
import io.ozone.s3.SharedNames;
import io.ozone.server.HttpPolicy;
import io.ozone.server.ServerSettings;
import io.ozone.server.security.ClusterSecret;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ozone node}. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Run one machine of a secure cluster in one process. Run the same command on every machine, in any order.",
            "A peer runs an Ozone Manager, a Storage Container Manager, a datanode and an S3 gateway. Any other"
                    + " machine runs a datanode and a gateway.",
            "All machines need the same OZONE_CLUSTER_SECRET. OZONE_S3_ACCESS_KEY and OZONE_S3_SECRET_KEY give the"
                    + " key pair of the first administrator. With _FILE at the end, each variable names a file."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  export OZONE_CLUSTER_SECRET=...      # from 'openssl rand -hex 32'",
            "  export OZONE_S3_ACCESS_KEY=admin OZONE_S3_SECRET_KEY=...",
            "  ozone node --peers host1,host2,host3 --data-dir /disk1/ozone,/disk2/ozone --tls-only"
        })
final class RunNode extends DaemonCommand {
    @Option(
            names = "--peers",
            required = true,
            split = ",",
            paramLabel = "HOST",
            description = "The one, three or more machines that keep the metadata. A peer's name must not change.")
    private List<String> peers = List.of();

    @Option(
            names = "--data-dir",
            required = true,
            split = ",",
            paramLabel = "DIR",
            description = "One directory on each disk.")
    private List<Path> data = List.of();

    @Option(
            names = "--metadata-dir",
            paramLabel = "DIR",
            description = "Directory for metadata and Raft logs, best on a fast disk (default: 'metadata' in the first"
                    + " data directory).")
    private Optional<Path> metadata = Optional.empty();

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "The name by which others reach this machine (default: the peer that has an address of this"
                    + " machine, or else this machine's IP address).")
    private Optional<String> host = Optional.empty();

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "The zone of this machine. Give it on all machines, with the peers in three zones. Each zone"
                    + " then has one replica, and any one zone may fail. See docs/operating/zones.md.")
    private Optional<String> zone = Optional.empty();

    @Option(
            names = "--bind-host",
            paramLabel = "ADDRESS",
            description = "The address at which all ports listen (default: all addresses).")
    private Optional<String> bindHost = Optional.empty();

    @Option(
            names = "--shared-name",
            split = ",",
            paramLabel = "NAME",
            description = "A name or IP address by which clients reach any node, such as s3.example.com. The"
                    + " certificate for S3 and the console is also valid for it. See docs/operating/one-address.md.")
    private List<String> sharedNames = List.of();

    @Option(
            names = "--tls-only",
            description = "Close the plain HTTP ports of S3, the consoles and Recon. Port 9854 stays plain, and serves"
                    + " only health checks and the signed reports with which peers found a cluster.")
    private boolean tlsOnly;

    @Option(
            names = "--recon",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Run Recon on the peer whose name sorts first (default: yes).")
    private boolean recon;

    @Option(
            names = "--backup-to",
            paramLabel = "BACKUP",
            description = "Keep a backup in this directory, or at https://HOST/BUCKET/PREFIX, with the key in"
                    + " OZONE_BACKUP_KEY. Give all peers the same destination: one writes at a time.")
    private Optional<String> backupTo = Optional.empty();

    @Mixin
    private ReplicationOption replication = new ReplicationOption();

    @Mixin
    private ApplyOption apply = new ApplyOption();

    @Mixin
    private NodeRestoreOptions restore = new NodeRestoreOptions();

    @Override
    int run(String name, Settings given) throws Exception {
        if (!restore.isGiven()) {
            return super.run(name, given);
        }
        requireDisks(given);
        Settings settings = withOptions(given);
        restore.run(options(settings), settings, this::say);
        return 0;
    }

    @Override
    boolean printsResult() {
        return restore.isGiven();
    }

    private Node.Options options(Settings settings) {
        settings.check(SettingsManual.all());
        return new Node.Options(
                Peers.of(peers),
                host.map(name -> Peers.host("--host", name)),
                NodeDirectories.of(data, metadata),
                ClusterSecret.require(settings),
                FirstAdministrator.of(Environment.ofProcess()),
                recon);
    }

    @Override
    Running start(Settings given) {
        Settings settings = withOptions(given);
        Node.Options options = options(settings);
        List<String> shared = SharedNames.of(settings);
        // A missing key must not go unnoticed until the backup is needed.
        Optional<String> backup = backupTo.map(any -> {
            try (Archive archive = Archive.open(settings, Environment.ofProcess())) {
                return archive.toString();
            }
        });
        options.directories().warnings().forEach(this::warn);
        DaemonLog.requestsToFile(logDirectory());
        Node node = closeAtExit(
                new Node(options, awaited -> report("node waits for " + PrintableText.of(awaited)), this::fail));
        Addresses addresses = node.start(settings, current -> setUp(current, options));
        node.diskWarnings().forEach(this::warn);
        return new Running(node, addresses.s3().get(0), () -> {
            greet(addresses, shared, options, node.groups());
            ReplicationOption.describe(
                            addresses.settings(),
                            options.peers().hosts().size(),
                            options.peers().has(addresses.host()))
                    .forEach(this::report);
            node.peersWarning().ifPresent(this::warn);
            node.startRecon(addresses);
            backup.ifPresent(name -> node.startBackup(addresses, name, () -> RunBackup.open(settings, false)));
            zone.flatMap(any -> node.zonesWarning(addresses)).ifPresent(this::warn);
        });
    }

    /** A failure must not keep the node from serving its data. The next start tries again. */
    private void setUp(Settings settings, Node.Options options) {
        String owner =
                options.administrator().map(FirstAdministrator::accessKey).orElse("");
        try {
            apply.read().ifPresent(file -> {
                try (OzoneClient client = OzoneClient.connect(settings, ClientCredentials.ofMember(settings))) {
                    file.applyOnce(client, settings, owner);
                }
            });
        } catch (RuntimeException e) {
            warn("The file of --apply was not applied completely: " + PrintableText.of(String.valueOf(e.getMessage())));
        }
    }

    private Settings withOptions(Settings given) {
        Settings settings = bindHost.map(address -> given.with(ServerSettings.BIND_HOST, address))
                .orElse(given);
        if (zone.isPresent()) {
            settings = Zones.enter(settings, zone.get());
        }
        if (!sharedNames.isEmpty()) {
            settings = settings.with(S3Settings.SHARED_NAMES, sharedNames);
        }
        if (backupTo.isPresent()) {
            settings = settings.with(BackupSettings.DESTINATION, backupTo.get());
        }
        settings = replication.addTo(settings);
        return tlsOnly ? settings.with(ServerSettings.HTTP_POLICY, HttpPolicy.HTTPS_ONLY) : settings;
    }

    @Override
    List<Path> directories(Settings settings) {
        return Stream.concat(metadata.stream(), NodeDirectories.inUse(data, metadata).stream())
                .toList();
    }

    /** With its metadata, a node serves from the disks that it has, and reports the others as failed. */
    @Override
    List<Path> requiredDirectories(Settings settings) {
        return NodeDirectories.of(data, metadata).isEmpty() ? directories(settings) : awaitedDirectories(settings);
    }

    /** Metadata below a mount point without its disk may be an old copy. */
    @Override
    List<Path> awaitedDirectories(Settings settings) {
        List<Path> withMetadata = NodeDirectories.withMetadata(data, metadata);
        return withMetadata.isEmpty() ? directories(settings) : withMetadata;
    }

    @Override
    List<String> audited(String name) {
        return List.of("om", "scm", "datanode", "s3g", "recon");
    }

    private void greet(Addresses addresses, List<String> shared, Node.Options options, List<GroupMembers> groups) {
        String ozone = Launcher.find().command();
        report("  Daemons     "
                + (options.peers().has(addresses.host())
                        ? "SCM, OM, datanode, S3 gateway"
                        : "datanode, S3 gateway; " + addresses.host() + " is not in --peers"));
        reportAll("  Zone        ", zone.stream().toList());
        groups.forEach(group -> report("  Members     " + group.summary()));
        reportAll("  S3          ", addresses.s3());
        reportAll("  Console     ", addresses.consoleUrls());
        reportAll("  Recon       ", options.recon() ? addresses.reconUrls() : List.of());
        reportAll("  Shared name ", shared);
        addresses.root().ifPresent(root -> report("  Root CA     " + root));
        report("  Access key  "
                + options.administrator()
                        .map(FirstAdministrator::accessKey)
                        .orElse("none was given; set %s and %s, or run 's3 getsecret --user NAME' on a peer"
                                .formatted(FirstAdministrator.ACCESS_KEY, FirstAdministrator.SECRET_KEY)));
        report("  Commands    " + ozone + " status");
        groups.stream()
                .flatMap(group -> group.warnings().stream())
                .forEach(warning -> warn(warning.replace("'ozone ", "'" + ozone + " ")));
    }

    private void reportAll(String label, List<String> values) {
        if (!values.isEmpty()) {
            report(label + String.join("  ", values));
        }
    }
}
