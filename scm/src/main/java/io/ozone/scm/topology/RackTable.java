package io.ozone.scm.topology;

import io.ozone.common.text.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A file with a host name or address and its rack on each line. */
record RackTable(Path file) implements RackSource {
    private static final long MOST_BYTES = 64L << 20;

    @Override
    public Map<String, String> lookUp(Collection<String> hosts) throws IOException {
        if (Files.size(file) > MOST_BYTES) {
            throw new IOException(file + " has more than " + MOST_BYTES + " bytes");
        }
        Map<String, String> table;
        try {
            table = parse(TextFile.read(file).lines().toList());
        } catch (TableException e) {
            throw new IOException(file + ", " + e.getMessage(), e);
        }
        Map<String, String> racks = new HashMap<>();
        for (String host : hosts) {
            String rack = table.get(host.toLowerCase(Locale.ROOT));
            rack = rack == null ? table.get(address(host)) : rack;
            if (rack != null) {
                racks.put(host, rack);
            }
        }
        return racks;
    }

    /**
     * Blank lines and what follows a {@code #} do not count. One bad line makes the whole table unusable: the hosts on
     * it would else move to the default rack, and data with them.
     *
     * @return racks by host in lower case
     */
    static Map<String, String> parse(List<String> lines) throws TableException {
        Map<String, String> racks = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            if (line.isEmpty()) {
                continue;
            }
            String[] words = line.split("\\s+");
            if (words.length != 2) {
                throw new TableException(i + 1, "'" + line + "' is not a host and its rack");
            }
            String rack;
            try {
                rack = RackSource.checked(words[1]);
            } catch (IOException e) {
                throw new TableException(i + 1, e.getMessage());
            }
            String before = racks.put(words[0].toLowerCase(Locale.ROOT), rack);
            if (before != null && !before.equals(rack)) {
                throw new TableException(i + 1, words[0] + " is in " + before + " by an earlier line");
            }
        }
        return racks;
    }

    /** The host's address; the host itself when it does not resolve. */
    static String address(String host) {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException e) {
            return host;
        }
    }

    /** A line that can't be used. */
    static final class TableException extends IOException {
        private static final long serialVersionUID = 1L;

        TableException(int line, String reason) {
            super("line " + line + ": " + reason);
        }
    }
}
