package io.ozone.cli.sh;

import io.ozone.cli.Action;
import io.ozone.cli.Connection;
import io.ozone.cli.S3Volume;
import io.ozone.client.BucketInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.Charset;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A command on volumes, buckets or keys. */
public abstract class ShellAction extends Action {
    /** Connects to the Ozone Manager in the address, or to the configured one. */
    public final OzoneClient connect(Address address) {
        return Connection.open(settings(), address.host(), reason -> note("Waiting: %s", reason));
    }

    /**
     * Connects for a command that works within one cluster. An address without a host means the configured cluster,
     * whatever the other address names.
     */
    public final OzoneClient connect(Address first, Address second) {
        if (!first.host().equals(second.host()) && !managers(first).equals(managers(second))) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is in %s, but %s is in %s; give both addresses the same o3://host, or copy keys between"
                            + " clusters with 'ozone sh key cp'",
                    first.path(), first.cluster(), second.path(), second.cluster());
        }
        return connect(first);
    }

    /** Identifies the namespace, which may have several names. */
    private Set<String> managers(Address address) {
        try (OzoneClient client = connect(address)) {
            return client.services().stream()
                    .filter(service -> service.name().equals("om"))
                    .map(om -> om.nodeId() + "@" + om.host() + ":" + om.ports().get("RPC"))
                    .collect(Collectors.toSet());
        }
    }

    /** For commands that only read: translates an S3 or Hadoop URI into an address, and keeps any other text. */
    protected final String translated(String address) {
        return address.contains("://")
                ? ForeignAddress.translate(address, s3Volume()).orElse(address)
                : address;
    }

    /** The volume of the S3 buckets, according to this client's settings. */
    protected final String s3Volume() {
        return settings().text("ozone.s3g.volume.name").orElse(ForeignAddress.DEFAULT_S3_VOLUME);
    }

    /** Creates a bucket or a link. Like the gateway, it creates the volume of the S3 buckets with the first one. */
    protected final BucketInfo createIn(OzoneClient client, String volume, Supplier<BucketInfo> creation) {
        return volume.equals(s3Volume())
                ? S3Volume.withVolume(client, volume, text -> note("%s", text), creation)
                : creation.get();
    }

    public static OzoneBucket bucket(OzoneClient client, Address address) {
        return client.bucket(address.volume(), address.bucket());
    }

    /** Writes a key's value to standard output. */
    public final void print(Address target) throws IOException {
        PrintStream stream = terminal().out();
        WritableByteChannel out = Channels.newChannel(stream);
        try (OzoneClient client = connect(target);
                KeyInputStream in = bucket(client, target).get(target.key())) {
            // OzoneCommand reports the stream's error, unless the reader has closed the pipe.
            for (ByteBuffer run = in.next(); run != null && !stream.checkError(); run = in.next()) {
                while (run.hasRemaining()) {
                    out.write(run);
                }
            }
        }
    }

    /** Asks the user for confirmation, unless {@code yes} is set. */
    public final void confirm(String question, boolean yes) throws IOException {
        if (yes) {
            return;
        }
        if (!terminal().interactive()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s This needs a terminal to confirm, or the option -y", question);
        }
        terminal().err().print(question + " [yes/no] ");
        terminal().err().flush();
        String answer = new BufferedReader(new InputStreamReader(terminal().in(), Charset.defaultCharset())).readLine();
        if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
            throw ErrorCode.INVALID_ARGUMENT.failure("not confirmed; nothing was done");
        }
    }
}
