package io.ozone.cluster.node;

import io.ozone.common.error.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The hosts that run an OM and an SCM.
 *
 * @param hosts in lower case and sorted, so that all nodes agree on the first
 */
public record Peers(List<String> hosts) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9_]([a-z0-9_.-]{0,251}[a-z0-9_])?");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]+");
    private static final int MOST = 9;

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT unless these are different hosts */
    public static Peers of(Collection<String> given) {
        List<String> hosts = given.stream()
                .filter(text -> !text.isBlank())
                .map(text -> host("--peers", text))
                .sorted()
                .toList();
        if (hosts.stream().map(Peers::id).distinct().count() < hosts.size()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--peers %s has a name twice, or names that differ only in punctuation", String.join(",", hosts));
        }
        if (hosts.isEmpty() || hosts.size() == 2 || hosts.size() > MOST) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--peers names %d hosts. Name one, or three to %d: two peers would both be needed for a majority."
                            + " Any number of other hosts can join without being peers",
                    hosts.size(), MOST);
        }
        return new Peers(hosts);
    }

    /** @param option that has given the text */
    public static String host(String option, String text) {
        String host = text.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*)]$", "$1");
        if (!NAME.matcher(host).matches() && !IPV6.matcher(host).matches()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s: '%s' is not a host name or an IP address. Leave ports out; all nodes use the same ones",
                    option, text);
        }
        return host;
    }

    /** The node id of a peer's OM and SCM. It depends on no other peer, so that the list can grow. */
    static String id(String host) {
        return host.replaceAll("[^a-z0-9]", "-");
    }

    /** The peer that may found the cluster, and runs Recon. */
    String first() {
        return hosts.get(0);
    }

    public boolean has(String host) {
        return hosts.contains(host);
    }

    List<String> without(String host) {
        return hosts.stream().filter(other -> !other.equals(host)).toList();
    }

    @Override
    public String toString() {
        return String.join(",", hosts);
    }
}
