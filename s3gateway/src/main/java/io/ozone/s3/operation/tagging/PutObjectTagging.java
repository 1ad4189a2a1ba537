package io.ozone.s3.operation.tagging;

import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.Payload;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.object.ObjectVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;

/** Replaces the tags of an object version. */
public final class PutObjectTagging implements Operation {
    private static final Match MATCH = Match.plain("PutObjectTagging", "PUT", Level.OBJECT)
            .subresource("tagging")
            .parameters(ObjectVersion.PARAMETER);

    private final BucketAuthorizer authorizer;

    public PutObjectTagging(BucketAuthorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        ByteBuffer document = new Payload(exchange, caller, false).readWhole(ObjectTags.MAX_BODY_BYTES);
        Map<String, String> tags = ObjectTags.ofDocument(document);
        authorizer.require(exchange, caller, request(exchange.target()).withTags(tags));
        exchange.throttle().admit();
        ObjectTags.set(exchange, caller.store(), tags);
        exchange.answer(200);
    }

    private static AccessRequest request(RequestTarget target) {
        String versionId = ObjectVersion.named(target);
        String action = versionId.isEmpty() ? "s3:PutObjectTagging" : "s3:PutObjectVersionTagging";
        return AccessRequest.of(action, target.bucket(), target.key(), versionId);
    }
}
