package io.ozone.om.security;

import io.ozone.access.Acl;
import io.ozone.access.policy.NamePattern;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.acl.Trash;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.owner.KeyMetadata;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.AclPath;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclType;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.FileAttributes;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Prefix;
import io.ozone.wire.om.Volume;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds one name for each combination of rules in a bucket. Most keys have no rules of their own, so a billion keys
 * come to a few places.
 */
@NullMarked
final class RulePlaces {
    /** At the end of a name: any new name that begins so. */
    static final String NEW_NAME = "*";

    /**
     * @param key null = the place is a new name, and the listing of its prefix
     * @param users and groups are those that the entries, ACLs and modes here mention
     */
    record Place(String name, @Nullable Key key, Set<String> users, Set<String> groups) {}

    private record Mode(String owner, String group, int bits) {}

    /** @param above the modes of all directories on the way */
    private record Directory(List<AclEntry> here, List<AclEntry> inherited, Set<Mode> above, List<Mode> own) {}

    private record Signature(Directory directory, BitSet patterns, String trash, List<Object> own) {}

    private final Reader rows;
    private final Bucket bucket;
    private final Volume volume;
    private final List<NamePattern> patterns;
    private final Set<Signature> seen = new HashSet<>();
    private @Nullable String lastPrefix;
    private @Nullable Directory last;

    RulePlaces(Reader rows, Bucket bucket, List<NamePattern> patterns) {
        this.rows = rows;
        this.bucket = bucket;
        this.volume = Namespace.volume(rows, bucket.getVolume());
        this.patterns = patterns;
    }

    /** The prefixes with rules of their own, whether they have keys or not. The first is that of the whole bucket. */
    List<String> prefixes() {
        Set<String> prefixes = new TreeSet<>(Set.of(""));
        patterns.forEach(pattern -> prefixes.add(pattern.example()));
        String start = Rows.keysOf(bucket.getVolume(), bucket.getName());
        try (Cursor<String, Prefix> stored = rows.scan(OmTables.PREFIXES, start, null)) {
            while (stored.next()) {
                prefixes.add(stored.key().substring(start.length()));
            }
        }
        return List.copyOf(prefixes);
    }

    /** The places at a prefix that are unlike those before. */
    List<Place> at(String prefix) {
        List<Place> places = new ArrayList<>();
        add(places, prefix + NEW_NAME, null);
        if (!prefix.isEmpty() && !prefix.endsWith("/")) {
            add(places, prefix, null);
        }
        return places;
    }

    /** The same for a key, and for the directories above it. */
    List<Place> at(String name, Key key) {
        List<Place> places = new ArrayList<>();
        if (!name.substring(0, name.lastIndexOf('/') + 1).equals(lastPrefix)) {
            for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
                add(places, name.substring(0, slash + 1) + NEW_NAME, null);
            }
        }
        add(places, name, key);
        return places;
    }

    private void add(List<Place> places, String name, @Nullable Key key) {
        Directory directory = directory(name.substring(0, name.lastIndexOf('/', name.length() - 2) + 1));
        List<AclEntry> entries = key == null ? List.of() : key.getAclsList();
        Key inForce = key == null ? Key.getDefaultInstance() : KeyOwners.inForce(bucket, key);
        String acl = KeyMetadata.value(inForce, GatewayMetadata.ACL);
        String writer = inForce.getStoredByOwner() ? inForce.getOwner() : "";
        List<Mode> mode = key == null ? List.of() : modeOf(key);
        List<Object> own = List.of(key == null, name.endsWith("/"), entries, acl, writer, mode);
        String[] parts = name.split("/", 3);
        String trash = parts[0].equals(Directories.TRASH) && parts.length > 1 ? parts[1] : "";
        if (!seen.add(new Signature(directory, matching(name, !trash.isEmpty()), trash, own))) {
            return;
        }
        Place place = new Place(name, key, new TreeSet<>(), new TreeSet<>());
        Stream.of(directory.here, directory.inherited, entries)
                .flatMap(List::stream)
                .forEach(entry ->
                        (entry.getType() == AclType.ACL_GROUP ? place.groups : place.users).add(entry.getName()));
        Stream.concat(directory.above.stream(), mode.stream()).forEach(one -> {
            place.users.add(one.owner);
            place.groups.add(one.group);
        });
        Acl.parse(acl).grants().forEach(grant -> place.users.add(grant.grantee().user()));
        place.users.add(writer);
        place.users.remove("");
        place.groups.remove("");
        places.add(place);
    }

    /** A name in the trash also has each of its ends as a possible original name. */
    private BitSet matching(String name, boolean inTrash) {
        BitSet matching = new BitSet();
        int bit = 0;
        for (int start = 0;
                start >= 0;
                start = inTrash && name.indexOf('/', start) >= 0 ? name.indexOf('/', start) + 1 : -1) {
            for (NamePattern pattern : patterns) {
                String end = name.substring(start);
                matching.set(
                        bit++,
                        inTrash
                                ? Trash.namesBeforeCollision(end).stream().anyMatch(pattern::matches)
                                : pattern.matches(end));
            }
        }
        return matching;
    }

    private Directory directory(String prefix) {
        if (last == null || !prefix.equals(lastPrefix)) {
            AclPath path = new AclPath(rows, volume, bucket).inside(prefix);
            Set<Mode> above = new HashSet<>();
            List<Mode> own = List.of();
            for (int end = 0; end >= 0 && bucket.getAttributes().getEnforced(); end = prefix.indexOf('/', end + 1)) {
                PathEntry found = PathEntry.find(rows, bucket, prefix.substring(0, end));
                own = found == null ? own : modeOf(found.key());
                above.addAll(own);
            }
            last = new Directory(path.here(), path.inherited(), above, own);
            lastPrefix = prefix;
        }
        return last;
    }

    private List<Mode> modeOf(Key key) {
        FileAttributes attributes = key.getAttributes();
        return bucket.getAttributes().getEnforced()
                ? List.of(new Mode(
                        key.getOwner(), attributes.getGroup(), attributes.hasMode() ? attributes.getMode() : -1))
                : List.of();
    }
}
