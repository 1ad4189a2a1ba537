package io.ozone.s3.access;

import io.ozone.access.action.Action;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import java.time.Instant;
import java.util.List;

/**
 * The log delivery service storing a bucket's access log as an object.
 *
 * @param owner of the logged bucket
 * @param resource the log object, {@code bucket/key}
 */
record LogDelivery(String sourceArn, String owner, String resource, String region, long nowMillis) implements Question {
    @Override
    public String user() {
        return null;
    }

    @Override
    public String service() {
        return LOGGING_SERVICE;
    }

    @Override
    public String action() {
        return Action.PUT_OBJECT;
    }

    @Override
    public List<String> values(ConditionKey key, String name) {
        return switch (key) {
            case SOURCE_ARN -> List.of(sourceArn);
            case SOURCE_ACCOUNT -> List.of(owner, Arns.ACCOUNT);
            case REGION -> List.of(region);
            case CURRENT_TIME -> List.of(Instant.ofEpochMilli(nowMillis).toString());
            case EPOCH_TIME -> List.of(Long.toString(nowMillis / 1000));
            // The log never leaves the cluster, so policies that demand TLS do not refuse it.
            case SECURE_TRANSPORT -> List.of("true");
            default -> List.of();
        };
    }
}
