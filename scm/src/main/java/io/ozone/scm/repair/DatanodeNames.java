package io.ozone.scm.repair;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.DatanodeInfo;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the datanodes that an administrator names by UUID, host name, address, or either with a port. */
public final class DatanodeNames {
    private static final int MOST_NAMED = 10;

    private final List<DatanodeInfo> all;

    public DatanodeNames(List<DatanodeInfo> all) {
        this.all = all;
    }

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when a name fits none or several */
    public List<DatanodeInfo> find(List<String> names) {
        Set<DatanodeInfo> found = new LinkedHashSet<>();
        names.forEach(name -> found.add(find(name.strip())));
        return List.copyOf(found);
    }

    private DatanodeInfo find(String name) {
        List<DatanodeInfo> fitting = fitting(name);
        if (fitting.isEmpty()) {
            fitting = otherNames(name).stream()
                    .flatMap(other -> fitting(other).stream())
                    .distinct()
                    .toList();
        }
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        throw ErrorCode.INVALID_ARGUMENT.failure(
                fitting.isEmpty() ? "There is no datanode '%s'. Known are %s" : "'%s' fits several datanodes: %s",
                name,
                (fitting.isEmpty() ? all : fitting)
                        .stream()
                                .limit(MOST_NAMED)
                                .map(info -> address(info.getDatanode()))
                                .collect(Collectors.joining(", ")));
    }

    private List<DatanodeInfo> fitting(String name) {
        return all.stream()
                .filter(info -> {
                    Datanode datanode = info.getDatanode();
                    return name.equalsIgnoreCase(datanode.getUuid())
                            || name.equalsIgnoreCase(datanode.getHost())
                            || name.equalsIgnoreCase(address(datanode));
                })
                .toList();
    }

    private static String address(Datanode datanode) {
        return datanode.getHost() + ":" + datanode.getDataPort();
    }

    /** The host's other names, if the resolver knows it: datanodes register with one of them only. */
    private static Set<String> otherNames(String name) {
        int colon = name.indexOf(':');
        boolean hasPort = colon > 0 && colon == name.lastIndexOf(':');
        String host = hasPort ? name.substring(0, colon) : name;
        String port = hasPort ? name.substring(colon) : "";
        try {
            InetAddress address = InetAddress.getByName(host);
            return Set.copyOf(List.of(address.getHostAddress() + port, address.getCanonicalHostName() + port));
        } catch (UnknownHostException e) {
            return Set.of();
        }
    }
}
