package io.ozone.cluster;

import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Role;
import io.ozone.server.HttpPolicy;
import io.ozone.server.ServerSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The daemons of a cluster on one machine, with their directories and settings. */
public final class ClusterLayout {
    /** The setting for each port. Names of datanode ports have no number here. */
    private static final Map<String, String> PORT_SETTINGS = Map.ofEntries(
            Map.entry("om.client", "ozone.om.address"),
            Map.entry("om.http", "ozone.om.http-address"),
            Map.entry("om.ratis", "ozone.om.ratis.port"),
            Map.entry("scm.client", "ozone.scm.client.address"),
            Map.entry("scm.datanode", "ozone.scm.datanode.address"),
            Map.entry("scm.block", "ozone.scm.block.client.address"),
            Map.entry(Ports.SECURITY, "ozone.scm.security.service.address"),
            Map.entry("scm.http", "ozone.scm.http-address"),
            Map.entry("scm.ratis", "ozone.scm.ratis.port"),
            Map.entry("s3g.http", "ozone.s3g.http-address"),
            Map.entry("s3g.admin", "ozone.s3g.webadmin.http-address"),
            Map.entry("recon.client", "ozone.recon.address"),
            Map.entry("recon.http", "ozone.recon.http-address"),
            Map.entry("datanode.data", "hdds.container.ipc.port"),
            Map.entry("datanode.ratis", "hdds.container.ratis.ipc.port"),
            Map.entry("datanode.http", "hdds.datanode.http-address"));

    private final Path directory;
    private final String host;
    private final int datanodes;
    private final Ports ports;
    private final Map<String, String> overrides;

    /** @param overrides settings for every daemon; they win over the layout's own */
    public ClusterLayout(Path directory, String host, int datanodes, Ports ports, Map<String, String> overrides) {
        this.directory = directory;
        this.host = host;
        this.datanodes = datanodes;
        this.ports = ports;
        this.overrides = Map.copyOf(overrides);
    }

    /** Whether these settings replace the port, so that no daemon opens it. */
    static boolean isReplaced(String port, Map<String, String> overrides) {
        return overrides.containsKey(PORT_SETTINGS.get(port.replaceFirst("^datanode\\d+", "datanode")));
    }

    int datanodes() {
        return datanodes;
    }

    String address(String port) {
        return host + ":" + ports.of(port);
    }

    /** Settings for clients of the cluster. */
    Settings client() {
        Map<String, String> values = common();
        values.putAll(overrides);
        return Settings.of(values);
    }

    /** Also names the consoles, so that commands don't call those of another cluster at the default ports. */
    Settings commandLine() {
        Map<String, String> values = daemon();
        if (datanodes > 0) {
            values.put("hdds.datanode.http-address", address("datanode0.http"));
        }
        return withSecurePorts(values);
    }

    public Settings scm() {
        Map<String, String> values = daemon();
        values.put("ozone.metadata.dirs", directory.resolve("scm").toString());
        values.put("ozone.scm.ratis.port", Integer.toString(ports.of("scm.ratis")));
        values.put("hdds.scm.safemode.min.datanode", Integer.toString(Math.min(3, datanodes)));
        values.put("ozone.scm.datanode.pipeline.limit", "1");
        values.put("ozone.scm.pipeline.creation.auto.factor.one", "false");
        values.put("hdds.scm.block.deleting.service.interval", "5s");
        return withSecurePorts(values);
    }

    public Settings om() {
        Map<String, String> values = daemon();
        values.put("ozone.metadata.dirs", directory.resolve("om").toString());
        values.put("ozone.om.ratis.port", Integer.toString(ports.of("om.ratis")));
        // The only peer of its group can become leader at once.
        values.put("ozone.om.ratis.minimum.timeout", "300ms");
        values.put("ozone.server.default.replication", datanodes >= 3 ? "3" : "1");
        values.put("ozone.block.deleting.service.interval", "5s");
        return withSecurePorts(values);
    }

    public Settings datanode(int index) {
        Path home = directory.resolve("datanode" + (index + 1));
        String prefix = "datanode" + index + ".";
        Map<String, String> values = daemon();
        values.put("ozone.metadata.dirs", home.resolve("metadata").toString());
        values.put("hdds.datanode.dir", home.resolve("data").toString());
        values.put("ozone.scm.datanode.id.dir", home.resolve("metadata").toString());
        values.put(
                "hdds.container.ratis.datanode.storage.dir",
                home.resolve("ratis").toString());
        values.put("hdds.datanode.hostname", host);
        values.put("hdds.container.ipc.port", Integer.toString(ports.of(prefix + "data")));
        values.put("hdds.container.ratis.ipc.port", Integer.toString(ports.of(prefix + "ratis")));
        values.put("hdds.datanode.replication.port", "0");
        values.put("hdds.datanode.http-address", address(prefix + "http"));
        return withSecurePorts(values);
    }

    public Settings s3Gateway() {
        Map<String, String> values = daemon();
        values.put("ozone.metadata.dirs", directory.resolve("s3g").toString());
        values.put("ozone.s3g.http-address", address("s3g.http"));
        return withSecurePorts(values);
    }

    Settings recon() {
        Map<String, String> values = daemon();
        values.put("ozone.metadata.dirs", directory.resolve("recon").toString());
        values.put("ozone.recon.refresh.interval", "1s");
        return withSecurePorts(values);
    }

    /** HTTPS has the port of HTTP where it replaces it, since the next higher port belongs to another daemon. */
    private Settings withSecurePorts(Map<String, String> values) {
        values.putAll(overrides);
        HttpPolicy policy = Settings.of(overrides).get(ServerSettings.HTTP_POLICY);
        if (policy != HttpPolicy.HTTP_ONLY) {
            Map<String, String> secure = new TreeMap<>();
            values.forEach((name, address) -> {
                if (name.endsWith("http-address")) {
                    secure.put(
                            name.replace("http-", "https-"), policy == HttpPolicy.HTTPS_ONLY ? address : host + ":0");
                }
            });
            secure.forEach(values::putIfAbsent);
        }
        return Settings.of(values);
    }

    /** Includes the addresses of all consoles, since each console links to the others. */
    private Map<String, String> daemon() {
        Map<String, String> values = common();
        values.put("ozone.om.http-address", address("om.http"));
        values.put("ozone.scm.http-address", address("scm.http"));
        if (ports.has("s3g.admin")) {
            values.put("ozone.s3g.webadmin.http-address", address("s3g.admin"));
        }
        return values;
    }

    /** File by which the daemons of a secure cluster get their certificates. */
    Path joinSecret() {
        return directory.resolve("join-secret");
    }

    private Map<String, String> common() {
        Map<String, String> values = new TreeMap<>();
        values.put("ozone.om.address", address("om.client"));
        values.put("ozone.scm.names", host);
        values.put("ozone.scm.client.address", address("scm.client"));
        values.put("ozone.scm.datanode.address", address("scm.datanode"));
        values.put("ozone.scm.block.client.address", address("scm.block"));
        values.put("hdds.heartbeat.interval", "1s");
        if (ports.has("recon.client")) {
            values.put("ozone.recon.address", address("recon.client"));
            values.put("ozone.recon.http-address", address("recon.http"));
        }
        if (ports.has(Ports.SECURITY)) {
            values.put("ozone.scm.security.service.address", address(Ports.SECURITY));
            values.put(SecuritySettings.JOIN_SECRET_FILE.name(), joinSecret().toString());
            values.put(
                    SecuritySettings.CERTIFICATE_FILE.name(),
                    ClientCredentials.file(directory.resolve("scm"), Role.SCM).toString());
        }
        return values;
    }
}
