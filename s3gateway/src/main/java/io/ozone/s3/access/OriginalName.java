package io.ozone.s3.access;

import io.ozone.access.action.Action;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.access.policy.Rephrased;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.s3.http.Exchange;
import java.util.List;
import java.util.Optional;

/** What follows {@code .snapshot/SNAPSHOT/} in a name of an access request. */
record OriginalName(Role role, String bucket, String name) {
    /** What the name is to the request. */
    enum Role {
        KEY,
        PREFIX,
        COPY_SOURCE
    }

    /** Empty when the request reads nothing below {@code .snapshot}. The bucket may have no snapshots. */
    static Optional<OriginalName> of(Exchange exchange, AccessRequest request) {
        if (Action.of(request.action()).isInspecting()) {
            return of(Role.KEY, request.bucket(), request.key());
        }
        if (Action.of(request.action()).has(Action.Trait.LISTS)) {
            String prefix = request.prefix() == null ? exchange.target().parameter("prefix", "") : request.prefix();
            // Without a slash, OM takes the prefix for the beginning of ordinary names.
            return prefix.contains("/") ? of(Role.PREFIX, request.bucket(), prefix) : Optional.empty();
        }
        if (request.making() && exchange.form() == null && exchange.header(CopySourceName.HEADER) != null) {
            CopySourceName source = CopySourceName.parse(exchange);
            return of(Role.COPY_SOURCE, source.bucket(), source.key());
        }
        return Optional.empty();
    }

    private static Optional<OriginalName> of(Role role, String bucket, String whole) {
        return SnapshotPath.parse(whole).map(path -> new OriginalName(role, bucket, path.name()));
    }

    /** The same question, with this name in place of the long one. */
    Question in(Question asked) {
        return switch (role) {
            case KEY -> Rephrased.about(asked, bucket + "/" + name);
            case PREFIX -> Rephrased.with(asked, ConditionKey.PREFIX, List.of(name));
            case COPY_SOURCE -> Rephrased.with(asked, ConditionKey.COPY_SOURCE, List.of(bucket + "/" + name));
        };
    }
}
