package io.ozone.cli.iam.foreign;

import io.ozone.access.Rights;
import io.ozone.access.policy.Arns;
import io.ozone.cli.iam.foreign.Export.Holder;
import io.ozone.cli.iam.foreign.Export.Policy;
import io.ozone.cli.iam.foreign.Finding.Outcome;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Groups;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.iam.Tags;
import io.ozone.s3.iam.Users;
import io.ozone.wire.om.IdentityRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Stores policies, groups and users, and finds out whose keys must be inactive. */
final class UserImport {
    /** Without a policy, Ozone lets users manage their own keys, and assume roles that trust them. */
    private static final String SELF_SERVICE = "no-self-service";

    private static final String DENIES_SELF_SERVICE = """
            {"Version": "2012-10-17", "Statement": {"Effect": "Deny", "Resource": "*", "Action": \
            ["iam:CreateAccessKey", "iam:DeleteAccessKey", "iam:UpdateAccessKey", "sts:AssumeRole"]}}""";

    /** The inline policy of a holder that lacks one of its policies or groups, which may have had a Deny. */
    private static final String INCOMPLETE = "incomplete-import";

    /** What a user or group is to have. */
    private record Content(Set<String> arns, Map<String, String> inline, Set<String> groups, Map<String, String> tags) {
        static final Content DENYING = new Content(Set.of(), Map.of(INCOMPLETE, Rights.DENIES_ALL), Set.of(), Map.of());

        boolean isIn(IdentityRow row) {
            return !row.getUser().getDefaultRights()
                    && equals(new Content(
                            Set.copyOf(row.getAttachedPoliciesList()),
                            Tags.map(row.getInlinePoliciesList()),
                            Set.copyOf(row.getUser().getGroupsList()),
                            Tags.map(row.getTagsList())));
        }
    }

    private final Iam iam;
    private final Export export;
    private final LocalNames names;
    private final Report report;
    private final Map<String, Stored> policies = new HashMap<>();
    private final Map<String, Stored> groups = new HashMap<>();

    UserImport(Iam iam, Export export, LocalNames names, Report report) {
        this.iam = iam;
        this.export = export;
        this.names = names;
        this.report = report;
    }

    /** Returns the users by their names at the source. */
    Map<String, Stored> run() {
        export.policies.forEach((reference, policy) -> policies.put(reference, addPolicy(policy)));
        export.groups.forEach(group -> groups.put(group.name(), addHolder(Kind.GROUP, group)));
        Map<String, Stored> users = new HashMap<>();
        export.users.forEach(user -> users.put(user.name(), addHolder(Kind.USER, user)));
        return users;
    }

    private Stored addPolicy(Policy policy) {
        String subject = "policy " + policy.name();
        Translation translation = policy.translation();
        List<String> blocks = examine(subject, translation);
        String document = translation.document();
        if (document.isEmpty()) {
            return new Stored("", List.of(), false);
        }
        Placement place =
                iam.run(rows -> Placement.find(rows, Kind.POLICY, export.store, policy.name(), policy.reserved()));
        try {
            blocks.addAll(store(
                    Kind.POLICY,
                    subject,
                    place,
                    row -> Policies.document(row).equals(document),
                    (rows, name) -> Policies.create(rows, name, document)));
        } catch (S3Exception e) {
            return skipped(subject, e);
        }
        return new Stored(place.name(), blocks, translation.usesUserName());
    }

    /** Reports what the policy loses, and returns why its holders' keys must be inactive. */
    private List<String> examine(String subject, Translation translation) {
        report.noteDropped(subject, translation);
        List<String> blocks = new ArrayList<>();
        if (!translation.problem().isEmpty()) {
            report.add(Outcome.DENYING, subject, translation.problem() + "; it denies everything until you replace it");
            blocks.add(subject + " can't be represented");
        }
        return blocks;
    }

    private Stored addHolder(Kind kind, Holder holder) {
        String subject = kind.noun() + " " + holder.name();
        boolean reserved = kind == Kind.USER && kind.isName(holder.name()) && names.isReserved(holder.name());
        Placement place = iam.run(rows -> Placement.find(rows, kind, export.store, holder.name(), reserved));
        List<Stored> attached = lookUp(policies, "policy", holder.attached());
        List<Stored> memberships = lookUp(groups, "group", holder.groups());
        List<Stored> parts =
                Stream.concat(attached.stream(), memberships.stream()).toList();
        List<String> blocks = new ArrayList<>();
        parts.forEach(part -> blocks.addAll(part.blocks()));
        boolean usesUserName = parts.stream().anyMatch(Stored::usesUserName)
                || holder.inline().values().stream().anyMatch(Translation::usesUserName);

        Map<String, String> inline = inline(kind, subject, holder, blocks);
        if (parts.stream()
                .anyMatch(part -> part.name().isEmpty() && !part.blocks().isEmpty())) {
            inline.put(INCOMPLETE, Rights.DENIES_ALL);
        }
        if (kind == Kind.USER && !place.renamed().isEmpty() && (place.taken() || usesUserName)) {
            blocks.add(subject + " is named " + place.name() + " here"
                    + (usesUserName ? ", and its policies depend on the name" : ", because its name is taken"));
        }
        names.ruleFor(kind, place.name())
                .ifPresent(rule -> blocks.add(rule + " already names the " + kind.noun() + " " + place.name()));
        Set<String> arns = new TreeSet<>();
        namesOf(attached).forEach(name -> arns.add(Arns.policy(name)));
        try {
            blocks.addAll(
                    storeHolder(kind, subject, place, new Content(arns, inline, namesOf(memberships), holder.tags())));
        } catch (S3Exception e) {
            return skipped(subject, e);
        }
        return new Stored(place.name(), blocks, usesUserName);
    }

    private Map<String, String> inline(Kind kind, String subject, Holder holder, List<String> blocks) {
        Map<String, String> inline = new TreeMap<>();
        if (kind == Kind.USER) {
            inline.put(SELF_SERVICE, DENIES_SELF_SERVICE);
        }
        holder.inline().forEach((name, translation) -> {
            blocks.addAll(examine("policy " + name + " of " + subject, translation));
            if (!translation.document().isEmpty()) {
                String free = name;
                while (inline.containsKey(free) || free.equals(INCOMPLETE)) {
                    free += "_";
                }
                inline.put(free, translation.document());
            }
        });
        return inline;
    }

    private static List<Stored> lookUp(Map<String, Stored> known, String noun, List<String> wanted) {
        return wanted.stream()
                .map(name -> known.getOrDefault(name, Stored.missing("the export lacks the " + noun + " " + name)))
                .toList();
    }

    private static Set<String> namesOf(List<Stored> stored) {
        Set<String> all = new TreeSet<>();
        stored.stream().map(Stored::name).filter(name -> !name.isEmpty()).forEach(all::add);
        return all;
    }

    /** A holder that exceeds a limit is stored without permissions, so that its keys can still be kept. */
    private List<String> storeHolder(Kind kind, String subject, Placement place, Content content) {
        try {
            return store(kind, subject, place, content::isIn, (rows, name) -> create(rows, kind, name, content));
        } catch (S3Exception e) {
            if (!e.code().equals("LimitExceeded") && !e.code().equals("ValidationError")) {
                throw e;
            }
            store(
                    kind,
                    subject,
                    place,
                    Content.DENYING::isIn,
                    (rows, name) -> create(rows, kind, name, Content.DENYING));
            report.add(
                    Outcome.DENYING,
                    subject,
                    e.getMessage() + "; give it permissions, and delete its inline policy " + INCOMPLETE);
            return List.of(subject + " exceeds a limit");
        }
    }

    private static void create(Rows rows, Kind kind, String name, Content content) {
        if (kind == Kind.USER) {
            Users.create(rows, name);
        } else {
            Groups.create(rows, name);
        }
        content.arns().forEach(arn -> Grants.attach(rows, kind, name, arn));
        content.inline().forEach((policy, document) -> Grants.putInline(rows, kind, name, policy, document));
        content.groups().forEach(group -> Groups.add(rows, group, name));
        Tags.change(rows, kind, name, content.tags(), List.of());
    }

    /** Creates the row unless an earlier import has. Returns why the keys that it governs must be inactive. */
    private List<String> store(
            Kind kind,
            String subject,
            Placement place,
            Predicate<IdentityRow> isSame,
            BiConsumer<Rows, String> create) {
        if (place.existing().isEmpty()) {
            iam.change(rows -> {
                create.accept(rows, place.name());
                rows.update(kind, place.name(), row -> row.setDescription(place.origin()));
            });
            report.countCreated(kind == Kind.POLICY ? "policies" : kind.noun() + "s");
            if (!place.renamed().isEmpty()) {
                report.add(Outcome.RENAMED, subject, "it is named " + place.name() + ", because " + place.renamed());
            }
        } else if (isSame.test(place.existing().get())) {
            report.countUnchanged();
        } else {
            report.add(
                    Outcome.DIFFERS,
                    subject,
                    place.name()
                            + " differs from the export, and stays as it is; change it, or delete it and import again");
            return List.of(subject + " differs from the export");
        }
        return List.of();
    }

    private Stored skipped(String subject, S3Exception failure) {
        report.add(Outcome.SKIPPED, subject, String.valueOf(failure.getMessage()));
        return Stored.missing(subject + " is not imported");
    }
}
