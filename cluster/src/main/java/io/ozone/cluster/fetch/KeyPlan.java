package io.ozone.cluster.fetch;

import com.google.common.hash.HashCode;
import io.ozone.client.VersionName;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.Versioning;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a fetch writes to one key. The plan depends only on the two lists of versions, so a repeated fetch continues
 * where the last one stopped.
 *
 * <p>A write always becomes the newest version. So only those versions can return that are newer than the newest one
 * that the live key still has. A live delete marker is not data: the backup's value is written above it.
 *
 * @param writes versions of the backup, the oldest first
 * @param replacesNewer whether the writes would destroy or hide a value that the operator may want to keep
 * @param condition holds for the first write unless another client changes the key
 * @param leftOut number of the backup's values that the live key lacks even after the writes
 */
record KeyPlan(List<Version> writes, boolean replacesNewer, Condition condition, long leftOut) {
    static final Condition ABSENT = Condition.newBuilder().setAbsent(true).build();

    /** Where the newest live version comes from. */
    private enum Origin {
        /** It is the very version that the backup has. */
        ORIGINAL,
        /** It is what a fetch would have written at this place. */
        FETCHED,
        OTHER
    }

    /** @param next index of the backup's oldest version that follows all those that the live key has */
    private record Match(int next, Origin newest) {}

    /** Both lists have the oldest version first. */
    static KeyPlan of(List<Version> backup, List<Version> live, Versioning versioning) {
        Version wanted = newest(backup);
        boolean exists = !live.isEmpty() && !newest(live).isMarker();
        boolean isCurrent = exists && newest(live).isIdenticalTo(wanted);
        List<Version> onlyWanted = isCurrent || wanted.isMarker() ? List.of() : List.of(wanted);
        if (versioning != Versioning.ENABLED) {
            // With suspended versioning, a write destroys the null version even if that is not the current one.
            boolean hasNull = live.stream().anyMatch(one -> !one.isMarker() && VersionName.NULL_ID.equals(one.id()));
            return of(backup, live, onlyWanted, exists || hasNull);
        }
        Match match = match(backup, live);
        List<Version> rest = backup.subList(match.next, backup.size());
        // If the backup ends with a delete marker and the original is current, a client has undeleted the key.
        boolean isNewer =
                exists && (match.newest == Origin.OTHER || (match.newest == Origin.ORIGINAL && wanted.isMarker()));
        boolean needsNoHistory =
                rest.isEmpty() || (isNewer && (isCurrent || rest.stream().allMatch(Version::isMarker)));
        return of(backup, live, needsNoHistory ? onlyWanted : rest, isNewer);
    }

    private static KeyPlan of(List<Version> backup, List<Version> live, List<Version> writes, boolean isNewer) {
        Set<HashCode> present = Stream.concat(live.stream(), writes.stream())
                .map(Version::content)
                .collect(Collectors.toSet());
        long leftOut = backup.stream()
                .filter(one -> !one.isMarker() && !present.contains(one.content()))
                .count();
        Condition condition = live.isEmpty() || newest(live).isMarker()
                ? ABSENT
                : atGeneration(newest(live).generation());
        return new KeyPlan(writes, isNewer && !writes.isEmpty(), condition, leftOut);
    }

    /** Whether the live key is a copy of the backup's current version, and not that version itself. */
    static boolean endsWithCopy(List<Version> backup, List<Version> live) {
        Version wanted = newest(backup);
        return !live.isEmpty()
                && !wanted.isMarker()
                && wanted.isIdenticalTo(newest(live))
                && !wanted.isSameVersion(newest(live));
    }

    private static Version newest(List<Version> versions) {
        return versions.get(versions.size() - 1);
    }

    static Condition atGeneration(long generation) {
        return Condition.newBuilder().setUpdateId(generation).build();
    }

    /** Originals are recognized anywhere. A fetch writes without gaps, so its copies must follow each other. */
    private static Match match(List<Version> backup, List<Version> live) {
        Map<String, Integer> indexOfId = new HashMap<>();
        for (int i = 0; i < backup.size(); i++) {
            indexOfId.put(backup.get(i).id(), i);
        }
        int next = 0;
        Origin origin = Origin.OTHER;
        for (Version version : live) {
            int original = indexOfId.getOrDefault(version.id(), -1);
            if (original >= 0 && backup.get(original).isSameVersion(version)) {
                next = original + 1;
                origin = backup.get(original).isIdenticalTo(version) ? Origin.ORIGINAL : Origin.OTHER;
            } else if (next < backup.size() && backup.get(next).content().equals(version.content())) {
                origin = backup.get(next).isIdenticalTo(version) ? Origin.FETCHED : Origin.OTHER;
                next++;
            } else {
                origin = Origin.OTHER;
            }
        }
        return new Match(next, origin);
    }
}
