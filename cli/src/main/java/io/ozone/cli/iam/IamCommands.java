package io.ozone.cli.iam;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;

/** The commands of {@code ozone iam}. */
public final class IamCommands {
    private IamCommands() {}

    public static Group group() {
        return new Group("Manage who may use the S3 endpoint. The commands need an administrator of OM.")
                .add(word("user", "Create, list, change and delete users", UserCommands::group))
                .add(word("key", "Create, list, rotate and delete access keys", KeyCommands::group))
                .add(word("group", "Manage groups and their members", GroupCommands::group))
                .add(word("grant", "Give read or write access to a bucket or prefix", GrantCommands.Grant::new))
                .add(word("revoke", "Take back what 'grant' has given", GrantCommands.Revoke::new))
                .add(word("policy", "Manage policies, and attach them", PolicyCommands::group))
                .add(word("role", "Manage roles, which give temporary credentials", RoleCommands::group))
                .add(word("provider", "Manage OpenID Connect providers", ProviderCommands::group))
                .add(word("limit", "Limit the request rate and throughput of a user or bucket", LimitCommands::group))
                .add(word("explain", "Show whether a user may do something, and why", Explain::new))
                .add(word("import", "Import the users, policies and key pairs of MinIO or AWS", Import::new))
                .add(word("unify", "Make all rules of a bucket apply to all callers", Unify::new))
                .example("ozone iam group create readers")
                .example("ozone iam grant read photos --group readers")
                .example("ozone iam user create alice --group readers")
                .example("ozone iam explain alice read photos/cat.jpg");
    }
}
