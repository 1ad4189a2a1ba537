package io.ozone.cluster;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.text.TextFile;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The ports of a cluster on one machine. Raft groups store their members' addresses, so the ports are stored beside the
 * data and reused after a restart.
 */
public final class Ports {
    /** Opened in a secure cluster only. */
    public static final String SECURITY = "scm.security";

    static final Map<String, Integer> RECON = Map.of("recon.client", 9891, "recon.http", 9888);

    private static final int SECURITY_PORT = 9961;

    private static final Map<String, String> DAEMONS =
            Map.of("om", "OM", "scm", "SCM", "s3g", "the S3 gateway", "recon", "Recon");
    private static final Map<String, String> PURPOSES = Map.of(
            "client", "clients",
            "data", "clients",
            "s3", "S3",
            "datanode", "datanodes",
            "block", "OM",
            "ratis", "Raft",
            "security", "certificates",
            "http", "its console",
            "admin", "its console");

    private final Map<String, Integer> byName;

    private Ports(Map<String, Integer> byName) {
        this.byName = byName;
    }

    /** {@link #standard(int)} of a secure cluster. */
    static Map<String, Integer> secure(int datanodes) {
        Map<String, Integer> ports = standard(datanodes);
        ports.put(SECURITY, SECURITY_PORT);
        return ports;
    }

    /** The standard ports. Further datanodes have ports that are 100, 200, … higher. */
    public static Map<String, Integer> standard(int datanodes) {
        Map<String, Integer> ports = new TreeMap<>(Map.of(
                "om.client", 9862,
                "om.http", 9874,
                "om.ratis", 9872,
                "scm.client", 9860,
                "scm.datanode", 9861,
                "scm.block", 9863,
                "scm.http", 9876,
                "scm.ratis", 9894,
                "s3g.http", 9878,
                "s3g.admin", 19878));
        for (int i = 0; i < datanodes; i++) {
            ports.put("datanode" + i + ".data", 9859 + 100 * i);
            ports.put("datanode" + i + ".ratis", 9858 + 100 * i);
            ports.put("datanode" + i + ".http", 9882 + 100 * i);
        }
        return ports;
    }

    /**
     * Chooses the ports. A wanted port of 0 means the port stored in {@code file}, or a free one when that is taken or
     * missing. Stores all ports when all are free.
     *
     * @param elsewhere accepts the names of ports that are not opened, since a setting replaces them
     * @throws io.ozone.common.error.OzoneException CONFIGURATION, with the port that is taken and the daemon that needs
     *     it
     */
    public static Ports load(Path file, String host, Map<String, Integer> wanted, Predicate<String> elsewhere) {
        try {
            Properties noted = new Properties();
            if (Files.exists(file)) {
                noted.load(new StringReader(TextFile.read(file)));
            }
            wanted.forEach((name, port) ->
                    FreePort.keep(port != 0 ? port : noted(noted, name).orElse(0)));
            Map<String, Integer> ports = new TreeMap<>();
            wanted.forEach((name, port) -> ports.put(
                    name,
                    port != 0
                            ? port
                            : noted(noted, name)
                                    .filter(known -> isFree(host, known))
                                    .orElseGet(() -> FreePort.on(host))));
            requireFree(host, ports, elsewhere);
            ports.forEach((name, port) -> noted.setProperty(name, Integer.toString(port)));
            StringWriter text = new StringWriter();
            noted.store(text, "Ports of this cluster");
            DurableFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
            return new Ports(ports);
        } catch (IOException | IllegalArgumentException e) {
            throw ErrorCode.CONFIGURATION.failure("The file of ports %s can't be used: %s", file, e.getMessage());
        }
    }

    private static Optional<Integer> noted(Properties noted, String name) {
        return Optional.ofNullable(noted.getProperty(name)).map(Integer::valueOf);
    }

    /** Checks the ports before any daemon starts, because some daemons open theirs after they have written files. */
    private static void requireFree(String host, Map<String, Integer> ports, Predicate<String> elsewhere) {
        Map<Integer, String> users = new TreeMap<>();
        List<String> taken = new ArrayList<>();
        ports.forEach((name, port) -> {
            if (elsewhere.test(name)) {
                return;
            }
            String other = users.put(port, name);
            if (other != null) {
                throw ErrorCode.CONFIGURATION.failure(
                        "Port %d is the one that %s and that %s; choose another for one of them",
                        port, need(other), need(name));
            }
            refusal(host, port)
                    .ifPresent(reason -> taken.add(
                            "Port %d, which %s, can't be opened at %s (%s)".formatted(port, need(name), host, reason)));
        });
        if (taken.isEmpty()) {
            return;
        }
        refusal(host, 0).ifPresent(reason -> {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s can't be listened on (%s); give an address of this machine", host, reason);
        });
        throw ErrorCode.CONFIGURATION.failure(
                "%s%s; 'ozone local --ephemeral' takes free ports",
                taken.get(0),
                taken.size() == 1
                        ? ""
                        : ", nor can %d others: perhaps another cluster runs here".formatted(taken.size() - 1));
    }

    private static boolean isFree(String host, int port) {
        return refusal(host, port).isEmpty();
    }

    /** The reason why a port can't be opened; empty = it can. */
    private static Optional<String> refusal(String host, int port) {
        try {
            FreePort.probe(host, port);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Such as "datanode 1 needs for Raft". */
    private static String need(String name) {
        int dot = name.indexOf('.');
        String user = name.substring(0, dot);
        String daemon = DAEMONS.get(user);
        if (daemon == null) {
            daemon = "datanode " + (Integer.parseInt(user.substring("datanode".length())) + 1);
        }
        return daemon + " needs for " + PURPOSES.get(name.equals("s3g.http") ? "s3" : name.substring(dot + 1));
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    int of(String name) {
        return byName.get(name);
    }
}
