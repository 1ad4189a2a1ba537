package io.ozone.cli.sh.bucket;

import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.Show;
import io.ozone.client.BucketChange;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.AttributeChange;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Change the owner of a bucket, or whether it enforces the modes of files.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone sh bucket update vol1/bucket1 --user bob",
            "  ozone sh bucket update vol1/files --enforce-modes true"
        })
public final class UpdateBucket extends ShellAction {
    @Parameters(paramLabel = "VOLUME/BUCKET", description = "Address of the bucket.")
    private String address;

    @Option(
            names = {"-u", "--user"},
            paramLabel = "USER",
            description = "The new owner.")
    private String owner;

    @Option(
            names = "--enforce-modes",
            paramLabel = "true|false",
            arity = "1",
            description = "Check owners, groups and modes as HDFS does, in addition to ACLs.")
    private Boolean enforced;

    @Override
    protected void run() {
        Address target = Address.bucket(address);
        if (owner == null && enforced == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure("nothing to change: give --user or --enforce-modes");
        }
        try (OzoneClient client = connect(target)) {
            List<String> done = new ArrayList<>();
            if (enforced != null) {
                client.bucket(target.volume(), target.bucket())
                        .files()
                        .attributes("")
                        .change(AttributeChange.newBuilder()
                                .setEnforced(enforced)
                                .build());
                done.add(enforced ? "enforces modes" : "does not enforce modes");
            }
            if (owner != null) {
                client.setBucket(target.volume(), target.bucket(), BucketChange.NONE.withOwner(owner));
                done.add("belongs to " + owner);
                note("The former owner keeps the objects that it wrote through S3, and what the bucket policy and"
                        + " native ACL entries grant it. Check them with 'aws s3api get-bucket-policy' and 'ozone sh"
                        + " bucket getacl " + target.path() + "', and check the notification rules.");
            }
            output().done(
                            "Bucket " + target.path() + " " + String.join(" and ", done) + ".",
                            Show.bucket(client.bucketInfo(target.volume(), target.bucket())));
        }
    }
}
