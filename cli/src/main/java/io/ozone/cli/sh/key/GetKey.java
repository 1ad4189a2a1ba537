package io.ozone.cli.sh.key;

import io.ozone.cli.Size;
import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.OutputFile;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.transfer.DirectoryDownload;
import io.ozone.cli.sh.transfer.Download;
import io.ozone.cli.sh.transfer.LocalFiles;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.cli.sh.transfer.TransferOptions;
import io.ozone.cli.sh.transfer.Transfers;
import io.ozone.client.KeyInputStream;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = {
            "Download a key to a file. The command verifies checksums, and the file appears only when it is"
                    + " complete.",
            "",
            "If the address ends in /, the command downloads all keys below that prefix into a directory."
                    + " Each file's path is the rest of the key's name after the prefix."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone sh key get vol1/bucket1/key1",
            "  ozone sh key get -f vol1/bucket1/key1 copy.bin",
            "  ozone sh key get vol1/bucket1/dir/ copy-of-dir"
        })
public final class GetKey extends ShellAction {
    @Parameters(
            index = "0",
            paramLabel = "VOLUME/BUCKET/KEY",
            description = "Address of the key. An address that ends in / means all keys below that prefix.")
    private String address;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The file or directory to write to, or - for standard output (default: the current directory).")
    private String destination;

    @Option(
            names = {"-f", "--force"},
            description =
                    "Replace an existing file. The command writes through symbolic links, and into devices and pipes,"
                            + " without replacing them.")
    private boolean force;

    @Option(names = "--no-progress", description = "Do not show the progress bar.")
    private boolean noProgress;

    @Mixin
    private TransferOptions transfer;

    @Override
    protected void run() throws IOException, InterruptedException {
        address = translated(address);
        if (KeyPrefix.is(address) && isDirectory()) {
            getDirectory(Path.of(destination == null ? "." : destination));
            return;
        }
        Address given = Address.parse(address);
        if (!given.bucket().isEmpty() && given.key().isEmpty() && !KeyPrefix.is(address)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is a bucket; append a key's name, or end the address in / to download all keys", address);
        }
        Address target = Address.key(address);
        try {
            getKey(target);
        } catch (OzoneException e) {
            throw KeyPrefix.withDirectoryHint(e, this, target, "to download them, end the address in /");
        }
    }

    private void getKey(Address target) throws IOException {
        if ("-".equals(destination) || (destination != null && OutputFile.isStandardOutput(destination))) {
            print(target);
            return;
        }
        Path file = file(target);
        if (!force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s exists already; -f replaces it", file);
        }
        LocalFiles.requireWritable(file);
        try (OzoneClient client = connect(target);
                KeyInputStream in = bucket(client, target).get(target.key());
                Progress progress =
                        Progress.of("get " + target.key(), in.length(), terminal(), settings(), noProgress)) {
            Download.toFile(in, file, force, progress);
            output().done(
                            file + " written, " + new Size(in.length()) + ".",
                            Map.of("key", target.path(), "file", file.toString(), "size", in.length()));
        }
    }

    /** Whether to read all keys below the address. A key whose own name ends in / can be read into a file. */
    private boolean isDirectory() {
        if (destination == null || Files.isDirectory(Path.of(destination))) {
            return true;
        }
        if (destination.equals("-") || Files.exists(Path.of(destination))) {
            return false;
        }
        Address target = Address.parse(address);
        if (target.key().isEmpty() || destination.endsWith("/")) {
            return true;
        }
        try (OzoneClient client = connect(target)) {
            return bucket(client, target).head(target.key()).length() == 0;
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.KEY_NOT_FOUND) {
                return true;
            }
            throw e;
        }
    }

    private void getDirectory(Path directory) throws IOException, InterruptedException {
        int threads = transfer.threads();
        Address target = Address.parse(address);
        try (OzoneClient client = connect(target)) {
            DirectoryDownload download =
                    new DirectoryDownload(bucket(client, target), target.key(), force, transfer.resume());
            long total = terminal().interactive() && !noProgress ? download.measure() : 0;
            Progress progress = Progress.ofMany("get " + address, total, " MB", 1 << 20, terminal(), noProgress);
            try (Transfers transfers = new Transfers(threads, progress, this::report)) {
                download.run(transfers, directory, progress);
                transfers.await();
                transfers.finish("written below " + directory, output(), Map.of());
            }
        }
    }

    private Path file(Address target) {
        String name = target.key().substring(target.key().lastIndexOf('/') + 1);
        Path file = Path.of(destination == null ? "." : destination);
        if (!Files.isDirectory(file)) {
            return file;
        }
        if (name.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("key %s ends in /; say which file to write to", target.path());
        }
        return Download.file(destination == null ? Path.of("") : file, name);
    }
}
