package io.ozone.cli.apply;

import com.google.protobuf.ByteString;
import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.Json;
import io.ozone.access.policy.MalformedPolicy;
import io.ozone.s3.configuration.PublicAccessBlock;
import io.ozone.wire.om.BucketConfiguration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The policy that a bucket has between two others: each Deny of both, and each Allow that both have. */
final class CommonPolicy {
    private static final String WITH_VARIABLES = "2012-10-17";

    /** A bucket's policy, and its block of public access. */
    record State(Optional<BucketConfiguration> policy, Optional<BucketConfiguration> block) {}

    private CommonPolicy() {}

    /** Empty = there is no such statement. @throws IllegalArgumentException if no single policy has that meaning */
    static Optional<BucketConfiguration> of(String bucket, State before, State after) {
        List<BucketConfiguration> policies =
                Stream.concat(before.policy.stream(), after.policy.stream()).toList();
        try {
            Set<Map<?, ?>> first = statements(bucket, before);
            Set<Map<?, ?>> second = statements(bucket, after);
            List<Map<?, ?>> kept = Stream.concat(first.stream(), second.stream())
                    .distinct()
                    .filter(one -> denies(one) || (first.contains(one) && second.contains(one)))
                    .toList();
            if (kept.isEmpty()) {
                return Optional.empty();
            }
            boolean variables = policies.stream().anyMatch(CommonPolicy::hasVariables);
            if (policies.stream().map(policy -> name(bucket, policy)).distinct().count() > 1
                    || policies.stream()
                            .anyMatch(policy -> hasVariables(policy) != variables
                                    && policy.getDocument().toStringUtf8().contains("${"))) {
                throw refusal("they differ in their Version, or in the name of their bucket");
            }
            String json = Json.write(Map.of("Version", variables ? WITH_VARIABLES : "2008-10-17", "Statement", kept));
            BucketConfiguration common = policies.get(0).toBuilder()
                    .setDocument(ByteString.copyFromUtf8(json))
                    .build();
            parse(bucket, common);
            return Optional.of(common);
        } catch (MalformedPolicy e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    /** Those that are in force, without their ids, which two policies may share. */
    private static Set<Map<?, ?>> statements(String bucket, State state) {
        Set<Map<?, ?>> statements = new LinkedHashSet<>();
        state.policy.ifPresent(policy -> {
            boolean voidsAllows = parse(bucket, policy).isPublic()
                    && state.block
                            .filter(block -> PublicAccessBlock.of(block).restrictsPublicBuckets())
                            .isPresent();
            Object written = fields(policy).get("Statement");
            (written instanceof List<?> list ? list.stream() : Stream.ofNullable(written)).forEach(statement -> {
                Map<?, ?> fields = new LinkedHashMap<>((Map<?, ?>) statement);
                fields.remove("Sid");
                if (!voidsAllows || denies(fields)) {
                    statements.add(fields);
                }
            });
        });
        return statements;
    }

    private static boolean denies(Map<?, ?> statement) {
        return "Deny".equals(statement.get("Effect"));
    }

    private static boolean hasVariables(BucketConfiguration policy) {
        return WITH_VARIABLES.equals(fields(policy).get("Version"));
    }

    private static Map<?, ?> fields(BucketConfiguration policy) {
        return (Map<?, ?>) Json.parse(policy.getDocument().toStringUtf8());
    }

    private static BucketPolicy parse(String bucket, BucketConfiguration policy) {
        return BucketPolicy.parse(policy.getDocument().asReadOnlyByteBuffer(), name(bucket, policy));
    }

    private static String name(String bucket, BucketConfiguration policy) {
        return policy.getPolicyBucket().isEmpty() ? bucket : policy.getPolicyBucket();
    }

    private static IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException(
                "change the policy in a run of its own, since it can't be merged with the stored one: " + reason);
    }
}
