package io.ozone.cli.iam;

import static io.ozone.cli.Word.word;

import io.ozone.access.BuiltInPolicy;
import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Policies;
import io.ozone.wire.om.IamPolicy;
import io.ozone.wire.om.IamPolicyVersion;
import io.ozone.wire.om.IdentityRow;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone iam policy}. */
final class PolicyCommands {
    private PolicyCommands() {}

    static Group group() {
        return new Group("Manage policies in AWS' JSON format. For access to one bucket, 'ozone iam grant' is simpler.")
                .add(word("create", "Create a policy from a file", Create::new))
                .add(word("update", "Replace a policy's document", Update::new))
                .add(word("put", "Create or replace an inline policy of a user, group or role", Put::new))
                .add(word("list ls", "List the built-in and the stored policies", ListAll::new))
                .add(word("show", "Print a policy's document", Show::new))
                .add(word("attach", "Attach a policy to a user, group or role", Attach::new))
                .add(word("detach", "Detach a policy from a user, group or role", Detach::new))
                .add(word("delete", "Delete a policy", Delete::new));
    }

    /** The versions that are not in force, oldest first. */
    private static List<Integer> otherVersions(IamPolicy policy) {
        return policy.getVersionsList().stream()
                .map(IamPolicyVersion::getNumber)
                .filter(number -> number != policy.getDefaultVersion())
                .toList();
    }

    /** A command on a policy, and on a user, group or role. */
    abstract static class OnHolder extends IamAction {
        @Parameters(index = "0", paramLabel = "POLICY", description = "The policy's name or ARN.")
        String name = "";

        @Mixin
        Holder holder = new Holder();
    }

    @Command(
            description = "Create a policy of up to 20 KB. It applies to nobody until it is attached.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam policy create auditors auditors.json")
    static final class Create extends IamAction {
        @Parameters(index = "0", paramLabel = "POLICY", description = "The policy's name.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "FILE", description = "The policy in JSON; - reads standard input.")
        private String file = "";

        @Override
        void run(OzoneClient client, Iam iam) throws IOException {
            if (BuiltInPolicy.named(name).isPresent()) {
                throw ErrorCode.IDENTITY_ALREADY_EXISTS.failure("The policy %s is built in; choose another name", name);
            }
            String document = readDocument(file);
            iam.change(rows -> Policies.create(rows, name, document));
            output().done("Policy " + name + " created.", Map.of("policy", Kind.POLICY.arn(name)));
        }
    }

    @Command(
            description = "Store a new version of a policy, and put it in force. A policy keeps five versions, so this"
                    + " can delete the oldest.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam policy update auditors auditors.json")
    static final class Update extends IamAction {
        @Parameters(index = "0", paramLabel = "POLICY", description = "The policy's name or ARN.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "FILE", description = "The policy in JSON; - reads standard input.")
        private String file = "";

        @Override
        void run(OzoneClient client, Iam iam) throws IOException {
            String document = readDocument(file);
            IdentityRow policy = iam.run(rows -> {
                String arn = PolicyNames.arn(rows, name);
                IamPolicy before = Policies.get(rows, arn).getPolicy();
                if (before.getVersionsCount() >= Policies.MAX_VERSIONS) {
                    Policies.deleteVersion(rows, arn, otherVersions(before).get(0));
                }
                return Policies.addVersion(rows, arn, document, true);
            });
            int version = policy.getPolicy().getDefaultVersion();
            output().done(
                            "Policy " + name + " updated to version " + version + ".",
                            Map.of("policy", Kind.POLICY.arn(policy), "version", version));
        }
    }

    @Command(
            description = "Create or replace an inline policy, which belongs to one user, group or role.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam policy put office-only office.json --group readers")
    static final class Put extends OnHolder {
        @Parameters(index = "1", paramLabel = "FILE", description = "The policy in JSON; - reads standard input.")
        private String file = "";

        @Override
        void run(OzoneClient client, Iam iam) throws IOException {
            Kind kind = holder.kind();
            String document = readDocument(file);
            iam.change(rows -> Grants.putInline(rows, kind, holder.name(), name, document));
            output().done(
                            "Policy " + name + " of " + holder.text() + " stored.",
                            Map.of("policy", name, kind.noun(), holder.name()));
        }
    }

    @Command(
            description = "List the built-in policies, and then the stored ones.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam policy list")
    static final class ListAll extends IamAction {
        @Override
        void run(OzoneClient client, Iam iam) {
            StoredRows stored = new StoredRows(client, Kind.POLICY.row(""));
            try (Output.Rows table = output().rows("name", "builtIn", "updated", "description")) {
                Stream.of(BuiltInPolicy.values())
                        .map(BuiltInPolicy::row)
                        .forEach(policy -> table.add(policy.getName(), true, null, policy.getDescription()));
                stored.forEach(policy -> table.add(
                        policy.getName(), false, time(policy.getPolicy().getUpdatedMillis()), policy.getDescription()));
            }
        }
    }

    @Command(
            description = "Print the document of a policy. With --user, --group or --role, print an inline policy of"
                    + " that holder.",
            footerHeading = IamAction.EXAMPLES,
            footer = {"  ozone iam policy show S3ReadWriteAccess", "  ozone iam policy show read@photos --group readers"
            })
    static final class Show extends OnHolder {
        @Override
        void run(OzoneClient client, Iam iam) {
            String document = iam.run(rows -> holder.isGiven()
                    ? Grants.inline(rows, holder.kind(), holder.name(), name)
                    : Policies.document(Policies.get(rows, PolicyNames.arn(rows, name))));
            // The terminal would escape tabs, and the output would be no JSON.
            output().lines(document.strip().replace("\t", "  "), Map.of("policy", name, "document", document));
        }
    }

    @Command(
            description = "Attach a policy to a user, group or role. Each can have 10 attached policies.",
            footerHeading = IamAction.EXAMPLES,
            footer = {
                "  ozone iam policy attach AdministratorAccess --user alice",
                "  ozone iam policy attach AmazonS3ReadOnlyAccess --group auditors"
            })
    static final class Attach extends OnHolder {
        @Override
        void run(OzoneClient client, Iam iam) {
            String arn = iam.run(rows -> {
                String found = PolicyNames.arn(rows, name);
                Grants.attach(rows, holder.kind(), holder.name(), found);
                return Kind.POLICY.arn(Policies.get(rows, found));
            });
            output().done(
                            "Policy " + name + " attached to " + holder.text() + ".",
                            Map.of("policy", arn, holder.kind().noun(), holder.name()));
        }
    }

    @Command(
            description = "Detach a policy from a user, group or role.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam policy detach AdministratorAccess --user alice")
    static final class Detach extends OnHolder {
        @Override
        void run(OzoneClient client, Iam iam) {
            String arn = iam.run(rows -> {
                String found = PolicyNames.arn(rows, name);
                Grants.detach(rows, holder.kind(), holder.name(), found);
                return Kind.POLICY.arn(Policies.get(rows, found));
            });
            output().done(
                            "Policy " + name + " detached from " + holder.text() + ".",
                            Map.of("policy", arn, holder.kind().noun(), holder.name()));
        }
    }

    @Command(
            description = "Delete a policy with all its versions. With --user, --group or --role, delete an inline"
                    + " policy of that holder.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam policy delete auditors --force")
    static final class Delete extends OnHolder {
        @Option(names = "--force", description = "First detach it from all users, groups and roles.")
        private boolean force;

        @Override
        void run(OzoneClient client, Iam iam) {
            if (holder.isGiven()) {
                iam.change(rows -> Grants.deleteInline(rows, holder.kind(), holder.name(), name));
            } else {
                delete(client, iam, iam.run(rows -> PolicyNames.arn(rows, name)));
            }
            output().done("Policy " + name + " deleted.", Map.of("policy", name));
        }

        private void delete(OzoneClient client, Iam iam, String arn) {
            // This refuses a built-in policy before anything is detached.
            String stored = Policies.storedName(arn);
            if (force) {
                new StoredRows(client, IdentityNames.attachment(arn, ""))
                        .forEach(link -> Stream.of(Kind.USER, Kind.GROUP, Kind.ROLE)
                                .filter(kind -> kind.row(link.getName()).equals(link.getLink()))
                                .forEach(kind -> iam.change(rows -> Grants.detach(rows, kind, link.getName(), arn))));
            }
            iam.change(rows -> {
                otherVersions(rows.get(Kind.POLICY, stored).getPolicy())
                        .forEach(number -> Policies.deleteVersion(rows, arn, number));
                Policies.delete(rows, arn);
            });
        }
    }
}
