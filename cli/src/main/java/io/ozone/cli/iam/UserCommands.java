package io.ozone.cli.iam;

import static io.ozone.cli.Word.word;

import com.google.protobuf.ByteString;
import io.ozone.access.BuiltInPolicy;
import io.ozone.access.Rights;
import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.cli.RemainingTokens;
import io.ozone.client.OzoneClient;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Groups;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Users;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IdentityRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone iam user}. */
final class UserCommands {
    private UserCommands() {}

    static Group group() {
        return new Group("Manage the users of the S3 endpoint.")
                .add(word("create", "Create a user, and show its first key", Create::new))
                .add(word("list ls", "List the users with their keys, groups and policies", ListAll::new))
                .add(word("info", "Show a user", Info::new))
                .add(word("update", "Switch a user's default rights on or off", Update::new))
                .add(word("delete", "Delete a user", Delete::new));
    }

    @Command(
            description = {
                "Create a user, and show its first access key. Nothing shows the secret again.",
                "",
                "The user may do only what its policies and groups allow; see 'ozone iam grant'."
            },
            footerHeading = IamAction.EXAMPLES,
            footer = {
                "  ozone iam user create alice --group readers",
                "  eval $(ozone iam user create root --admin --export)"
            })
    static final class Create extends IamAction {
        @Parameters(
                index = "0",
                paramLabel = "USER",
                description = "Up to 64 letters, digits and characters of +=,.@_-")
        private String name = "";

        @Option(names = "--group", paramLabel = "GROUP", description = "Add the user to this group. Can be repeated.")
        private List<String> groups = new ArrayList<>();

        @Option(names = "--admin", description = "Attach the policy AdministratorAccess, which allows everything.")
        private boolean administrator;

        @Mixin
        private NewKey key = new NewKey();

        @Override
        void run(OzoneClient client, Iam iam) {
            AccessKeys.Created created = iam.run(rows -> {
                Users.create(rows, name);
                groups.forEach(group -> Groups.add(rows, group, name));
                if (administrator) {
                    Grants.attach(rows, Kind.USER, name, BuiltInPolicy.ADMINISTRATOR.arn());
                }
                return key.create(rows, name);
            });
            printKey(created, key.exports());
        }
    }

    @Command(
            description = "List the users with the number of their keys, their groups and their own policies. The time"
                    + " of last use is coarse.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam user list")
    static final class ListAll extends IamAction {
        @Override
        void run(OzoneClient client, Iam iam) {
            StoredRows users = new StoredRows(client, Kind.USER.row(""));
            StoredRows allKeys = new StoredRows(client, IdentityNames.KEYS);
            try (Output.Rows table =
                    output().rows("name", "keys", "activeKeys", "lastUsed", "groups", "policies", "defaultRights")) {
                users.forEach(user -> {
                    List<IamAccessKey> keys = takeKeys(allKeys, user);
                    table.add(
                            user.getName(),
                            keys.size(),
                            keys.stream().filter(KeyCommands::isActive).count(),
                            time(keys.stream()
                                    .mapToLong(IamAccessKey::getLastUsedMillis)
                                    .max()
                                    .orElse(0)),
                            cell(user.getUser().getGroupsList()),
                            cell(PolicyNames.all(user)),
                            user.getUser().getDefaultRights());
                });
            }
        }

        /** OM sorts both users and keys by the bytes of the user's name. */
        private static List<IamAccessKey> takeKeys(StoredRows keys, IdentityRow user) {
            List<IamAccessKey> own = new ArrayList<>();
            for (Optional<IdentityRow> next = keys.peek(); next.isPresent(); next = keys.peek()) {
                IamAccessKey key = next.get().getKey();
                int order =
                        ByteString.unsignedLexicographicalComparator().compare(key.getUserBytes(), user.getNameBytes());
                if (order > 0) {
                    break;
                }
                if (order == 0) {
                    own.add(key);
                }
                keys.next();
            }
            return own;
        }
    }

    @Command(
            description = "Show a user with its keys, its groups, and all policies that apply to it.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam user info alice")
    static final class Info extends IamAction {
        @Parameters(index = "0", paramLabel = "USER", description = "The user's name.")
        private String name = "";

        @Override
        void run(OzoneClient client, Iam iam) {
            IdentityRow user = iam.run(rows -> rows.get(Kind.USER, name));
            Rights rights = Rights.of(client.identities().principal(Kind.USER.row(name)));
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("name", name);
            fields.put("arn", Kind.USER.arn(user));
            fields.put("created", time(user.getCreatedMillis()));
            fields.put("administrator", rights.isAdministrator());
            fields.put("defaultRights", rights.hasDefaultRights());
            fields.put("groups", user.getUser().getGroupsList());
            fields.put(
                    "policies",
                    rights.grants().stream().map(Rights.Grant::source).toList());
            fields.put(
                    "keys",
                    iam.run(rows -> AccessKeys.of(rows, name)).stream()
                            .map(KeyCommands::fields)
                            .toList());
            output().record(fields);
        }
    }

    @Command(
            description = {
                "Switch a user's default rights on or off.",
                "",
                "With default rights, a user may create buckets, and may do everything with its own. While"
                        + " ozone.acl.enabled is off, it may also use all other buckets. Users from 'ozone s3 getsecret'"
                        + " begin with default rights."
            },
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam user update alice --default-rights off")
    static final class Update extends IamAction {
        enum Switch {
            ON,
            OFF
        }

        @Parameters(index = "0", paramLabel = "USER", description = "The user's name.")
        private String name = "";

        @Option(names = "--default-rights", required = true, paramLabel = "on|off", description = "The new state.")
        private Switch defaultRights = Switch.OFF;

        @Override
        void run(OzoneClient client, Iam iam) {
            boolean on = defaultRights == Switch.ON;
            iam.change(rows ->
                    rows.update(Kind.USER, name, row -> row.getUserBuilder().setDefaultRights(on)));
            output().done(
                            "User " + name + (on ? " has" : " has no") + " default rights.",
                            Map.of("user", name, "defaultRights", on));
        }
    }

    @Command(
            description = {
                "Delete a user, and cancel its delegation tokens. Its buckets and objects remain.",
                "",
                "Owners, ACLs and bucket policies refer to users by name, so they also apply to a later user"
                        + " of that name."
            },
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam user delete alice --force")
    static final class Delete extends IamAction {
        @Parameters(index = "0", paramLabel = "USER", description = "The user's name.")
        private String name = "";

        @Option(
                names = "--force",
                description = "Also delete its keys and inline policies, and remove it from groups and policies.")
        private boolean force;

        @Override
        void run(OzoneClient client, Iam iam) {
            if (force) {
                // From now on the user can't change its keys, which would make the deletion fail.
                iam.change(rows -> {
                    PolicyNames.removeAll(rows, Kind.USER, name);
                    Grants.putInline(rows, Kind.USER, name, "being-deleted", Rights.DENIES_ALL);
                });
            }
            iam.change(rows -> {
                if (force) {
                    AccessKeys.of(rows, name).forEach(key -> AccessKeys.delete(rows, name, key.getName()));
                    rows.get(Kind.USER, name)
                            .getUser()
                            .getGroupsList()
                            .forEach(group -> Groups.remove(rows, group, name));
                    PolicyNames.removeAll(rows, Kind.USER, name);
                }
                Users.delete(rows, name);
            });
            output().done("User " + name + " deleted.", Map.of("user", name));
            note("In a secure cluster, a Kerberos principal of that name can still sign in, and SCM and datanodes"
                    + " refuse earlier sign-ins only later: docs/reference/iam.md#deleting-a-user");
            // An OM of a release before 0.4 cancels none.
            RemainingTokens.warning(client, name).ifPresent(text -> note("%s", text));
        }
    }
}
