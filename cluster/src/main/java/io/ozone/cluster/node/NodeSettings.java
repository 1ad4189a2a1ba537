package io.ozone.cluster.node;

import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.om.OmSettings;
import io.ozone.s3.S3Settings;
import io.ozone.scm.ScmSettings;
import io.ozone.server.ServerSettings;
import io.ozone.server.status.Deployment;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives the settings that all daemons of a node share. Separate daemons can run with the same ones. */
public final class NodeSettings {
    static final Setting<InetSocketAddress> HTTP_ADDRESS = Setting.address(
            "ozone.node.http-address",
            "0.0.0.0",
            9854,
            "'ozone node' serves /health and /ready for all its daemons at this address, always without TLS. New"
                    + " peers ask each other there whether the cluster exists, so all need the same port. With"
                    + " --tls-only, the port serves nothing else.");

    public static final List<Setting<?>> ALL = List.of(HTTP_ADDRESS);

    private static final String SERVICE = Deployment.SERVICE_OF_NODES;

    /** With these, a node could take itself for empty although its daemons have data elsewhere. */
    private static final List<Setting<?>> REFUSED = List.of(
            ScmSettings.DB_DIRS,
            ScmSettings.RATIS_STORAGE_DIR,
            OmSettings.DB_DIRS,
            OmSettings.RATIS_STORAGE_DIR,
            DatanodeSettings.ID_DIR,
            DatanodeSettings.RATIS_DIR);

    private NodeSettings() {}

    static void refuseOwnDirectories(Settings given) {
        if (given.isSet(ScmSettings.PRIMORDIAL_NODE_ID)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "Remove the setting %s: the peers agree on who founds the cluster",
                    ScmSettings.PRIMORDIAL_NODE_ID.name());
        }
        REFUSED.stream().filter(given::isSet).findAny().ifPresent(setting -> {
            throw ErrorCode.CONFIGURATION.failure(
                    "Remove the setting %s: a daemon that founds or joins by itself must find all its metadata in one directory",
                    setting.name());
        });
    }

    /** Adds the defaults that don't depend on the node's name. */
    static Settings withDefaults(Settings given, Peers peers) {
        refuseOwnDirectories(given);
        int count = peers.hosts().size();
        Settings settings = orElse(given, SecuritySettings.ENABLED, true);
        if (settings.get(SecuritySettings.ENABLED)) {
            settings = orElse(settings, ServerSettings.HTTP_POLICY, "HTTP_AND_HTTPS");
        }
        if (!given.isSet(ServerSettings.BIND_HOST)) {
            refuseOwnHosts(given);
        }
        // Many systems resolve their own name to a loopback address.
        settings = orElse(settings, ServerSettings.BIND_HOST, "0.0.0.0");
        settings = orElse(settings, OmSettings.DEFAULT_REPLICATION, count == 1 ? 1 : 3);
        // The peers don't tell the size of the cluster, because any number of other nodes can join.
        settings = orElse(settings, InfrequentAccess.CODE, InfrequentAccess.AUTO);
        // A majority of the nodes must be able to start the cluster.
        return orElse(settings, ScmSettings.SAFE_MODE_DATANODES, count == 1 ? 1 : 2);
    }

    /** An operator who names a host there expects the port to listen nowhere else. */
    private static void refuseOwnHosts(Settings given) {
        for (String name : given.given().keySet()) {
            String address = name.matches("(ozone|hdds)\\..*\\.https?-address")
                    ? given.text(name).orElseThrow()
                    : "";
            if (!address.matches("(|off|0\\.0\\.0\\.0|\\[::])(:\\d+)?")) {
                throw ErrorCode.CONFIGURATION.failure(
                        "%s names a host, but all ports of a node listen at one address. Give only ':PORT' there, or name that address with --bind-host",
                        name);
            }
        }
    }

    /** @param administrator the access key of the first administrator */
    static Settings of(
            Settings given, Peers peers, String host, NodeDirectories directories, Optional<String> administrator) {
        Settings settings = withDerived(given, derive(peers, host, directories));
        // The gateway's certificate and the links to its console name this host.
        for (Setting<InetSocketAddress> address : List.of(S3Settings.HTTP_ADDRESS, S3Settings.ADMIN_ADDRESS)) {
            settings = settings.with(address, Units.format(advertised(settings, address, host)));
        }
        settings = orElse(settings, ReconEndpoint.ADDRESS, bracketed(peers.first()));
        Set<String> administrators = new LinkedHashSet<>(settings.get(SecuritySettings.ADMINISTRATORS));
        administrator.ifPresent(administrators::add);
        return administrators.isEmpty() ? settings : settings.with(SecuritySettings.ADMINISTRATORS, administrators);
    }

    /** Adds values that follow from options. The operator's settings may repeat these values, but not differ. */
    static Settings withDerived(Settings given, Map<String, String> values) {
        Settings settings = given;
        for (Map.Entry<String, String> derived : values.entrySet()) {
            settings.text(derived.getKey())
                    .filter(other -> !other.equals(derived.getValue()))
                    .ifPresent(other -> {
                        throw ErrorCode.CONFIGURATION.failure(
                                "%s is set to '%s', but the options of this node make it '%s'. Remove the setting",
                                derived.getKey(), other, derived.getValue());
                    });
            settings = settings.with(derived.getKey(), derived.getValue());
        }
        return settings;
    }

    /** The setting's address, with this host unless the setting names one that clients can reach. */
    static InetSocketAddress advertised(Settings settings, Setting<InetSocketAddress> setting, String host) {
        InetSocketAddress given = Units.parseAddress(
                settings.text(setting.name()).orElse(""),
                host,
                settings.get(setting).getPort());
        return List.of("0.0.0.0", "::").contains(given.getHostString())
                ? InetSocketAddress.createUnresolved(host, given.getPort())
                : given;
    }

    /** The settings that change with the peers. */
    static Map<String, String> updates(Settings given, Peers current, String host, NodeDirectories directories) {
        Map<String, String> values = derive(current, host, directories);
        if (!given.isSet(ReconEndpoint.ADDRESS)) {
            values.put(ReconEndpoint.ADDRESS.name(), bracketed(current.first()));
        }
        return values;
    }

    private static Map<String, String> derive(Peers peers, String host, NodeDirectories directories) {
        Map<String, String> values = new TreeMap<>();
        values.put(ServerSettings.METADATA_DIRS.name(), directories.metadata().toString());
        values.put(
                DatanodeSettings.DATA_DIRS.name(),
                directories.data().stream().map(Path::toString).collect(Collectors.joining(",")));
        values.put(DatanodeSettings.HOSTNAME.name(), host);
        for (String prefix : List.of("ozone.om.", "ozone.scm.")) {
            values.put(prefix + "service.ids", SERVICE);
            values.put(
                    prefix + "nodes." + SERVICE,
                    peers.hosts().stream().map(Peers::id).collect(Collectors.joining(",")));
            for (String peer : peers.hosts()) {
                values.put(prefix + "address." + SERVICE + "." + Peers.id(peer), bracketed(peer));
            }
            if (peers.has(host)) {
                values.put(prefix + "node.id", Peers.id(host));
            }
        }
        return values;
    }

    private static String bracketed(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    private static Settings orElse(Settings settings, Setting<?> setting, Object value) {
        return settings.isSet(setting) ? settings : settings.with(setting, value);
    }
}
