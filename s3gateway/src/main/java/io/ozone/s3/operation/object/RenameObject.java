package io.ozone.s3.operation.object;

import io.ozone.client.KeyInfo;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Crypto;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.encryption.EncryptionHeaders;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.Percent;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.Permissions;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Gives an object another name in its bucket, in one step. It needs the permissions of a copy and of a deletion. The
 * conditions are checked on the objects as they were read, and OM renames only while both are unchanged.
 */
@NullMarked
public final class RenameObject implements Operation {
    private static final String SOURCE = "x-amz-rename-source";
    private static final String TOKEN = "x-amz-client-token";
    private static final List<String> CONDITIONS =
            List.of("if-match", "if-none-match", "if-modified-since", "if-unmodified-since");
    private static final Match MATCH = Match.plain("RenameObject", "PUT", Level.OBJECT)
            .subresource("renameObject")
            .headers(Stream.concat(
                            Stream.of(SOURCE, TOKEN),
                            CONDITIONS.stream().flatMap(name -> Stream.of(name, SOURCE + "-" + name)))
                    .toArray(String[]::new));

    private final BucketAuthorizer authorizer;

    public RenameObject(BucketAuthorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        String bucket = exchange.target().bucket();
        String key = exchange.target().key();
        String name = sourceName(exchange);
        // Refuses lists, in which policies would not find a star.
        WriteConditions.toStore(exchange);
        Optional<KeyInfo> found = ObjectVersion.find(exchange, caller, name);
        Optional<KeyInfo> replaced = ObjectVersion.find(exchange, caller, key);
        String token = token(exchange, caller);
        Optional<KeyInfo> done =
                replaced.filter(object -> token.equals(object.metadata().get(GatewayMetadata.RENAME_TOKEN)));
        Optional<KeyInfo> moved = done.or(() -> found);
        moved.ifPresent(object -> exchange.context().impliedHeaders(headersOf(object, name)));
        Permissions.requireRename(
                authorizer, exchange, caller, name, moved.map(KeyInfo::tags).orElse(Map.of()), hasConditions(exchange));
        exchange.throttle().admit();
        requireUnambiguous(exchange, caller, name);
        if (done.isPresent()) {
            exchange.answer(200);
            return;
        }
        KeyInfo source = found.orElseThrow(() -> S3Exception.of(
                        ErrorCode.KEY_NOT_FOUND.failure("There is no object %s in bucket %s", name, bucket))
                .with("Key", name));
        exchange.basis().requirePinned(bucket, name, "", source.generation());
        // Conditions of policies on an ACL see only the headers of a request, and this one has none.
        if (source.metadata().containsKey(GatewayMetadata.ACL)) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "Renaming an object with an ACL is not implemented; copy and delete it");
        }
        CopySource.check(exchange, SOURCE + "-", source);
        checkTarget(exchange, replaced);
        if (replaced.isPresent() && !exchange.basis().mayReplace()) {
            throw WriteConditions.conflict(key);
        }
        if (!name.equals(key)) {
            rename(exchange, caller, source, replaced.map(KeyInfo::generation).orElse(0L), token);
        }
        exchange.answer(200);
    }

    /** The headers of a CopyObject that has the same result. */
    private static Map<String, String> headersOf(KeyInfo object, String source) {
        Map<String, String> headers = new HashMap<>(EncryptionHeaders.requesting(object.encryption()));
        headers.put(ObjectHeaders.REDIRECT, object.metadata().getOrDefault(ObjectHeaders.REDIRECT, ""));
        headers.put("x-amz-copy-source", object.bucket() + "/" + source);
        StorageClass storageClass = StorageClass.of(object.replication());
        headers.put(StorageClass.HEADER, storageClass == StorageClass.STANDARD ? "" : storageClass.name());
        return headers;
    }

    private void rename(Exchange exchange, Identity caller, KeyInfo source, long replaced, String token) {
        String key = exchange.target().key();
        try {
            caller.store()
                    .rename(
                            source,
                            key,
                            replaced,
                            token,
                            authorizer.owners(source.bucket()).ofNew(caller.user(), false));
        } catch (OzoneException e) {
            throw e.code() == ErrorCode.KEY_NOT_FOUND
                    ? WriteConditions.conflict(key)
                    : WriteConditions.explain(e, key, exchange.header(WriteConditions.IF_NONE_MATCH) != null);
        }
    }

    /** Clients send the key, or the bucket and the key, with or without a slash in front. */
    private static String sourceName(Exchange exchange) {
        String written = writtenSource(exchange).replaceFirst("^/", "");
        String prefix = exchange.target().bucket() + "/";
        String name = written.startsWith(prefix) ? written.substring(prefix.length()) : written;
        if (name.isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.failure("%s must name the object to rename", SOURCE);
        }
        ObjectKeys.requireShort(name);
        return name;
    }

    private static String writtenSource(Exchange exchange) {
        return Percent.decode(
                Objects.requireNonNullElse(exchange.header(SOURCE), "").strip(), false);
    }

    private static void requireUnambiguous(Exchange exchange, Identity caller, String name) {
        String bucket = exchange.target().bucket();
        String written = writtenSource(exchange);
        if (written.equals(bucket + "/" + name)
                && ObjectVersion.find(exchange, caller, written).isPresent()) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "%s can mean two objects. Write /%s or /%s/%2$s", SOURCE, written, bucket);
        }
    }

    /** Whether the result reveals more of the replaced object than its existence. */
    private static boolean hasConditions(Exchange exchange) {
        return CONDITIONS.stream()
                .map(exchange::header)
                .anyMatch(value -> value != null && !value.strip().equals("*"));
    }

    private static void checkTarget(Exchange exchange, Optional<KeyInfo> replaced) {
        if (replaced.isPresent()) {
            CopySource.check(exchange, "", replaced.get());
        } else if (exchange.header(WriteConditions.IF_MATCH) != null || exchange.header("if-modified-since") != null) {
            throw S3Error.PRECONDITION_FAILED.failure(
                    "The conditions need an object %s, and there is none",
                    exchange.target().key());
        }
    }

    /** The same for the repetitions of one request; empty = it has no token. */
    private static String token(Exchange exchange, Identity caller) {
        String sent = exchange.header(TOKEN);
        if (sent == null) {
            return "";
        }
        String all = String.join(
                "\0",
                sent,
                caller.user(),
                exchange.header(SOURCE),
                exchange.target().key());
        return Crypto.hex(Crypto.digest("SHA-256").digest(all.getBytes(StandardCharsets.UTF_8)));
    }
}
