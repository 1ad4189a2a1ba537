package io.ozone.om.security;

import io.ozone.access.BucketRules;
import io.ozone.access.Rights;
import io.ozone.access.Sender.Values;
import io.ozone.access.action.Action;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.NamePattern;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.query.GetPrincipal;
import io.ozone.om.security.ActionCheck.Assumption;
import io.ozone.om.security.RulePlaces.Place;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.AccessChange;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.PrincipalRows;
import io.ozone.wire.om.UnificationPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One page of the answers that differ between a split bucket and the same bucket when it is unified. It decides each
 * action both ways: at each of the {@link RulePlaces}, for each user, role and group that a rule could single out.
 */
@NullMarked
final class UnificationPlanner {
    private static final int MAX_KEYS = 50_000;
    private static final int MAX_DECISIONS = 200_000;
    private static final int MAX_CHANGES = 5_000;
    private static final String OTHERS = "other users";
    /** IAM allows no such name. */
    private static final String UNNAMED = "(any other)";

    private static final String AFTER_PREFIX = "p";
    private static final String AFTER_KEY = "k";
    private static final String AFTER_VERSION = "v";
    private static final List<Assumption> ASSUMPTIONS = List.of(
            new Assumption(true, false),
            new Assumption(false, false),
            new Assumption(true, true),
            new Assumption(false, true));

    private record Party(String who, boolean withKey, Answers split, Answers unified) {}

    private final AccessOptions options;
    private final Reader rows;
    private final Bucket bucket;
    private final BucketFacts split;
    private final BucketFacts unified;
    private final List<Action> actions;
    /** By who they are. These count at every place. */
    private final Map<String, List<Party>> everywhere = new LinkedHashMap<>();

    private final UnificationPlan.Builder plan = UnificationPlan.newBuilder();
    private int decisions;

    UnificationPlanner(AccessOptions options, Reader rows, Bucket bucket) {
        this.options = options;
        this.rows = rows;
        this.bucket = bucket;
        this.split = BucketFacts.of(rows, bucket, options.s3Volume(), false);
        this.unified = BucketFacts.of(rows, bucket, options.s3Volume(), true);
        this.actions = Action.all()
                .filter(this::canChange)
                .sorted(Comparator.comparing(Action::name))
                .toList();
    }

    private boolean canChange(Action action) {
        String name = action.name();
        if (name.contains("Retention") || name.contains("LegalHold")) {
            return bucket.getObjectLock();
        }
        // Without an entry for an action, only the other names of a link or of the trash can change its answer.
        boolean hasOtherNames = action.isOfObjects() || (unified.s3Names().size() > 1 && !action.isOfNoBucket());
        return (action.ofEntry() != null || action.has(Action.Trait.MANAGES) || hasOtherNames)
                && (!isOfVersions(action) || Versions.areIn(bucket));
    }

    private static boolean isOfVersions(Action action) {
        return action.name().contains("Version") && !action.name().contains("Versioning");
    }

    UnificationPlan page(String position) {
        findParties();
        List<NamePattern> patterns = everywhere.values().stream()
                .flatMap(List::stream)
                .flatMap(party -> party.unified.patterns())
                .distinct()
                .toList();
        RulePlaces places = new RulePlaces(rows, bucket, patterns);
        plan.addAllS3Names(unified.s3Names()).setBucketId(bucket.getObjectId()).setUnified(bucket.getUnified());
        if (position.isEmpty() || position.startsWith(AFTER_PREFIX)) {
            for (String prefix : places.prefixes()) {
                if (position.isEmpty() || prefix.compareTo(position.substring(1)) > 0) {
                    places.at(prefix).forEach(place -> compare(place, actions));
                    if (isFull()) {
                        return plan.setNext(AFTER_PREFIX + prefix).build();
                    }
                }
            }
        }
        if (!position.startsWith(AFTER_VERSION)) {
            scan(places, new TreeReader(rows), OmTables.KEYS, AFTER_KEY, position, actions);
        }
        scan(
                places,
                rows,
                OmTables.VERSIONS,
                AFTER_VERSION,
                position,
                actions.stream().filter(UnificationPlanner::isOfVersions).toList());
        return plan.build();
    }

    private void scan(
            RulePlaces places,
            Reader from,
            Table<String, Key> table,
            String mark,
            String position,
            List<Action> asked) {
        String start = Rows.keysOf(bucket.getVolume(), bucket.getName());
        String after = position.startsWith(mark) ? start + position.substring(1) : null;
        try (Cursor<String, Key> keys = from.scan(table, start, after)) {
            while (plan.getNext().isEmpty() && keys.next()) {
                String row = keys.key().substring(start.length());
                // The row of a version has its number behind the name.
                places.at(row.split("\0", 2)[0], keys.value()).forEach(place -> compare(place, asked));
                plan.setKeys(plan.getKeys() + 1).setNext(isFull() ? mark + row : "");
            }
        }
    }

    private boolean isFull() {
        return plan.getKeys() >= MAX_KEYS || decisions >= MAX_DECISIONS || plan.getChangesCount() >= MAX_CHANGES;
    }

    private void findParties() {
        everywhere.put(
                OTHERS, List.of(party(OTHERS, stranger(true, List.of())), party(OTHERS, stranger(false, List.of()))));
        everywhere.put(
                "anonymous",
                Stream.of(true, false)
                        .map(isNative ->
                                party("anonymous", Actor.imagined(options, "", isNative, Rights.NONE, Values.NONE)))
                        .toList());
        BucketRules rules = unified.rules();
        Set<String> users = new TreeSet<>(List.of(rules.owner(), rules.volumeOwner()));
        Stream.ofNullable(rules.policy())
                .flatMap(BucketPolicy::principals)
                .filter(name -> !name.startsWith(Arns.PREFIX))
                .forEach(users::add);
        Stream.ofNullable(rules.acl())
                .flatMap(acl -> acl.grants().stream())
                .forEach(grant -> users.add(grant.grantee().user()));
        users.addAll(identities(IdentityNames.user("")));
        users.remove("");
        users.forEach(user -> everywhere.put("user " + user, partiesOf(user)));
        for (String role : identities(IdentityNames.role(""))) {
            Rights rights = Rights.of(GetPrincipal.of(rows, IdentityNames.role(role)));
            Actor actor = Actor.imagined(options, Arns.role(role), false, rights, Values.NONE)
                    .inGroups(List.of());
            everywhere.put("role " + role, List.of(party("role " + role, actor)));
        }
    }

    private List<String> identities(String prefix) {
        List<String> names = new ArrayList<>();
        try (Cursor<String, IdentityRow> all = rows.scan(OmTables.IDENTITIES, prefix, null)) {
            while (all.next()) {
                names.add(all.value().getName());
            }
        }
        return names;
    }

    private List<Party> partiesOf(String user) {
        PrincipalRows principal = GetPrincipal.of(rows, IdentityNames.user(user));
        return (principal.hasPrincipal() ? Stream.of(true, false) : Stream.of(true))
                .map(isNative -> party(
                        "user " + user, Actor.imagined(options, user, isNative, Rights.of(principal), Values.NONE)))
                .toList();
    }

    private Actor stranger(boolean isNative, List<String> groups) {
        return Actor.imagined(options, UNNAMED, isNative, isNative ? Rights.DEFAULT : Rights.NONE, Values.NONE)
                .inGroups(groups);
    }

    private Party party(String who, Actor actor) {
        return new Party(
                who,
                !actor.isNative(),
                new Answers(actor, rows, bucket, split),
                new Answers(actor, rows, bucket, unified));
    }

    private void compare(Place place, List<Action> asked) {
        List<Party> parties = new ArrayList<>();
        everywhere.values().forEach(parties::addAll);
        place.users().stream()
                .filter(user -> !everywhere.containsKey("user " + user) && !user.startsWith(Arns.PREFIX))
                .forEach(user -> parties.addAll(partiesOf(user)));
        // All users with keys are known, and so are their groups.
        place.groups().forEach(group -> parties.add(party("group " + group, stranger(true, List.of(group)))));
        for (Action action : asked) {
            Need need = needAt(place, action);
            Set<List<Boolean>> ofOthers = new HashSet<>();
            for (Party party : need == null ? List.<Party>of() : parties) {
                for (AccessChange.Builder change : changes(party, Objects.requireNonNull(need))) {
                    // What changes for everybody is said once.
                    List<Boolean> kind = List.of(change.getWithKey(), change.getGain());
                    if (party.who.equals(OTHERS)
                            ? ofOthers.add(kind)
                            : party.who.equals("anonymous") || !ofOthers.contains(kind)) {
                        plan.addChanges(change.setName(action.isOfObjects() || need.lists() ? place.name() : ""));
                    }
                }
            }
        }
    }

    private static @Nullable Need needAt(Place place, Action action) {
        String name = place.name();
        if (action.isOfObjects()) {
            return Need.of(action.name(), name).about(place.key());
        }
        Need need = Need.of(
                action.name(), name.endsWith(RulePlaces.NEW_NAME) ? name.substring(0, name.length() - 1) : name);
        return place.key() == null && (need.lists() || name.equals(RulePlaces.NEW_NAME)) ? need : null;
    }

    /** A gain and a loss at most. Conditions on the request can make both happen. */
    private Collection<AccessChange.Builder> changes(Party party, Need need) {
        Map<Boolean, AccessChange.Builder> changes = new TreeMap<>();
        if (compare(party, need, null, changes)) {
            ASSUMPTIONS.forEach(assumption -> compare(party, need, assumption, changes));
        }
        return changes.values();
    }

    /** Returns whether a condition may have counted. */
    private boolean compare(
            Party party, Need need, @Nullable Assumption assumption, Map<Boolean, AccessChange.Builder> changes) {
        decisions += 2;
        Answers.Answer before = party.split.of(need, party.withKey, assumption);
        Answers.Answer after = party.unified.of(need, party.withKey, assumption);
        if (before.allowed() != after.allowed()) {
            changes.computeIfAbsent(
                    after.allowed(),
                    gain -> AccessChange.newBuilder()
                            .setWho(party.who)
                            .setWithKey(party.withKey)
                            .setGain(gain)
                            .setAction(need.action.name())
                            .setReason(
                                    after.reason().get() + (assumption == null ? "" : ", depending on a condition")));
        }
        return before.hasAsked() || after.hasAsked();
    }
}
