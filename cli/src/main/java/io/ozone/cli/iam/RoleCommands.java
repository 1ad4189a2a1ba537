package io.ozone.cli.iam;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Roles;
import io.ozone.s3.iam.Rows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone iam role}. */
final class RoleCommands {
    private RoleCommands() {}

    static Group group() {
        return new Group("Manage roles. Users and web identities assume a role to get temporary credentials.")
                .add(word("create", "Create a role", Create::new))
                .add(word("update", "Change who may assume a role, and for how long", Update::new))
                .add(word("list ls", "List the roles", ListAll::new))
                .add(word("delete", "Delete a role", Delete::new));
    }

    /** A command that sets the properties of a role. */
    abstract static class Change extends IamAction {
        @Parameters(index = "0", paramLabel = "ROLE", description = "The role's name.")
        String name = "";

        @Option(
                names = "--trust-user",
                paramLabel = "USER",
                description = "Let this user assume the role. Can be repeated.")
        private List<String> users = new ArrayList<>();

        @Option(
                names = "--trust-policy",
                paramLabel = "FILE",
                description = "Or the trust policy in JSON; - reads standard input.")
        private Optional<String> file = Optional.empty();

        @Option(
                names = "--max-session",
                paramLabel = "DURATION",
                description = "The longest session, 1h to 12h. A new role has 1h.")
        Optional<String> longest = Optional.empty();

        /** Empty = no option gives one. */
        final Optional<String> trustPolicy(Iam iam) throws IOException {
            if (users.isEmpty()) {
                return file.isPresent() ? Optional.of(readDocument(file.get())) : Optional.empty();
            }
            if (file.isPresent()) {
                throw ErrorCode.INVALID_ARGUMENT.failure("give only one of --trust-user and --trust-policy");
            }
            iam.change(rows -> users.forEach(user -> rows.get(Kind.USER, user)));
            return Optional.of(trustInUsers());
        }

        final void limitSessions(Rows rows) {
            longest.map(text -> NewKey.duration("--max-session", text).toSeconds())
                    .ifPresent(seconds -> Roles.limitSessions(rows, name, (int) Math.min(Integer.MAX_VALUE, seconds)));
        }

        final void done(Iam iam, String change) {
            String arn = iam.run(rows -> Kind.ROLE.arn(rows.get(Kind.ROLE, name)));
            output().done("Role " + arn + " " + change + ".", Map.of("role", name, "arn", arn));
        }

        private String trustInUsers() {
            return PolicyText.document(
                    List.of("{\"Effect\": \"Allow\", \"Action\": \"sts:AssumeRole\", \"Principal\": {\"AWS\": %s}}"
                            .formatted(PolicyText.array(
                                    users.stream().map(Kind.USER::arn).toList()))));
        }
    }

    @Command(
            description = "Create a role. Its trust policy says who may assume it. 'ozone iam grant' and 'ozone iam"
                    + " policy attach' give it permissions.",
            footerHeading = IamAction.EXAMPLES,
            footer = {
                "  ozone iam role create backup --trust-user alice",
                "  ozone iam role create pipeline --trust-policy trust.json --max-session 4h"
            })
    static final class Create extends Change {
        @Override
        void run(OzoneClient client, Iam iam) throws IOException {
            String trust = trustPolicy(iam)
                    .orElseThrow(
                            () -> ErrorCode.INVALID_ARGUMENT.failure("give either --trust-user or --trust-policy"));
            iam.change(rows -> {
                Roles.create(rows, name, trust);
                limitSessions(rows);
            });
            done(iam, "created");
        }
    }

    @Command(
            description = "Replace the whole trust policy of a role, or set its longest session. Existing sessions"
                    + " continue; only deleting the role ends them.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam role update backup --trust-user alice --trust-user bob")
    static final class Update extends Change {
        @Override
        void run(OzoneClient client, Iam iam) throws IOException {
            Optional<String> trust = trustPolicy(iam);
            if (trust.isEmpty() && longest.isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure("give --trust-user, --trust-policy or --max-session");
            }
            iam.change(rows -> {
                trust.ifPresent(policy -> Roles.trust(rows, name, policy));
                limitSessions(rows);
            });
            done(iam, "updated");
        }
    }

    @Command(
            description = "List the roles with their policies. With --json, the list also has the trust policies.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam role list")
    static final class ListAll extends IamAction {
        @Override
        void run(OzoneClient client, Iam iam) {
            StoredRows roles = new StoredRows(client, Kind.ROLE.row(""));
            String[] columns = {"name", "arn", "maxSessionSeconds", "policies", "trustPolicy"};
            int shown = columns.length - (wantsJson() ? 0 : 1);
            try (Output.Rows table = output().rows(Arrays.copyOf(columns, shown))) {
                roles.forEach(role -> table.add(Arrays.copyOf(
                        new @Nullable Object[] {
                            role.getName(),
                            Kind.ROLE.arn(role),
                            role.getRole().getMaxSessionSeconds(),
                            cell(PolicyNames.all(role)),
                            role.getRole().getTrustPolicy()
                        },
                        shown)));
            }
        }
    }

    @Command(
            description = "Delete a role. Gateways and OM refuse its temporary credentials within seconds.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam role delete backup --force")
    static final class Delete extends IamAction {
        @Parameters(index = "0", paramLabel = "ROLE", description = "The role's name.")
        private String name = "";

        @Option(names = "--force", description = "Also remove its policies.")
        private boolean force;

        @Override
        void run(OzoneClient client, Iam iam) {
            iam.change(rows -> {
                if (force) {
                    PolicyNames.removeAll(rows, Kind.ROLE, name);
                }
                Roles.delete(rows, name);
            });
            output().done("Role " + name + " deleted.", Map.of("role", name));
        }
    }
}
