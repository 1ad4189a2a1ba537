package io.ozone.s3.console;

import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.auth.Presigner;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.Percent;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.Permissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Makes presigned URLs for the S3 endpoint. The caller's permissions are checked again whenever a link is used. */
record ShareLinks(BucketAuthorizer authorizer, Presigner presigner, S3Address address) {
    private static final String VERSION = "VersionId";

    ConsoleAction action() {
        return new ConsoleAction(
                ConsoleAction.match("POST", Level.OBJECT, "CreateShareLink", "Seconds", VERSION),
                (exchange, caller) -> {
                    RequestTarget target = exchange.target();
                    authorizer.require(
                            exchange,
                            caller,
                            Permissions.reading(target.bucket(), target.key(), target.parameter(VERSION, "")));
                },
                this::create);
    }

    private Map<String, ?> create(Exchange exchange, Identity caller) {
        RequestTarget target = exchange.target();
        Presigner.Link link = presigner.get(
                caller,
                address.of(exchange),
                "/" + target.bucket() + "/" + path(target.key()),
                target.parameter(VERSION, ""),
                Duration.ofSeconds(ConsoleAction.number(exchange, "Seconds", 1, Presigner.LONGEST.toSeconds())));
        return Map.of("url", link.url(), "expires", link.expires().toEpochMilli());
    }

    /** Clients resolve the segments {@code .} and {@code ..}, unless the slashes around them are escaped. */
    private static String path(String key) {
        if (key.equals(".") || key.equals("..")) {
            throw S3Error.INVALID_ARGUMENT.failure("No link can name the key '%s'; copy it to another name", key);
        }
        List<String> segments = List.of(key.split("/", -1));
        return segments.contains(".") || segments.contains("..") ? Percent.encode(key) : Percent.encodePath(key);
    }
}
