package io.ozone.cli.admin;

import static io.ozone.cli.Word.word;

import io.ozone.access.policy.Arns;
import io.ozone.cli.Group;
import io.ozone.cli.sh.QuotaOptions;
import io.ozone.client.OzoneClient;
import io.ozone.common.settings.Units;
import io.ozone.s3.iam.Roles;
import io.ozone.wire.om.OwnerQuota;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ozone admin quota}. */
@NullMarked
final class OwnerQuotaCommands {
    private OwnerQuotaCommands() {}

    static Group group() {
        return new Group("Limit all buckets of an owner together. 'ozone admin usage' shows the quotas.")
                .add(word("set", "Set the quota of an owner", SetQuota::new))
                .add(word("clear", "Remove the quota of an owner", ClearQuota::new));
    }

    @Command(
            description = "Limit the space or the number of keys in all buckets of an owner, in all volumes. The space"
                    + " includes all replicas. A quota below the usage refuses further writes, and deletes nothing.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin quota set alice --space-quota 3TB")
    static final class SetQuota extends OmAction {
        @Parameters(paramLabel = "OWNER", description = "A user's name, or a role's ARN.")
        private String owner = "";

        @Mixin
        private QuotaOptions quota = new QuotaOptions();

        @Override
        void run(OzoneClient client) {
            quota.requireOne();
            String name = ownerName(owner);
            client.ownerQuotas().set(name, quota.space(), quota.namespace());
            OwnerQuota set = client.ownerQuotas().all().getOrDefault(name, OwnerQuota.getDefaultInstance());
            output().done(
                            "Quota of %s set. Its buckets have %s in %d keys."
                                    .formatted(name, Units.formatSize(set.getUsedBytes()), set.getUsedNamespace()),
                            Map.of(
                                    "owner",
                                    name,
                                    "spaceQuota",
                                    set.getSpaceQuota(),
                                    "namespaceQuota",
                                    set.getNamespaceQuota(),
                                    "usedBytes",
                                    set.getUsedBytes(),
                                    "keys",
                                    set.getUsedNamespace()));
        }
    }

    @Command(
            description = "Remove the quota of an owner. The quotas of its buckets remain.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin quota clear alice")
    static final class ClearQuota extends OmAction {
        @Parameters(paramLabel = "OWNER", description = "A user's name, or a role's ARN.")
        private String owner = "";

        @Override
        void run(OzoneClient client) {
            client.ownerQuotas().set(ownerName(owner), 0L, 0L);
            output().done(ownerName(owner) + " has no quota.", Map.of("owner", ownerName(owner)));
        }
    }

    /** A role owns buckets under its ARN without the account and the path. */
    private static String ownerName(String written) {
        return Roles.nameIn(written).map(Arns::role).orElse(written);
    }
}
