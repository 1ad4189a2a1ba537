package io.ozone.s3.operation.minio;

import io.ozone.access.policy.Json;
import io.ozone.common.time.Clock;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.Payload;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.iam.IamCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/** Reads the request of one admin call, runs it in one transaction of IAM, and sends its reply. */
record MinioOperation(MinioCall call, Authenticator authenticator, Clock clock) implements Operation {
    private static final int MAX_BODY_BYTES = 64 << 10;

    @Override
    public Match match() {
        return new Match(
                call.name(),
                call.method(),
                Api.MINIO,
                Level.SERVICE,
                "Action",
                Set.copyOf(call.parameters()),
                Set.of());
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        boolean changes = !call.method().equals("GET");
        AdminRequest request = new AdminRequest(exchange, caller, body(exchange, caller));
        Optional<Object> reply = IamCalls.run(
                exchange,
                caller,
                authenticator,
                clock,
                changes,
                iam -> Optional.ofNullable(call.work().run(request, iam)));
        // As in IAM's own API, users who change their keys must not keep the caches of all others empty.
        if (changes && KeyCalls.isOwn(call)) {
            authenticator.forget(exchange.target().parameter(UserCalls.ACCESS_KEY, ""));
        } else if (changes) {
            authenticator.forget();
        }
        if (reply.isEmpty()) {
            exchange.answer(call.status());
            return;
        }
        byte[] json = Json.write(reply.get()).getBytes(StandardCharsets.UTF_8);
        exchange.answer("application/json", call.sealedReply() ? SealedBodies.seal(json, caller.clientSecret()) : json);
    }

    private String body(Exchange exchange, Identity caller) throws IOException {
        if (exchange.body().length() <= 0) {
            return "";
        }
        ByteBuffer body = new Payload(exchange, caller, false).readWhole(MAX_BODY_BYTES);
        return StandardCharsets.UTF_8
                .decode(Json.utf8(call.sealedBody() ? SealedBodies.open(body, caller.clientSecret()) : body))
                .toString();
    }
}
