package io.ozone.cli.admin;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Formats values of wire messages for output. */
final class Wire {
    private Wire() {}

    /** {@code RATIS/3}. */
    static String replication(Replication replication) {
        return Schemes.name(replication);
    }

    /**
     * Removes the prefix that makes enum names unique in the protocol: {@code PIPELINE_OPEN} is shown as {@code OPEN}.
     */
    static String state(Enum<?> state, String prefix) {
        return state.name().startsWith(prefix) ? state.name().substring(prefix.length()) : state.name();
    }

    /**
     * The value that users name as {@link #state} shows it, in any case.
     *
     * @param what for the message: "a container state"
     * @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT with the known names
     */
    static <E extends Enum<E>> E parse(Class<E> type, String prefix, String what, String text) {
        List<E> known = Arrays.stream(type.getEnumConstants())
                .filter(value ->
                        !value.name().endsWith("_UNSPECIFIED") && !value.name().equals("UNRECOGNIZED"))
                .toList();
        return known.stream()
                .filter(value -> state(value, prefix).equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                        "'%s' is not %s; there are %s",
                        text,
                        what,
                        known.stream().map(value -> state(value, prefix)).collect(Collectors.joining(", "))));
    }

    static String host(Datanode datanode) {
        return Units.format(datanode.getHost(), datanode.getDataPort());
    }

    /** The datanode's rack; the default one when SCM does not know it. */
    static String rack(Datanode datanode) {
        return datanode.getLocation().isEmpty() ? "/default-rack" : datanode.getLocation();
    }

    static List<String> hosts(List<Datanode> datanodes) {
        return datanodes.stream().map(Wire::host).toList();
    }

    /** A replica's checksum in hexadecimal digits; null when it is not known. */
    static String checksum(long checksum) {
        return checksum == 0 ? null : String.format("%016x", checksum);
    }

    /** Null for a time that was never set. */
    static Instant time(long millis) {
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }
}
