package io.ozone.cli.freon;

import io.ozone.cli.Connection;
import io.ozone.cli.DurationText;
import io.ozone.cli.S3Secrets;
import io.ozone.client.OzoneClient;
import io.ozone.client.S3Secret;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.s3.S3Signer;
import io.ozone.common.settings.Units;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        description =
                "Write, read, list and delete keys through the S3 gateway. Requests are signed, but their payloads"
                        + " are not.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone freon s3kg -o PUT -n 100000 -t 32 -s 10KB -b bucket1 -p run1",
            "  ozone freon s3kg -o GET -n 100000 -t 32 -s 10KB -b bucket1 -p run1 --validate",
            "  ozone freon s3kg -o MIXED --duration 30s --warmup 5s -t 64 -s 100KB --keys 10000"
        })
final class S3KeyGenerator extends LoadAction {
    @Mixin
    private LoadOptions load;

    @Option(
            names = {"-e", "--endpoint"},
            paramLabel = "URL",
            split = ",",
            defaultValue = "http://localhost:9878",
            description =
                    "The URL of the S3 gateway. With several URLs, the threads are spread over the gateways (default:"
                            + " ${DEFAULT-VALUE}).")
    private List<URI> endpoints;

    @Option(
            names = {"-b", "--bucket"},
            paramLabel = "NAME",
            defaultValue = "bucket1",
            description = "Use this bucket, and create it if it is missing (default: ${DEFAULT-VALUE}).")
    private String bucket;

    @Option(
            names = {"-o", "--operation"},
            paramLabel = "NAME",
            defaultValue = "PUT",
            description = "The operation to run: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private S3Workload.Operation operation;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "The number of existing keys, for GET, HEAD, DELETE and MIXED (default: the value of -n).")
    private Long keys;

    @Option(names = "--random", description = "Choose the keys for GET and HEAD at random instead of in order.")
    private boolean random;

    @Option(
            names = "--put-share",
            paramLabel = "PERCENT",
            defaultValue = "50",
            description =
                    "The percentage of PUT requests in MIXED. The other requests are GET (default: ${DEFAULT-VALUE}).")
    private int putShare;

    @Option(names = "--validate", description = "Verify that each GET returns the bytes that PUT wrote.")
    private boolean validate;

    @Option(
            names = "--access-id",
            paramLabel = "ID",
            description = "The S3 access key id (default: $AWS_ACCESS_KEY_ID, or the user's name if that is not set).")
    private String accessId;

    @Option(
            names = "--secret",
            paramLabel = "TEXT",
            description =
                    "The S3 secret key (default: $AWS_SECRET_ACCESS_KEY, or the secret from OM if that is not set).")
    private String secret;

    @Option(
            names = "--region",
            paramLabel = "NAME",
            defaultValue = "us-east-1",
            description = "Sign requests for this region (default: ${DEFAULT-VALUE}).")
    private String region;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = DurationText.class,
            description = "Wait at most this long for each response (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    int threads() {
        return load.threads;
    }

    @Override
    Long count() {
        return load.count;
    }

    @Override
    Workload workload() {
        S3Secret key = secret();
        long range = keys != null ? keys : load.count != null ? load.count : defaultCount();
        S3Connection[] connections = new S3Connection[load.threads];
        S3Signer[] signers = new S3Signer[load.threads];
        Arrays.setAll(connections, thread -> connection(endpoints.get(thread % endpoints.size())));
        Arrays.setAll(signers, thread -> new S3Signer(key.accessId(), key.secret(), region));
        return new S3Workload(
                connections,
                signers,
                new S3Workload.Choice(operation, range, random, putShare, validate),
                bucket,
                load::key,
                load.size);
    }

    private S3Connection connection(URI endpoint) {
        if (!"http".equals(endpoint.getScheme()) || endpoint.getRawAuthority() == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure("endpoint '%s' must look like http://host:port", endpoint);
        }
        // URI.getHost returns null for hosts with an underscore.
        InetSocketAddress address = Units.parseAddress(endpoint.getRawAuthority(), "localhost", 80);
        return new S3Connection(address.getHostString(), address.getPort(), (int) timeout.toMillis());
    }

    private S3Secret secret() {
        String id = accessId != null ? accessId : System.getenv("AWS_ACCESS_KEY_ID");
        String text = secret != null ? secret : System.getenv("AWS_SECRET_ACCESS_KEY");
        if (id != null && text != null) {
            return new S3Secret(id, text, id);
        }
        try (OzoneClient client = Connection.open(settings(), "")) {
            return S3Secrets.findOrMake(client, id == null ? client.user() : id);
        }
    }
}
