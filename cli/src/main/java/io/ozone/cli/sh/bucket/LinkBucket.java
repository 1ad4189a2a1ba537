package io.ozone.cli.sh.bucket;

import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.Show;
import io.ozone.client.BucketInfo;
import io.ozone.client.OzoneClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        description = "Create a link, which is another name for a bucket. A link in the volume s3v makes the bucket"
                + " available to S3 clients.",
        footerHeading = "%nExamples:%n",
        footer = {"  ozone sh bucket link vol1/bucket1 s3v/bucket1"})
public final class LinkBucket extends ShellAction {
    @Parameters(
            index = "0",
            paramLabel = "VOLUME/BUCKET",
            description = "Address of the source bucket, to which the link points.")
    private String source;

    @Parameters(index = "1", paramLabel = "LINK", description = "Address of the new link.")
    private String link;

    @Override
    protected void run() {
        Address from = Address.bucket(source);
        Address target = Address.bucket(link);
        try (OzoneClient client = connect(from, target)) {
            BucketInfo made = createIn(
                    client,
                    target.volume(),
                    () -> client.linkBucket(from.volume(), from.bucket(), target.volume(), target.bucket()));
            output().done("Bucket " + target.path() + " is a link to " + from.path() + ".", Show.bucket(made));
        }
    }
}
