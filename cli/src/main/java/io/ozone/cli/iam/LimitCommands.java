package io.ozone.cli.iam;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.client.BucketLimits;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.identity.RateLimits;
import io.ozone.common.settings.Units;
import io.ozone.s3.S3Settings;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.wire.om.RateLimit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ozone iam limit}. The commands call OM and no gateway, so no limit can keep them from working. */
final class LimitCommands {
    private static final String BUCKET = "bucket";
    private static final String REQUESTS = "requestsPerSecond";
    private static final String BYTES = "bytesPerSecond";

    private LimitCommands() {}

    static Group group() {
        return new Group("Limit the requests and bytes a second of a user, role or bucket, at each S3 gateway.")
                .add(word("set", "Set a limit", SetLimit::new))
                .add(word("clear", "Remove a limit", ClearLimit::new))
                .add(word("list ls", "List the limits", ListLimits::new));
    }

    /** Changes the limit of one user, role or bucket, and prints the result. */
    abstract static class Change extends IamAction {
        @Option(names = "--user", paramLabel = "NAME", description = "The user, with all of its keys.")
        private Optional<String> user = Optional.empty();

        @Option(names = "--role", paramLabel = "NAME", description = "Or the role, with all of its sessions.")
        private Optional<String> role = Optional.empty();

        @Option(names = "--bucket", paramLabel = "NAME", description = "Or the S3 bucket, for all callers together.")
        private Optional<String> bucket = Optional.empty();

        final void change(OzoneClient client, Iam iam, UnaryOperator<RateLimit> change) {
            if (Stream.of(user, role, bucket).filter(Optional::isPresent).count() != 1) {
                throw ErrorCode.INVALID_ARGUMENT.failure("give exactly one of --user, --role and --bucket");
            }
            String name = user.or(() -> role).or(() -> bucket).orElseThrow();
            if (bucket.isPresent()) {
                BucketLimits limits = client.bucketLimits(settings().get(S3Settings.VOLUME_NAME));
                RateLimit limit = change.apply(limits.get(name));
                limits.set(name, limit);
                print(BUCKET, name, limit);
                return;
            }
            Kind kind = user.isPresent() ? Kind.USER : Kind.ROLE;
            RateLimit limit = iam.run(rows -> rows.update(kind, name, row -> row.setLimit(change.apply(row.getLimit())))
                    .getLimit());
            print(kind.noun(), name, limit);
        }

        private void print(String noun, String name, RateLimit limit) {
            List<String> rates = new ArrayList<>();
            if (limit.getRequestsPerSecond() > 0) {
                rates.add(limit.getRequestsPerSecond() + " requests");
            }
            if (limit.getBytesPerSecond() > 0) {
                rates.add(Units.formatSize(limit.getBytesPerSecond()));
            }
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("kind", noun);
            fields.put("name", name);
            fields.put(REQUESTS, limit.getRequestsPerSecond());
            fields.put(BYTES, limit.getBytesPerSecond());
            String state = rates.isEmpty()
                    ? "has no limit."
                    : "is limited to " + String.join(" and ", rates) + " a second at each gateway.";
            output().done("The " + noun + " " + name + " " + state, fields);
        }
    }

    @Command(
            description = "Set the limit of a user, role or bucket. A rate that is not given stays as it is. Excess"
                    + " requests get 503 SlowDown, and long transfers are slowed down.",
            footerHeading = IamAction.EXAMPLES,
            footer = {
                "  ozone iam limit set --user alice --requests 100 --bytes 10MB",
                "  ozone iam limit set --bucket photos --bytes 200MB"
            })
    static final class SetLimit extends Change {
        @Option(names = "--requests", paramLabel = "COUNT", description = "Requests a second; 0 = no limit.")
        private Optional<Long> requests = Optional.empty();

        @Option(
                names = "--bytes",
                paramLabel = "SIZE",
                description = "Bytes a second, in both directions together, from 64KB; 0 = no limit.")
        private Optional<String> bytes = Optional.empty();

        @Override
        void run(OzoneClient client, Iam iam) {
            if (requests.isEmpty() && bytes.isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure("give --requests, --bytes or both");
            }
            Optional<Long> size = bytes.map(SetLimit::size);
            change(client, iam, old -> {
                RateLimit.Builder limit = old.toBuilder();
                requests.ifPresent(limit::setRequestsPerSecond);
                size.ifPresent(limit::setBytesPerSecond);
                return RateLimits.check(limit.build());
            });
        }

        private static long size(String text) {
            try {
                return Units.parseSize(text);
            } catch (IllegalArgumentException e) {
                throw ErrorCode.INVALID_ARGUMENT.failure("--bytes '%s': %s", text, e.getMessage());
            }
        }
    }

    @Command(
            description = "Remove the limit of a user, role or bucket.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam limit clear --user alice")
    static final class ClearLimit extends Change {
        @Override
        void run(OzoneClient client, Iam iam) {
            change(client, iam, old -> RateLimit.getDefaultInstance());
        }
    }

    @Command(
            description = "List the users, roles and S3 buckets that have a limit. A rate of 0 is not limited.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam limit list")
    static final class ListLimits extends IamAction {
        @Override
        void run(OzoneClient client, Iam iam) {
            Map<String, RateLimit> ofBuckets = ofBuckets(client);
            try (Output.Rows table = output().rows("kind", "name", REQUESTS, BYTES)) {
                for (Kind kind : List.of(Kind.USER, Kind.ROLE)) {
                    new StoredRows(client, kind.row(""))
                            .forEach(row -> add(table, kind.noun(), row.getName(), row.getLimit()));
                }
                ofBuckets.forEach((name, limit) -> add(table, BUCKET, name, limit));
            }
        }

        private Map<String, RateLimit> ofBuckets(OzoneClient client) {
            try {
                return client.bucketLimits(settings().get(S3Settings.VOLUME_NAME))
                        .all();
            } catch (OzoneException e) {
                if (e.code() == ErrorCode.VOLUME_NOT_FOUND) {
                    return Map.of();
                }
                throw e;
            }
        }

        private static void add(Output.Rows table, String noun, String name, RateLimit limit) {
            if (!RateLimits.isNone(limit)) {
                table.add(noun, name, limit.getRequestsPerSecond(), new Size(limit.getBytesPerSecond()));
            }
        }
    }
}
