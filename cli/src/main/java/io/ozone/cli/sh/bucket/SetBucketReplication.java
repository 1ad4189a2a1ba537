package io.ozone.cli.sh.bucket;

import io.ozone.cli.ReplicationOptions;
import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.Show;
import io.ozone.client.BucketChange;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Replication;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Set the replication of a bucket's new keys. Existing keys keep their replication;"
                + " 'ozone sh bucket rewrite' converts them.",
        footerHeading = "%nExample:%n",
        footer = "  ozone sh bucket set-replication-config vol1/bucket1 --type RATIS --replication THREE")
public final class SetBucketReplication extends ShellAction {
    @Parameters(paramLabel = "VOLUME/BUCKET", description = "Address of the bucket.")
    private String address;

    @Mixin
    private ReplicationOptions options;

    @Override
    protected void run() {
        Replication replication = options.replication();
        if (replication == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure("give --replication, such as --replication 3");
        }
        Address target = Address.bucket(address);
        try (OzoneClient client = connect(target)) {
            client.setBucket(target.volume(), target.bucket(), BucketChange.NONE.withReplication(replication));
            output().done(
                            "New keys of " + target.path() + " are " + Show.replication(replication) + ".",
                            Show.bucket(client.bucketInfo(target.volume(), target.bucket())));
        }
        ClusterSize.warning(replication, target, settings()).ifPresent(this::warn);
    }
}
