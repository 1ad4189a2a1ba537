package io.ozone.cli.sh.bucket;

import io.ozone.cli.ReplicationOptions;
import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.LayoutText;
import io.ozone.cli.sh.QuotaOptions;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.Show;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.wire.om.BucketLayout;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Create a bucket in a volume.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone sh bucket create vol1/bucket1",
            "  ozone sh bucket create vol1/bucket1 -r 3 --space-quota 1TB"
        })
public final class CreateBucket extends ShellAction {
    @Parameters(paramLabel = "VOLUME/BUCKET", description = "Address of the new bucket.")
    private String address;

    @Option(
            names = {"-u", "--user"},
            paramLabel = "USER",
            defaultValue = "",
            description = "The owner (default: the current user).")
    private String owner;

    @Option(
            names = {"-l", "--layout"},
            paramLabel = "LAYOUT",
            defaultValue = "",
            converter = LayoutText.class,
            completionCandidates = LayoutText.Names.class,
            description = "OBJECT_STORE (OBS) for a flat set of keys as in S3, or FILE_SYSTEM_OPTIMIZED (FSO) for real"
                    + " directories, which 'ozone fs' and Hadoop need. The default is OM's"
                    + " ozone.default.bucket.layout, normally OBJECT_STORE.")
    private BucketLayout layout;

    @Mixin
    private ReplicationOptions replication;

    @Mixin
    private QuotaOptions quota;

    @Override
    protected void run() {
        Address target = Address.bucket(address);
        BucketOptions options = new BucketOptions(
                owner,
                layout,
                replication.replication(),
                QuotaOptions.orNone(quota.space()),
                QuotaOptions.orNone(quota.namespace()),
                List.of());
        try (OzoneClient client = connect(target)) {
            BucketInfo bucket = createIn(
                    client, target.volume(), () -> client.createBucket(target.volume(), target.bucket(), options));
            output().done("Bucket " + target.path() + " created.", Show.bucket(bucket));
        }
        ClusterSize.warning(options.replication(), target, settings()).ifPresent(this::warn);
    }
}
