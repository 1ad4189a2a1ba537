package io.ozone.s3.operation.configuration;

import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.Payload;
import io.ozone.s3.configuration.ConfigurationVersions;
import io.ozone.s3.configuration.StoredConfiguration;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.wire.om.BucketConfiguration;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Replaces a bucket configuration. */
public final class PutConfiguration implements Operation {
    /** 1,000 lifecycle rules; OM has lower limits for most kinds. */
    static final int MAX_BODY_BYTES = 512 << 10;

    private final Match match;
    private final StoredConfiguration configuration;
    private final int status;

    PutConfiguration(String name, String subresource, StoredConfiguration configuration, int status) {
        Match plain = Match.plain(name, "PUT", Level.BUCKET).subresource(subresource);
        this.match =
                configuration == StoredConfiguration.LIFECYCLE ? plain.headers(HeaderRules.TRANSITION_MINIMUM) : plain;
        this.configuration = configuration;
        this.status = status;
    }

    @Override
    public Match match() {
        return match;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        String bucket = exchange.target().bucket();
        ByteBuffer document = document(exchange, caller);
        BucketConfiguration parsed = configuration.read(document);
        if (configuration == StoredConfiguration.LIFECYCLE) {
            BucketConfiguration lifecycle = TransitionMinimum.add(exchange, parsed);
            store(caller, bucket, lifecycle);
            TransitionMinimum.announce(exchange, lifecycle.getDocument());
        } else {
            store(caller, bucket, parsed);
        }
        exchange.answer(status);
    }

    static void store(Identity caller, String bucket, BucketConfiguration configuration) {
        ConfigurationVersions.require(configuration, caller.store().identities()::clusterVersion);
        caller.store().putConfiguration(bucket, configuration);
    }

    /** Reads the request's document and verifies its checksum. */
    public static ByteBuffer document(Exchange exchange, Identity caller) throws IOException {
        return document(exchange, caller, true);
    }

    /** @param mustBeProtected whether the request needs a checksum or a signed body */
    static ByteBuffer document(Exchange exchange, Identity caller, boolean mustBeProtected) throws IOException {
        Payload payload = new Payload(exchange, caller, false);
        if (mustBeProtected && !payload.isProtected()) {
            throw S3Error.INVALID_REQUEST.failure(
                    "Missing required header for this request: Content-MD5; an x-amz-checksum or a signed body will do");
        }
        return payload.readWhole(MAX_BODY_BYTES);
    }
}
