package io.ozone.s3.operation.minio;

import io.ozone.access.policy.Json;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Parameter;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.operation.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The table of MinIO's admin calls. All others get NotImplemented. */
public final class MinioCalls {
    private static final String BUCKET = "minio";
    private static final Pattern PATH = Pattern.compile("admin/v[34]/(.+)");

    /** Tools such as MinIO's provider for Terraform tell a missing thing from a failure by these codes. */
    private static final Map<String, String> NOT_FOUND = Map.of(
            Kind.USER.noun(),
            "XMinioAdminNoSuchUser",
            Kind.GROUP.noun(),
            "XMinioAdminNoSuchGroup",
            Kind.POLICY.noun(),
            "XMinioAdminNoSuchPolicy",
            KeyCalls.NOUN,
            "XMinioAdminServiceAccountNotFound");

    private MinioCalls() {}

    /**
     * The path is also that of an object in a bucket named minio. MinIO's admin library names itself, and signs in the
     * header. The holder of a presigned URL chooses the user agent, and must not get the signer's admin calls.
     */
    public static boolean isCalled(Exchange exchange) {
        RequestTarget target = exchange.target();
        return target.bucket().equals(BUCKET)
                && PATH.matcher(target.key()).matches()
                && Objects.requireNonNullElse(exchange.header("user-agent"), "").contains("madmin-go")
                && Objects.requireNonNullElse(exchange.header("authorization"), "")
                        .startsWith("AWS4-")
                && !exchange.isForwarded();
    }

    /** The target with the call's name as its action, as the other APIs have it. */
    public static RequestTarget target(RequestTarget sent) {
        List<Parameter> parameters = new ArrayList<>(sent.parameters());
        parameters.add(0, new Parameter("Action", PATH.matcher(sent.key()).replaceFirst("$1")));
        return new RequestTarget(sent.rawPath(), "", "", parameters);
    }

    public static List<Operation> all(Authenticator authenticator, BucketAuthorizer authorizer, Clock clock) {
        return Stream.of(
                        UserCalls.all(),
                        GroupCalls.all(),
                        PolicyCalls.all(),
                        KeyCalls.all(),
                        new BucketCalls(authorizer).all())
                .flatMap(List::stream)
                .<Operation>map(call -> new MinioOperation(call, authenticator, clock))
                .toList();
    }

    /** The body of an error response. */
    public static byte[] error(S3Exception error, String requestId) {
        return Json.write(Map.of(
                        "Code",
                        NOT_FOUND.getOrDefault(error.details().getOrDefault(Rows.MISSING, ""), error.code()),
                        "Message",
                        String.valueOf(error.getMessage()),
                        "RequestId",
                        requestId))
                .getBytes(StandardCharsets.UTF_8);
    }
}
