package io.ozone.cluster.node;

import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peers that a node calls. They begin as {@code --peers}, and then follow the members of the Raft groups, so that
 * no node needs a restart when a peer joins or leaves. They decide nothing: only the groups' logs say who votes.
 *
 * <p>A file keeps them for the next start with the same {@code --peers}, whose machines may all be gone by then.
 */
final class CurrentPeers {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentPeers.class);
    private static final int SMALLEST_FULL_GROUP = 3;

    private final Peers given;
    private final Path file;
    private volatile Peers current;

    CurrentPeers(Peers given, Path file) {
        this.given = given;
        this.file = file;
        this.current = given;
    }

    Peers get() {
        return current;
    }

    /** Only for a node that has data. An empty node may be about to found another cluster. */
    void recall(String self) {
        try {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            if (lines.size() == 2 && lines.get(0).equals(given.toString())) {
                current = choose(List.of(lines.get(1).split(",", -1)), self);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} can't be read, so this node begins with the peers {}: {}", file, given, e.toString());
        }
    }

    /** @param members the hosts in the groups; none = not known */
    void learn(Collection<String> members, String self) {
        Peers next = members.isEmpty() ? current : choose(members, self);
        if (next.equals(current)) {
            return;
        }
        LOG.info("The peers are now {}", next);
        current = next;
        try {
            DurableFiles.replace(file, (given + "\n" + next + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("{} can't be written: {}", file, e.toString());
        }
    }

    /** After a founding or a restore, the groups begin with one member, and the other peers are about to join. */
    private Peers choose(Collection<String> members, String self) {
        SortedSet<String> hosts = new TreeSet<>();
        members.forEach(member -> hosts.add(Peers.host("A member", member)));
        if (hosts.size() < SMALLEST_FULL_GROUP) {
            hosts.addAll(current.hosts());
        }
        if (given.has(self)) {
            hosts.add(self);
        }
        return new Peers(List.copyOf(hosts));
    }
}
