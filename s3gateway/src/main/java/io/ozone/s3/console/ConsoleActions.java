package io.ozone.s3.console;

import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.MalformedPolicy;
import io.ozone.access.policy.Question;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.s3.S3Settings;
import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.auth.Presigner;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.body.Payload;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.store.DatanodeCount;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates the console's own calls, and serves those that concern no bucket. */
public final class ConsoleActions {
    private static final String CLUSTER_STATE = "ozone:GetClusterState";
    private static final String EXPLAIN = "ozone:ExplainAccess";
    private static final int MAX_POLICY_BYTES = 128 << 10;

    private final BucketAuthorizer authorizer;
    private final QueryRecon queryRecon;
    private final Presigner presigner;
    private final S3Address address;
    private final ClusterReports reports;
    private final Traffic traffic;
    private final String region;
    private final Clock clock;

    /** @param listeners the URLs of the S3 endpoint, the one of HTTP first; filled when its ports are open */
    public ConsoleActions(
            Settings settings,
            BucketAuthorizer authorizer,
            SessionTokens tokens,
            Channels channels,
            Traffic traffic,
            List<String> listeners,
            Clock clock) {
        this.authorizer = authorizer;
        this.queryRecon = new QueryRecon(settings, channels, this::requireClusterState);
        this.region = settings.get(S3Settings.REGION);
        this.presigner = new Presigner(tokens, region, clock);
        this.address = new S3Address(settings, listeners);
        this.reports = new ClusterReports(settings, channels);
        this.traffic = traffic;
        this.clock = clock;
    }

    public List<Operation> all(DatanodeCount datanodes) {
        List<Operation> all = new ArrayList<>(new BucketActions(authorizer, datanodes).all());
        all.addAll(new UsableBuckets(authorizer, clock).all());
        all.add(new ShareLinks(authorizer, presigner, address).action());
        all.add(queryRecon);
        all.add(MirrorsAction.of(this::requireClusterState, clock));
        all.add(new ConsoleAction(
                ConsoleAction.match("GET", Level.SERVICE, "ExplainAccess", "User", "Of", "Bucket", "Key"),
                this::requireExplaining,
                ConsoleActions::explain));
        all.add(new ConsoleAction(
                ConsoleAction.match("GET", Level.SERVICE, "GetConsoleUser"), ConsoleAction.SIGNED_IN, this::user));
        all.add(new ConsoleAction(
                ConsoleAction.match("POST", Level.SERVICE, "ValidatePolicy", "Bucket"),
                ConsoleAction.SIGNED_IN,
                ConsoleActions::validate));
        all.add(new ConsoleAction(
                ConsoleAction.match("GET", Level.SERVICE, "GetClusterState"),
                this::requireClusterState,
                (exchange, caller) -> Map.of(
                        "status",
                        reports.status(),
                        "recon",
                        reports.ofRecon(),
                        "stepSeconds",
                        Traffic.STEP.toSeconds(),
                        "traffic",
                        traffic.points())));
        return all;
    }

    /** The flags only choose what the menu shows. */
    private Map<String, ?> user(Exchange exchange, Identity caller) {
        boolean cluster = allows(exchange, caller, CLUSTER_STATE, "*");
        return Map.of(
                "user", caller.role().isPresent() ? caller.sessionName() : caller.user(),
                "role", caller.role().map(AssumedRole::name).orElse(""),
                "accessKey", caller.key().getName(),
                "administrator", caller.rights().isAdministrator(),
                "expires", caller.sessionEnd().map(Instant::toEpochMilli).orElse(0L),
                "endpoint", address.of(exchange),
                "region", region,
                "recon", cluster ? reconLink(caller) : "",
                "may",
                        Map.of(
                                "cluster",
                                cluster,
                                "mirrors",
                                cluster && caller.rights().isAdministrator(),
                                "users",
                                allows(exchange, caller, "iam:ListUsers", Kind.USER.arn("")),
                                "explain",
                                allows(exchange, caller, EXPLAIN, "*"),
                                "groups",
                                allows(exchange, caller, "iam:ListGroups", Kind.GROUP.arn("")),
                                "policies",
                                allows(exchange, caller, "iam:ListPolicies", Kind.POLICY.arn("")),
                                "createBucket",
                                authorizer.allowsWithoutBucket(
                                        exchange, caller, AccessRequest.aside("s3:CreateBucket", "*", "", ""))));
    }

    /** Users who are no administrators need the password of Recon's own port. */
    private String reconLink(Identity caller) {
        return queryRecon.isOfferedTo(caller) ? ReconPages.LINK : reports.url();
    }

    /** The answer tells about the rules of any user and bucket. */
    private void requireExplaining(Exchange exchange, Identity caller) {
        if (!allows(exchange, caller, EXPLAIN, "*")) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: %s is not allowed %s", caller.user(), EXPLAIN);
        }
    }

    private static Map<String, ?> explain(Exchange exchange, Identity caller) {
        ExplainedAccess answer = caller.store()
                .explain(ExplainAccessQuery.newBuilder()
                        .setUser(ConsoleAction.text(exchange, "User"))
                        .setAction(ConsoleAction.text(exchange, "Of"))
                        .setBucket(ConsoleAction.text(exchange, "Bucket"))
                        .setKey(exchange.target().parameter("Key", ""))
                        .build());
        return Map.of(
                "s3", verdict(answer.getS3().getAllowed(), answer.getS3().getReason()),
                "nativeWithKey",
                        verdict(
                                answer.getNativeWithKey().getAllowed(),
                                answer.getNativeWithKey().getReason()),
                "native", verdict(answer.getAllowed(), answer.getReason()),
                "unified", answer.getUnified(),
                "missingKeys", answer.getMissingKeysList());
    }

    private static Map<String, ?> verdict(boolean allowed, String reason) {
        return Map.of("allowed", allowed, "reason", reason);
    }

    private void requireClusterState(Exchange exchange, Identity caller) {
        if (!allows(exchange, caller, CLUSTER_STATE, "*")) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: %s is not allowed %s", caller.user(), CLUSTER_STATE);
        }
    }

    /** Default rights don't apply to the cluster or to identities. */
    private boolean allows(Exchange exchange, Identity caller, String action, String resource) {
        Question question = new ActionContext(exchange, caller, action, resource, clock.millis());
        return caller.isWithinSession(question) && caller.rights().decide(question) == Verdict.ALLOWED;
    }

    /** Parses the policy in the body as storing it would. An invalid policy is a result, and not a failed request. */
    private static Map<String, ?> validate(Exchange exchange, Identity caller) throws IOException {
        ByteBuffer document = new Payload(exchange, caller, false).readWhole(MAX_POLICY_BYTES);
        String bucket = exchange.target().parameter("Bucket", "");
        try {
            if (bucket.isEmpty()) {
                Policies.check(StandardCharsets.UTF_8.decode(document).toString());
                return Map.of();
            }
            BucketPolicy policy = BucketPolicy.parse(document, bucket);
            policy.requireSupported();
            return Map.of("isPublic", policy.isPublic());
        } catch (S3Exception | MalformedPolicy e) {
            return Map.of("problem", String.valueOf(e.getMessage()));
        }
    }
}
