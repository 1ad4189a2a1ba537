package io.ozone.s3.mirror;

import io.ozone.s3.operation.object.ObjectHeaders;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.RetentionMode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** Reads the versions of a remote bucket. */
record SourceObjects(S3Client s3, String bucket, boolean hasVersions, boolean hasLocks) {
    private static final Set<String> NO_LOCK =
            Set.of("NoSuchObjectLockConfiguration", "ObjectLockConfigurationNotFoundError", "NoSuchObjectLegalHold");

    /** The SDK compares the bytes with the version's checksum, if it has one. */
    ResponseInputStream<GetObjectResponse> read(Version version) {
        try {
            return get(version, GetObjectRequest.builder().checksumMode(ChecksumMode.ENABLED));
        } catch (S3Exception e) {
            if (codeOf(e).equals("InvalidObjectState")) {
                throw new NotCopied("It is archived. Restore it at the source", e);
            }
            if (e.statusCode() == 400 && codeOf(e).equals("InvalidRequest")) {
                throw new NotCopied("The source refuses it, as it does for SSE-C: " + Failures.describe(e), e);
            }
            throw e;
        }
    }

    ResponseInputStream<GetObjectResponse> readPart(Version version, int number) {
        return get(version, GetObjectRequest.builder().partNumber(number));
    }

    /**
     * The null version may have been replaced since it was listed. If-Match can't exclude that, because SeaweedFS
     * applies it to the latest version.
     */
    private ResponseInputStream<GetObjectResponse> get(Version version, GetObjectRequest.Builder request) {
        ResponseInputStream<GetObjectResponse> body = s3.getObject(request.bucket(bucket)
                .key(version.key())
                .versionId(idOf(version))
                .build());
        String etag = SourcePages.unquoted(body.response().eTag());
        if (version.isNull() && !version.etag().isEmpty() && !etag.equals(version.etag())) {
            body.abort();
            throw new NotCopied(
                    "The source lists the ETag %s, and now sends '%s'. The next pass tries again"
                            .formatted(version.etag(), etag),
                    null);
        }
        return body;
    }

    HeadObjectResponse head(Version version) {
        return s3.headObject(
                request -> request.bucket(bucket).key(version.key()).versionId(idOf(version)));
    }

    /** Whether the source itself says so. That a listing lacks the version is no proof. */
    boolean lacks(Version version) {
        try {
            head(version);
            return false;
        } catch (S3Exception e) {
            // S3 answers 405 for a delete marker.
            if (e.statusCode() != 404 && e.statusCode() != 405) {
                throw e;
            }
            return e.statusCode() == 404 && !(version.isMarker() && isListedAlone(version));
        }
    }

    /** Ceph and SeaweedFS answer 404 for every delete marker, so the key's own listing must confirm that answer. */
    private boolean isListedAlone(Version marker) {
        SourcePages pages = new SourcePages(s3, bucket);
        return idOf(marker) != null
                && DirectoryListing.shows((prefix, after) -> pages.versions(prefix, "/", after), marker);
    }

    /** The headers that S3 stores with an object. */
    static Map<String, String> metadataOf(SdkResponse response) {
        try {
            return ObjectHeaders.toStore(response.sdkHttpResponse().headers());
        } catch (io.ozone.s3.error.S3Exception e) {
            throw new NotCopied(String.valueOf(e.getMessage()), e);
        }
    }

    Map<String, String> tags(Version version) {
        try {
            return s3
                    .getObjectTagging(
                            request -> request.bucket(bucket).key(version.key()).versionId(idOf(version)))
                    .tagSet()
                    .stream()
                    .collect(Collectors.toMap(Tag::key, Tag::value, (first, second) -> second));
        } catch (S3Exception e) {
            if (e.statusCode() == 501 || codeOf(e).equals("NoSuchTagSet")) {
                return Map.of();
            }
            throw e;
        }
    }

    /** The headers of an object lack its lock, without any error, unless the key may read locks. */
    KeyLock lock(Version version) {
        KeyLock.Builder lock = KeyLock.newBuilder();
        if (!hasLocks) {
            return lock.build();
        }
        unlessNone(() -> s3.getObjectRetention(request ->
                                request.bucket(bucket).key(version.key()).versionId(idOf(version)))
                        .retention())
                .filter(retention -> retention.mode() != null && retention.retainUntilDate() != null)
                .ifPresent(retention -> lock.getRetentionBuilder()
                        .setMode(RetentionMode.valueOf(retention.modeAsString()))
                        .setUntilMillis(retention.retainUntilDate().toEpochMilli()));
        unlessNone(() -> s3.getObjectLegalHold(request ->
                                request.bucket(bucket).key(version.key()).versionId(idOf(version)))
                        .legalHold())
                .ifPresent(hold -> lock.setLegalHold(hold.status() == ObjectLockLegalHoldStatus.ON));
        return lock.build();
    }

    /** What of a lock still has an effect. */
    static KeyLock inForce(KeyLock lock, long nowMillis) {
        KeyLock.Builder rest = lock.toBuilder().setLegalHold(lock.getLegalHold());
        if (lock.getRetention().getUntilMillis() <= nowMillis) {
            rest.getRetentionBuilder().clear();
        }
        return rest.build();
    }

    private static <T> Optional<T> unlessNone(Supplier<T> call) {
        try {
            return Optional.ofNullable(call.get());
        } catch (S3Exception e) {
            if (NO_LOCK.contains(codeOf(e))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Empty = the answer is no error document of S3. */
    static String codeOf(S3Exception failure) {
        return failure.awsErrorDetails() == null
                ? ""
                : Objects.toString(failure.awsErrorDetails().errorCode(), "");
    }

    /** Without its id, the answer would be about another version. */
    private @Nullable String idOf(Version version) {
        return hasVersions || !version.isNull() ? version.id() : null;
    }
}
