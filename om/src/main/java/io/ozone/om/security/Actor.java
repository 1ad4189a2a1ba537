package io.ozone.om.security;

import com.google.common.base.Suppliers;
import io.ozone.access.Principal;
import io.ozone.access.Principal.SignIn;
import io.ozone.access.Rights;
import io.ozone.access.Sender;
import io.ozone.access.Sender.Values;
import io.ozone.common.time.Clock;
import io.ozone.om.state.LookupPending;
import io.ozone.wire.Caller;
import io.ozone.wire.security.IamGrant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The user of a call, or one about whom an administrator asks. Its groups and policies are fetched only when a rule
 * needs them.
 *
 * @param name a user's name, or a role's ARN
 * @param isNative false = it has an access key, at OM or at a gateway. Such a user is no administrator, and gets
 *     nothing by owning a volume, whatever its name is
 * @param session the default instance = none
 * @param systemGroups may throw {@link LookupPending}
 */
@NullMarked
record Actor(
        AccessOptions options,
        String name,
        boolean isNative,
        IamGrant session,
        Supplier<List<String>> systemGroups,
        Supplier<Principal> withPolicies,
        Values context) {
    static Actor of(AccessOptions options, RecentRules recent, Caller caller, Origin origin) {
        String name = caller.getUser();
        IamGrant iam = origin.iam();
        Supplier<CompletableFuture<List<String>>> lookup = Suppliers.memoize(() -> options.groupsOf(name));
        return new Actor(
                options,
                name,
                iam == null && !caller.getGateway(),
                iam == null ? IamGrant.getDefaultInstance() : iam,
                () -> {
                    if (!lookup.get().isDone()) {
                        throw new LookupPending("The groups of the caller are not known yet", lookup.get());
                    }
                    return lookup.get().join();
                },
                () -> iam == null ? new Principal(recent.ofUser(name), null) : recent.signedIn(name, iam),
                origin::values);
    }

    /** Waits for the groups, so it is not for network threads. */
    static Actor imagined(AccessOptions options, String name, boolean isNative, Rights rights, Values context) {
        return new Actor(
                options,
                name,
                isNative,
                IamGrant.getDefaultInstance(),
                Suppliers.memoize(() -> options.groupsOf(name).join()),
                () -> new Principal(rights, null),
                context);
    }

    Actor inGroups(List<String> groups) {
        return new Actor(options, name, isNative, session, () -> groups, withPolicies, context);
    }

    String s3Volume() {
        return session.getVolume().isEmpty() ? options.s3Volume() : session.getVolume();
    }

    /** Whoever manages IAM can choose its groups, so they make nobody an administrator. */
    boolean isAdministrator() {
        return isNative && options.administrators().include(subject(false));
    }

    boolean isReadOnlyAdministrator() {
        return isNative && options.readers().include(subject(false));
    }

    /** For native entries and modes. An access key gets nothing that was meant for the groups of administrators. */
    Subject subject(boolean withIamGroups) {
        List<String> groups = systemGroups.get();
        if (!withIamGroups) {
            return new Subject(name, groups, !isNative);
        }
        Predicate<String> isOrdinary = group ->
                !options.administrators().nameGroup(group) && !options.readers().nameGroup(group);
        Stream<String> ofIam = withPolicies.get().rights().principal().getUser().getGroupsList().stream();
        return new Subject(
                name,
                Stream.concat(
                                groups.stream().filter(group -> isNative || isOrdinary.test(group)),
                                ofIam.filter(isOrdinary))
                        .distinct()
                        .toList(),
                !isNative);
    }

    Principal principal() {
        Principal known = withPolicies.get();
        return isNative
                ? new Principal(known.rights(), null, isAdministrator() ? SignIn.ADMINISTRATOR : SignIn.NATIVE)
                : known;
    }

    Sender sender(Rights rights) {
        boolean anonymous = isNative ? new Subject(name, List.of()).anonymous() : name.isEmpty();
        return new Sender(anonymous ? null : name, rights, session, Clock.SYSTEM.millis(), context);
    }
}
