package io.ozone.cli.sh.bucket;

import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ListOptions;
import io.ozone.cli.sh.Listing;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.Show;
import io.ozone.client.BucketInfo;
import io.ozone.client.OzoneClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description =
                "List the buckets of a volume, sorted by name. Without a volume, list the buckets of all volumes.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone sh bucket list vol1 --prefix logs",
            "  ozone sh bucket list --all",
            "  ozone sh bucket list --start vol1/bucket1"
        })
public final class ListBuckets extends ShellAction {
    @Parameters(
            paramLabel = "VOLUME",
            arity = "0..1",
            defaultValue = "",
            description = "Address of the volume (default: all volumes).")
    private String address;

    @Mixin
    private ListOptions options;

    @Override
    protected void run() {
        address = translated(address);
        if (Address.parse(address).volume().isEmpty()) {
            listAll(Address.root(address));
            return;
        }
        Address target = Address.volume(address);
        String more;
        try (OzoneClient client = connect(target);
                Output.Rows rows =
                        output().rows("name", "owner", "layout", "replication", "keys", "used", "created", "source")) {
            more = Listing.walk(
                    options,
                    (behind, limit) -> client.listBuckets(target.volume(), options.prefix(), behind, limit),
                    BucketInfo::name,
                    bucket -> rows.add(
                            bucket.name(),
                            bucket.owner(),
                            layout(bucket),
                            Show.replication(bucket.replication()),
                            bucket.usedNamespace(),
                            new Size(bucket.usedBytes()),
                            Show.time(bucket.createdMillis()),
                            source(bucket)));
        }
        if (more != null) {
            note("There are more; continue with --start %s, or use --all.", more);
        }
    }

    private void listAll(Address root) {
        String more;
        try (OzoneClient client = connect(root);
                Output.Rows rows = output().rows(
                                "volume",
                                "name",
                                "owner",
                                "layout",
                                "replication",
                                "keys",
                                "used",
                                "created",
                                "source")) {
            AllBuckets buckets = new AllBuckets(
                    client,
                    options,
                    bucket -> rows.add(
                            bucket.volume(),
                            bucket.name(),
                            bucket.owner(),
                            layout(bucket),
                            Show.replication(bucket.replication()),
                            bucket.usedNamespace(),
                            new Size(bucket.usedBytes()),
                            Show.time(bucket.createdMillis()),
                            source(bucket)));
            more = buckets.walk();
        }
        if (more != null) {
            note("There are more; continue with --start %s, or use --all.", more);
        }
    }

    /** A link has no layout of its own, and the caller may lack permission to read its source bucket. */
    private static String layout(BucketInfo bucket) {
        return bucket.isLink() ? null : bucket.layout().name();
    }

    private static String source(BucketInfo bucket) {
        return bucket.isLink() ? bucket.source() : null;
    }
}
