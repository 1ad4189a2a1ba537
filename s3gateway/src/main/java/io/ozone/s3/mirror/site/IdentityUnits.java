package io.ozone.s3.mirror.site;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.ozone.client.Identities;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.FollowedNames;
import io.ozone.common.identity.IdentityNames;
import io.ozone.wire.om.IdentityList;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.ReadIdentitiesQuery;
import io.ozone.wire.om.SiteState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The identities of one site, by the units of {@link FollowedNames}.
 *
 * @param units the rows of each by their names
 * @param records all other rows, such as the marks
 */
record IdentityUnits(Map<String, Map<String, IdentityRow>> units, Map<String, IdentityRow> records) {
    static IdentityList page(Identities identities, String after) {
        return identities.read(ReadIdentitiesQuery.newBuilder()
                .setPrefix("")
                .setStartAfter(after)
                .build());
    }

    static IdentityUnits read(Function<String, IdentityList> pageAfter) {
        IdentityUnits all = new IdentityUnits(new TreeMap<>(), new TreeMap<>());
        IdentityList page = IdentityList.newBuilder().setTruncated(true).build();
        for (String last = ""; page.getTruncated(); ) {
            page = pageAfter.apply(last);
            if (page.getTruncated() && page.getIdentitiesCount() == 0) {
                throw ErrorCode.IO_ERROR.failure("The listing of identities does not continue");
            }
            for (NamedIdentity named : page.getIdentitiesList()) {
                last = named.getName();
                FollowedNames.unitOf(last)
                        .map(unit -> all.units.computeIfAbsent(unit, any -> new TreeMap<>()))
                        .orElse(all.records)
                        .put(last, withoutUse(named.getRow()));
            }
        }
        return all;
    }

    /** Each site records when its own clients have used a key. */
    private static IdentityRow withoutUse(IdentityRow row) {
        return row.hasKey()
                ? row.toBuilder()
                        .setKey(row.getKey().toBuilder().clearLastUsedMillis())
                        .build()
                : row;
    }

    Map<String, IdentityRow> rowsOf(String unit) {
        return units.getOrDefault(unit, Map.of());
    }

    /** A deleted role leaves a row. */
    boolean lacks(String unit) {
        return rowsOf(unit).keySet().stream().allMatch(row -> row.startsWith(IdentityNames.deletedRole("")));
    }

    /** 0 = there is no such unit. */
    long createdMillisOf(String unit) {
        return rowsOf(unit).getOrDefault(unit, IdentityRow.getDefaultInstance()).getCreatedMillis();
    }

    Optional<IdentityRow> markOf(String unit) {
        return Optional.ofNullable(records.get(FollowedNames.mark(unit)));
    }

    /** Also those that were deleted here after a promotion. */
    List<String> marked() {
        return records.keySet().stream()
                .filter(name -> name.startsWith(FollowedNames.MARKS))
                .map(name -> name.substring(FollowedNames.MARKS.length()))
                .toList();
    }

    /** What a mark says about its source. */
    static String originOf(SiteState source) {
        return source.getClusterId() + " " + Long.toHexString(source.getHistory());
    }

    /** From any history of that cluster. */
    Set<String> markedFrom(String clusterId) {
        return marked().stream()
                .filter(unit -> markOf(unit).orElseThrow().getDescription().startsWith(clusterId + " "))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the unit was created here, and has not travelled. */
    boolean isOwn(String unit) {
        return rowsOf(unit).containsKey(unit) && markOf(unit).isEmpty();
    }

    boolean isFirstAdministrator(String unit) {
        return FollowedNames.firstAdministrator(unit)
                .filter(records::containsKey)
                .isPresent();
    }

    /** The groups and stored policies from which the unit has rights. */
    List<String> referencesOf(String unit) {
        IdentityRow main = rowsOf(unit).getOrDefault(unit, IdentityRow.getDefaultInstance());
        return Stream.concat(
                        main.getUser().getGroupsList().stream().map(IdentityNames::group),
                        main.getAttachedPoliciesList().stream()
                                .filter(arn -> arn.startsWith(IdentityNames.POLICY_ARN))
                                .map(arn -> IdentityNames.policy(arn.substring(IdentityNames.POLICY_ARN.length()))))
                .toList();
    }

    /** Changes with each change of the unit, since a new secret gives its key a new revision. */
    String digestOf(String unit) {
        Hasher hasher = Hashing.sha256().newHasher();
        rowsOf(unit).forEach((name, row) -> hasher.putUnencodedChars(name).putLong(row.getRevision()));
        return hasher.hash().toString();
    }
}
