package io.ozone.cli.iam.foreign;

import io.ozone.access.Rights;
import io.ozone.cli.iam.foreign.Export.Key;
import io.ozone.cli.iam.foreign.Finding.Outcome;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Rows;
import io.ozone.wire.om.IamAccessKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Stores key pairs. It never changes a key that exists. */
final class KeyImport {
    private static final String IMPORTED = "imported";

    private final Iam iam;
    private final BiPredicate<String, String> isSecret;
    private final Report report;
    private final boolean restoresDeleted;
    private final Map<String, IamAccessKey> existing = new HashMap<>();
    private final Set<String> seen = new HashSet<>();

    /** @param isSecret whether the stored key with this id has this secret */
    KeyImport(Iam iam, BiPredicate<String, String> isSecret, Report report, boolean restoresDeleted) {
        this.iam = iam;
        this.isSecret = isSecret;
        this.report = report;
        this.restoresDeleted = restoresDeleted;
        iam.run(AccessKeys::all).forEach(row -> existing.put(row.getName(), row.getKey()));
    }

    /** @param user null = the export lacks the key's user */
    void add(Key key, @Nullable Stored user) {
        String subject = "key " + key.id();
        IamAccessKey stored = existing.get(key.id());
        if (!seen.add(key.id())) {
            report.add(Outcome.SKIPPED, subject, "the export has this id twice; give one application another key");
        } else if (user == null || user.name().isEmpty()) {
            report.add(Outcome.SKIPPED, subject, "its user is not in the export, or is not imported; check the name");
        } else if (stored != null) {
            compare(subject, key, user, stored);
        } else if (key.expiresMillis() != 0 && key.expiresMillis() <= iam.run(Rows::nowMillis)) {
            report.add(
                    Outcome.NOTE,
                    subject,
                    "it expired at " + Instant.ofEpochMilli(key.expiresMillis()) + ", and is left out");
        } else if (!restoresDeleted && iam.run(rows -> rows.hasMark(IdentityNames.importedKey(key.id()), IMPORTED))) {
            // The key may have been revoked after a theft.
            report.add(
                    Outcome.SKIPPED,
                    subject,
                    "it was deleted after an earlier import; --restore-deleted brings it back");
        } else {
            create(subject, key, user);
        }
    }

    private void create(String subject, Key key, Stored user) {
        List<String> blocks = blocks(key, user);
        try {
            iam.change(rows -> {
                AccessKeys.adopt(rows, user.name(), key.expiresMillis(), key.id(), key.secret());
                AccessKeys.setPolicy(rows, user.name(), key.id(), policy(key));
                AccessKeys.update(
                        rows, user.name(), key.id(), row -> row.setInactive(!key.active() || !blocks.isEmpty()));
                rows.mark(IdentityNames.importedKey(key.id()), IMPORTED);
            });
        } catch (S3Exception e) {
            report.add(Outcome.SKIPPED, subject, String.valueOf(e.getMessage()));
            return;
        }
        report.countCreated("keys");
        if (key.limit() != null) {
            report.noteDropped(subject, key.limit());
        }
        if (!blocks.isEmpty()) {
            reportInactive(subject, blocks);
        } else if (!key.active()) {
            report.add(Outcome.NOTE, subject, "it is inactive, as at the source");
        }
    }

    private void compare(String subject, Key key, Stored user, IamAccessKey stored) {
        List<String> blocks = blocks(key, user);
        if (!stored.getUser().equals(user.name())) {
            report.add(
                    Outcome.SKIPPED,
                    subject,
                    "the user " + stored.getUser() + " has a key with this id; give the application another key");
        } else if (key.secret().isEmpty()
                || !isSecret.test(key.id(), key.secret())
                || !stored.getPolicy().equals(policy(key))
                || stored.getExpiresMillis() != key.expiresMillis()
                || (!stored.getInactive() && !key.active())) {
            report.add(
                    Outcome.DIFFERS,
                    subject,
                    "its secret, policy, expiry or status differs from the export, and stays as it is; delete the key,"
                            + " and import with --restore-deleted");
        } else {
            report.countUnchanged();
            if (stored.getInactive() && key.active()) {
                reportInactive(subject, blocks.isEmpty() ? List.of("it was inactive here before") : blocks);
            }
        }
    }

    private void reportInactive(String subject, List<String> blocks) {
        report.add(
                Outcome.INACTIVE, subject, String.join("; ", blocks) + ". Settle that, and run 'ozone iam key enable'");
    }

    private static List<String> blocks(Key key, Stored user) {
        List<String> blocks = new ArrayList<>(user.blocks());
        Translation limit = key.limit();
        if (limit != null && !limit.problem().isEmpty()) {
            blocks.add("its own policy or boundary denies everything until 'ozone iam key policy' replaces it: "
                    + limit.problem());
        }
        if (limit != null && limit.usesUserName() && !user.name().equals(key.user())) {
            blocks.add("its own policy depends on the user's name, which is " + user.name() + " here");
        }
        return blocks.stream().distinct().toList();
    }

    /** A limit that says nothing about S3 allows nothing there. */
    private static String policy(Key key) {
        Translation limit = key.limit();
        return limit == null ? "" : limit.document().isEmpty() ? Rights.DENIES_ALL : limit.document();
    }
}
