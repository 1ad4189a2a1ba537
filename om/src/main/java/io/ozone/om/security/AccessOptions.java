package io.ozone.om.security;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What {@link Authorizer} decides by.
 *
 * @param administrators may do everything
 * @param readers administrators that may read everything
 * @param listsAllVolumes whether every user may list all volumes
 * @param hasAcls whether callers need a grant
 * @param s3Volume has the names of buckets in S3
 * @param keepTime how long {@link RecentRules} are cached
 */
public record AccessOptions(
        AccessAuthorizer rights,
        UserGroups groups,
        Administrators administrators,
        Administrators readers,
        boolean listsAllVolumes,
        boolean hasAcls,
        String s3Volume,
        Duration keepTime) {
    private static final String USUAL_S3_VOLUME = "s3v";

    /** With ACLs, and without a cache. */
    public AccessOptions(
            AccessAuthorizer rights,
            UserGroups groups,
            Administrators administrators,
            Administrators readers,
            boolean listsAllVolumes) {
        this(rights, groups, administrators, readers, listsAllVolumes, true, USUAL_S3_VOLUME, Duration.ZERO);
    }

    /** Looks up no groups. A star names no administrator, because a link of an administrator outlasts the settings. */
    public static AccessOptions withoutAcls(List<String> administrators) {
        Administrators named = new Administrators(
                administrators.stream().filter(name -> !name.equals("*")).toList(), List.of());
        Administrators none = new Administrators(List.of(), List.of());
        return new AccessOptions(
                new NativeAuthorizer(), null, named, none, true, false, USUAL_S3_VOLUME, Duration.ZERO);
    }

    public AccessOptions with(String volume, Duration cacheTime) {
        return new AccessOptions(rights, groups, administrators, readers, listsAllVolumes, hasAcls, volume, cacheTime);
    }

    /** Those of the operating system. Complete already unless they have to be looked up. */
    CompletableFuture<List<String>> groupsOf(String user) {
        return !hasAcls || new Subject(user, List.of()).anonymous()
                ? CompletableFuture.completedFuture(List.of())
                : groups.of(user);
    }
}
