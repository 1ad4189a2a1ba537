package io.ozone.cli.iam;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.time.Clock;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IdentityRow;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone iam key}. */
final class KeyCommands {
    private KeyCommands() {}

    static Group group() {
        return new Group("Manage the access keys with which users sign S3 requests.")
                .add(word("create", "Create another key for a user", Create::new))
                .add(word("list ls", "List the keys of all users, or of one", ListAll::new))
                .add(word("rotate", "Create a new key, and let the old one expire", Rotate::new))
                .add(word("policy", "Show or set the policy that limits one key", KeyPolicy::new))
                .add(word("disable", "Make a key inactive", Disable::new))
                .add(word("enable", "Make a key active again", Enable::new))
                .add(word("delete", "Delete a key", Delete::new))
                .add(word("revoke", "Delete a stolen key, and the keys created with it", Revoke::new));
    }

    static boolean isActive(IamAccessKey key) {
        return status(key).equals("active");
    }

    private static String status(IamAccessKey key) {
        boolean expired = key.getExpiresMillis() != 0 && key.getExpiresMillis() <= Clock.SYSTEM.millis();
        return expired ? "expired" : key.getInactive() ? "inactive" : "active";
    }

    static Map<String, @Nullable Object> fields(IdentityRow row) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("accessId", row.getName());
        fields.put("status", status(row.getKey()));
        fields.put("expires", IamAction.time(row.getKey().getExpiresMillis()));
        fields.put("lastUsed", IamAction.time(row.getKey().getLastUsedMillis()));
        return fields;
    }

    /** Searches all keys. The lookup by access id returns the secret, so a secure OM answers it only for gateways. */
    static String userOf(OzoneClient client, String accessId) {
        StoredRows keys = new StoredRows(client, IdentityNames.KEYS);
        for (Optional<IdentityRow> key = keys.next(); key.isPresent(); key = keys.next()) {
            if (key.get().getName().equals(accessId)) {
                return key.get().getKey().getUser();
            }
        }
        throw ErrorCode.ACCESS_ID_NOT_FOUND.failure(
                "There is no key with the id %s; 'ozone iam key list' shows the ids. A thief can replace a"
                        + " stolen key; 'ozone s3 revokesecret --user USER' deletes all keys that IAM has for a user",
                accessId);
    }

    /** A command on one existing key. */
    abstract static class KeyAction extends IamAction {
        @Parameters(
                index = "0",
                paramLabel = "ACCESS_ID",
                description = "The key's id, as 'ozone iam key list' shows it.")
        String accessId = "";

        abstract void run(Iam iam, String user);

        @Override
        final void run(OzoneClient client, Iam iam) {
            run(iam, userOf(client, accessId));
        }

        final void done(String change, String user) {
            output().done(
                            "Key " + accessId + " of user " + user + " " + change + ".",
                            Map.of("accessId", accessId, "user", user));
        }

        final void warnOfDescendants(Iam iam, String user) {
            List<String> descendants = iam.run(rows -> AccessKeys.descendants(rows, user, accessId));
            if (!descendants.isEmpty()) {
                warn("these keys were created with it, and remain: " + String.join(", ", descendants)
                        + ". After a theft, use 'ozone iam key revoke' on them.");
            }
        }
    }

    @Command(
            description = "Create an access key. Nothing shows the secret again. A user can have 10 keys.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam key create alice --expires 90d")
    static final class Create extends IamAction {
        @Parameters(index = "0", paramLabel = "USER", description = "The user's name.")
        private String name = "";

        @Mixin
        private NewKey key = new NewKey();

        @Override
        void run(OzoneClient client, Iam iam) {
            printKey(iam.run(rows -> key.create(rows, name)), key.exports());
        }
    }

    @Command(
            description = "List access keys, sorted by user. The time of last use is coarse.",
            footerHeading = IamAction.EXAMPLES,
            footer = {"  ozone iam key list", "  ozone iam key list alice"})
    static final class ListAll extends IamAction {
        @Parameters(arity = "0..1", paramLabel = "USER", description = "List only the keys of this user.")
        private Optional<String> user = Optional.empty();

        @Override
        void run(OzoneClient client, Iam iam) {
            user.ifPresent(name -> iam.change(rows -> rows.get(Kind.USER, name)));
            StoredRows keys = new StoredRows(
                    client, user.map(name -> IdentityNames.key(name, "")).orElse(IdentityNames.KEYS));
            try (Output.Rows table =
                    output().rows("user", "accessId", "status", "created", "expires", "lastUsed", "createdWith")) {
                keys.forEach(row -> table.add(
                        row.getKey().getUser(),
                        row.getName(),
                        status(row.getKey()),
                        time(row.getCreatedMillis()),
                        time(row.getKey().getExpiresMillis()),
                        time(row.getKey().getLastUsedMillis()),
                        row.getKey().getAncestorsList().stream().findFirst().orElse(null)));
            }
        }
    }

    @Command(
            description = {
                "Create a new key for the same user, and let the old key expire after a grace time. An"
                        + " earlier expiry of the old key remains. The new key gets the old key's policy.",
                "",
                "An expired key counts towards the user's 10 keys until you delete it."
            },
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam key rotate AKIA2RQ7M4XEXAMPLE55 --grace 1h")
    static final class Rotate extends KeyAction {
        @Option(
                names = "--grace",
                paramLabel = "DURATION",
                description = "How long the old key remains valid (default: ${DEFAULT-VALUE}).")
        private String grace = "1d";

        @Mixin
        private NewKey key = new NewKey();

        private record Rotated(AccessKeys.Created created, long oldExpiresMillis) {}

        @Override
        void run(Iam iam, String user) {
            long graceMillis = NewKey.duration("--grace", grace).toMillis();
            Rotated rotated = iam.run(rows -> {
                IamAccessKey former = AccessKeys.get(rows, user, accessId).getKey();
                long before = former.getExpiresMillis();
                long end = Math.min(before == 0 ? Long.MAX_VALUE : before, rows.nowMillis() + graceMillis);
                AccessKeys.update(rows, user, accessId, old -> old.setExpiresMillis(end));
                AccessKeys.Created created = key.create(rows, user);
                AccessKeys.setPolicy(rows, user, created.key().getName(), former.getPolicy());
                return new Rotated(created, end);
            });
            printKey(rotated.created(), key.exports());
            note("The old key %s expires at %s.", accessId, Instant.ofEpochSecond(rotated.oldExpiresMillis() / 1000));
        }
    }

    @Command(
            description = "Make an access key inactive. Gateways and OM refuse it within seconds.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam key disable AKIA2RQ7M4XEXAMPLE55")
    static final class Disable extends KeyAction {
        @Override
        void run(Iam iam, String user) {
            iam.change(rows -> AccessKeys.update(rows, user, accessId, key -> key.setInactive(true)));
            done("disabled", user);
            warnOfDescendants(iam, user);
        }
    }

    @Command(
            description = "Make an inactive access key active. An expired key stays expired.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam key enable AKIA2RQ7M4XEXAMPLE55")
    static final class Enable extends KeyAction {
        @Override
        void run(Iam iam, String user) {
            iam.change(rows -> AccessKeys.update(rows, user, accessId, key -> key.setInactive(false)));
            done("enabled", user);
        }
    }

    @Command(
            description =
                    "Delete an access key. Gateways and OM refuse it within seconds. The user's other keys remain,"
                            + " so use 'ozone iam key revoke' for a stolen key.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam key delete AKIA2RQ7M4XEXAMPLE55")
    static final class Delete extends KeyAction {
        @Override
        void run(Iam iam, String user) {
            iam.change(rows -> AccessKeys.delete(rows, user, accessId));
            done("deleted", user);
            warnOfDescendants(iam, user);
        }
    }

    @Command(
            description = "Delete a stolen access key, and all keys of its user that were created with it, directly or"
                    + " through further keys. Gateways and OM refuse them within seconds.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam key revoke AKIA2RQ7M4XEXAMPLE55")
    static final class Revoke extends KeyAction {
        @Override
        void run(Iam iam, String user) {
            List<String> descendants = iam.run(rows -> AccessKeys.revoke(rows, user, accessId));
            String others = descendants.isEmpty() ? "" : ", and with it " + String.join(", ", descendants);
            output().done(
                            "Key " + accessId + " of user " + user + " revoked" + others + ".",
                            Map.of("accessId", accessId, "user", user, "descendants", descendants));
        }
    }
}
