package io.ozone.cli.iam;

import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.S3Settings;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ozone iam grant} and {@code ozone iam revoke}. */
final class GrantCommands {
    private GrantCommands() {}

    /** Both commands have the same arguments. */
    abstract static class OnAccess extends IamAction {
        @Parameters(index = "0", paramLabel = "read|write", description = "The kind of access.")
        Access access = Access.READ;

        @Parameters(
                index = "1",
                paramLabel = "BUCKET[/PREFIX]",
                description = "The bucket, or the names in it that begin with the prefix.")
        String where = "";

        @Mixin
        Holder holder = new Holder();
    }

    @Command(
            description = {
                "Give a user, group or role access to a bucket or prefix, as an inline policy.",
                "",
                "Read access allows listing and reading objects and their versions. Write access also allows"
                        + " storing, tagging and deleting objects, and multipart uploads. Neither allows deleting"
                        + " versions, configuring the bucket, or listing all buckets.",
                "",
                "The prefix is plain text without wildcards. End it with a slash to name a folder."
            },
            footerHeading = IamAction.EXAMPLES,
            footer = {
                "  ozone iam grant read photos --group readers",
                "  ozone iam grant write photos/incoming/ --user dave"
            })
    static final class Grant extends OnAccess {
        @Override
        void run(OzoneClient client, Iam iam) {
            Place place = Place.parse(where);
            String policy = access.policyName(place);
            iam.change(rows -> Grants.putInline(rows, holder.kind(), holder.name(), policy, access.document(place)));
            output().done(
                            "Granted " + access.text() + " access to " + place + " to " + holder.text() + ".",
                            Map.of("policy", policy, holder.kind().noun(), holder.name()));
            if (place.key().contains("*")) {
                warn("the * in the prefix matches only a star. A prefix needs no wildcard.");
            }
            try {
                client.bucketInfo(settings().get(S3Settings.VOLUME_NAME), place.bucket());
            } catch (OzoneException e) {
                if (e.code() != ErrorCode.BUCKET_NOT_FOUND && e.code() != ErrorCode.VOLUME_NOT_FOUND) {
                    throw e;
                }
                warn("there is no bucket " + place.bucket()
                        + " yet. The grant applies to whichever bucket gets that name.");
            }
        }
    }

    @Command(
            description = {
                "Delete the inline policy that 'ozone iam grant' has created with the same arguments.",
                "",
                "Other grants, groups and policies may still allow the access. 'ozone iam explain' shows what"
                        + " applies."
            },
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam revoke write photos/incoming/ --user dave")
    static final class Revoke extends OnAccess {
        @Override
        void run(OzoneClient client, Iam iam) {
            Place place = Place.parse(where);
            String policy = access.policyName(place);
            List<String> before = iam.run(rows -> {
                List<String> inline = PolicyNames.inline(rows.get(holder.kind(), holder.name()));
                if (!inline.contains(policy)) {
                    throw ErrorCode.IDENTITY_NOT_FOUND.failure(
                            "The %s has no grant '%s %s' of its own. Its inline policies are %s",
                            holder.text(), access.text(), place, inline);
                }
                Grants.deleteInline(rows, holder.kind(), holder.name(), policy);
                return inline;
            });
            output().done(
                            "Revoked " + access.text() + " access to " + place + " from " + holder.text() + ".",
                            Map.of("policy", policy, holder.kind().noun(), holder.name()));
            if (access == Access.READ && before.contains(Access.WRITE.policyName(place))) {
                warn("the " + holder.text() + " still has write access to " + place + ", which includes reading.");
            }
        }
    }
}
