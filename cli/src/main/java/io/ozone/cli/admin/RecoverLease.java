package io.ozone.cli.admin;

import io.ozone.client.FileEntry;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description =
                "Close a file that is open for writing, and revoke its writer's lease. The file keeps the data that"
                        + " the writer has synced.",
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin om lease recover --path /vol1/bucket1/wal/log1"})
final class RecoverLease extends OmAction {
    @Option(
            names = "--path",
            required = true,
            paramLabel = "PATH",
            description = "The file's path, in the form /volume/bucket/file.")
    private String path;

    @Option(
            names = "--force",
            description = "Close the file even if its datanodes can't prove its length. This can lose synced data.")
    private boolean force;

    @Override
    void run(OzoneClient client) {
        String[] names = (path.startsWith("/") ? path.substring(1) : path).split("/", 3);
        if (names.length < 3 || names[2].isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("'%s' names no file; write /volume/bucket/file", path);
        }
        FileEntry file = client.bucket(names[0], names[1]).files().recoverLease(names[2], force);
        output().done(
                        "File %s is closed, with %d bytes.".formatted(path, file.length()),
                        Map.of("path", path, "length", file.length()));
    }
}
