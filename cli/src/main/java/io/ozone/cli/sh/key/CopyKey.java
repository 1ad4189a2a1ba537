package io.ozone.cli.sh.key;

import io.ozone.cli.ReplicationOptions;
import io.ozone.cli.Size;
import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.Show;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.cli.sh.transfer.ThreadsOption;
import io.ozone.cli.sh.transfer.Transfers;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = {
            "Copy a key, with its metadata, tags and ETag.",
            "",
            "With --recursive, the command copies all keys below a prefix, without their older versions. Files and new"
                    + " directories get the modes of their sources, but not the owners and groups.",
            "",
            "The two keys can be in different clusters. An address without o3://host means the configured" + " cluster."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone sh key cp vol1/bucket1/key1 vol1/bucket2/key1",
            "  ozone sh key cp vol1/bucket1 key1 key2",
            "  ozone sh key cp --recursive vol1/bucket1/dir/ vol1/bucket2/dir/",
            "  ozone sh key cp o3://west/vol1/bucket1/key1 vol1/bucket1/key1"
        })
public final class CopyKey extends ShellAction {
    @Parameters(
            arity = "2..3",
            paramLabel = "ADDRESS",
            description =
                    "The source and the target address, or VOLUME/BUCKET followed by the source and the target key"
                            + " name.")
    private List<String> words;

    // Released command lines use -r for the replication.
    @Option(names = "--recursive", description = "Copy all keys below a prefix. Both addresses end in /.")
    private boolean recursive;

    @Option(
            names = {"-f", "--force"},
            description = "With --recursive, replace the keys that exist. A single key is always replaced.")
    private boolean force;

    @Option(names = "--no-progress", description = "Do not show the progress bar.")
    private boolean noProgress;

    @Mixin
    private ReplicationOptions replication;

    @Mixin
    private ThreadsOption threads;

    @Override
    protected void run() throws IOException, InterruptedException {
        if (recursive) {
            copyPrefix(KeyPair.parsePrefixes(words));
            return;
        }
        KeyPair keys = KeyPair.parse(words);
        try {
            copyKey(keys);
        } catch (OzoneException e) {
            Address directory = keys.from().withKey(keys.from().key().replaceFirst("/$", ""));
            throw KeyPrefix.withDirectoryHint(
                    e, this, directory, "to copy them, add --recursive and end both addresses in /");
        }
    }

    private void copyPrefix(KeyPair prefixes) throws InterruptedException {
        int parallel = threads.count();
        PutOptions options = PutOptions.DEFAULT.withReplication(replication.replication());
        try (OzoneClient reader = connect(prefixes.from());
                OzoneClient writer = connect(prefixes.to())) {
            PrefixCopy copy = new PrefixCopy(reader, writer, prefixes, options, force);
            long total = terminal().interactive() && !noProgress ? copy.measure() : 0;
            Progress progress = Progress.ofMany(
                    "cp " + KeyPrefix.path(prefixes.from()), total, " MB", 1 << 20, terminal(), noProgress);
            try (Transfers transfers = new Transfers(parallel, "key", progress, this::report)) {
                copy.run(transfers, progress);
                transfers.await();
                transfers.finish("written below " + KeyPrefix.path(prefixes.to()), output(), Map.of());
            }
        }
    }

    private void copyKey(KeyPair keys) throws IOException {
        try (OzoneClient reader = connect(keys.from());
                OzoneClient writer = connect(keys.to())) {
            OzoneBucket source = bucket(reader, keys.from());
            OzoneBucket target = bucket(writer, keys.to());
            PutOptions options = PutOptions.DEFAULT
                    .withReplication(replication.replication())
                    .withCondition(Copying.condition(
                            keys.from().key(), target, keys.to().key()));
            KeyInfo from = source.lookup(keys.from().key());
            KeyInfo copy;
            try (Progress progress =
                    Progress.of("cp " + from.name(), from.length(), terminal(), settings(), noProgress)) {
                copy = Copying.copy(source, from, target, keys.to().key(), options, progress);
            }
            output().done("Key " + keys.to().path() + " written, " + new Size(copy.length()) + ".", Show.key(copy));
        }
    }
}
