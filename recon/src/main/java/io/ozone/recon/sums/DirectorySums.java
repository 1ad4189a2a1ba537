package io.ozone.recon.sums;

import io.ozone.kv.Tx;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.recon.DirectoryRow;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Changes to the sums of directories, which are written together. Here the root, volumes, buckets and the prefixes of
 * flat buckets are directories too.
 *
 * <p>Each has the sum of all below it, and a link to the one above. An amount is added along the links as far as they
 * go, and a new link carries the directory's whole sum upwards. So rows may be counted in any order, and a directory is
 * renamed or deleted at the cost of its depth.
 */
final class DirectorySums {
    static final String ROOT = "/";

    /** Deeper prefixes of a flat bucket count for the last of these: a name of 500 slashes would cost 500 rows. */
    static final int PREFIX_LEVELS = 16;

    private static final Amount DIRECTORY =
            Amount.newBuilder().setDirectories(1).build();

    private final Tx tx;
    private final Map<String, Node> nodes = new HashMap<>();

    private static final class Node {
        final DirectoryRow stored;
        final Tally tally;
        String parent;
        String name;

        Node(DirectoryRow stored) {
            this.stored = stored;
            this.tally = new Tally(stored.getAmount());
            this.parent = stored.getParent();
            this.name = stored.getName();
        }

        boolean hasMoved() {
            return !parent.equals(stored.getParent()) || !name.equals(stored.getName());
        }
    }

    DirectorySums(Tx tx) {
        this.tx = tx;
    }

    /** The id of a volume, flat bucket or prefix is its path with a slash; a real directory's has none at the end. */
    static String idInTree(String bucketRow, long directory) {
        return bucketRow + "/" + HexFormat.of().toHexDigits(directory);
    }

    /** The next slash that ends a prefix with a sum; -1 = none. An empty name has no path, so it ends the prefixes. */
    static int prefixEnd(String row, int start, int level) {
        int slash = row.indexOf('/', start);
        return slash > start && level < PREFIX_LEVELS ? slash : -1;
    }

    void add(String directory, Amount amount, int sign) {
        for (String id = directory; !id.isEmpty(); ) {
            Node node = node(id);
            node.tally.add(amount, sign);
            id = node.parent;
        }
    }

    /** @param sign 1 = puts it into the parent, -1 = takes it out */
    void link(String id, String parent, String name, int sign) {
        Node node = node(id);
        node.parent = sign > 0 ? parent : "";
        node.name = sign > 0 ? name : "";
        add(parent, node.tally.amount(), sign);
    }

    boolean isLinked(String id) {
        return !node(id).parent.isEmpty();
    }

    /** As {@link #link}, for one that is neither volume nor bucket. */
    void linkDirectory(String id, String parent, String name, int sign) {
        link(id, parent, name, sign);
        add(parent, DIRECTORY, sign);
    }

    /** For a row of a flat bucket, whose prefixes exist while they have keys. */
    void addByPrefix(String bucketRow, String row, Amount amount, int sign) {
        String id = bucketRow + "/";
        int level = 0;
        for (int slash; (slash = prefixEnd(row, id.length(), level)) >= 0; level++) {
            String below = row.substring(0, slash + 1);
            if (node(below).parent.isEmpty()) {
                linkDirectory(below, id, row.substring(id.length(), slash), 1);
            }
            id = below;
        }
        add(id, amount, sign);
        for (; level > 0 && node(id).tally.count() == 0; level--) {
            String above = node(id).parent;
            linkDirectory(id, above, "", -1);
            id = above;
        }
    }

    void write() {
        // First, since another directory may have taken the name.
        for (Node node : nodes.values()) {
            if (node.hasMoved() && !node.stored.getParent().isEmpty()) {
                tx.delete(SumTables.CHILDREN, SumTables.child(node.stored.getParent(), node.stored.getName()));
            }
        }
        nodes.forEach((id, node) -> {
            Amount amount = node.tally.amount();
            if (node.parent.isEmpty() && amount.equals(Amount.getDefaultInstance())) {
                tx.delete(SumTables.DIRECTORIES, id);
                return;
            }
            tx.put(
                    SumTables.DIRECTORIES,
                    id,
                    DirectoryRow.newBuilder()
                            .setAmount(amount)
                            .setParent(node.parent)
                            .setName(node.name)
                            .build());
            if (node.hasMoved() && !node.parent.isEmpty()) {
                tx.put(SumTables.CHILDREN, SumTables.child(node.parent, node.name), id);
            }
        });
    }

    private Node node(String id) {
        return nodes.computeIfAbsent(
                id, key -> new Node(tx.get(SumTables.DIRECTORIES, key).orElse(DirectoryRow.getDefaultInstance())));
    }
}
