package io.ozone.s3.mirror;

import io.ozone.client.DeleteMarkerException;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyPart;
import io.ozone.client.VersionName;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.Sources;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.Mirror;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * Shows the source's objects as their copies will be, for the reads of keys that are not settled.
 *
 * @param owner of the bucket, and of all copies
 */
record SourceReads(SourceObjects source, Mirror mirror, String owner) {
    private static final Pattern OF_PARTS = Pattern.compile("[0-9a-fA-F]{32}-([1-9]\\d{0,4})");
    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/\\d+");
    private static final int PIECE_BYTES = 256 << 10;

    /**
     * @param versions those of the key, the oldest first
     * @param showsIds whether the local bucket keeps versions
     */
    KeyInfo head(String key, List<Version> versions, String versionId, boolean showsIds) {
        Version version = versions.reversed().stream()
                .filter(one -> versionId.isEmpty() || one.id().equals(versionId))
                .findFirst()
                .orElseThrow(() -> versionId.isEmpty()
                        ? ErrorCode.KEY_NOT_FOUND.failure("Bucket %s has no key %s", mirror.getBucket(), key)
                        : ErrorCode.NO_SUCH_VERSION.failure("Key %s has no version %s", key, versionId));
        if (version.isMarker()) {
            throw new DeleteMarkerException(
                    versionId.isEmpty() ? ErrorCode.KEY_NOT_FOUND : ErrorCode.IS_DELETE_MARKER,
                    "Version " + version.id() + " of key " + key + " is a delete marker",
                    version.id(),
                    version.modifiedMillis());
        }
        return describe(
                version,
                showsIds ? version.id() : "",
                new TreeMap<>(SourceObjects.metadataOf(source.head(version))),
                source.tags(version),
                partsOf(version),
                source.lock(version));
    }

    KeyInfo listed(Version version) {
        return describe(version, version.id(), Map.of(), Map.of(), List.of(), KeyLock.getDefaultInstance());
    }

    @SuppressWarnings("NullAway") // An object without an expiration has null there.
    private KeyInfo describe(
            Version version,
            String id,
            Map<String, String> metadata,
            Map<String, String> tags,
            List<KeyPart> parts,
            KeyLock lock) {
        return new KeyInfo(
                mirror.getVolume(),
                mirror.getBucket(),
                version.key(),
                version.length(),
                version.modifiedMillis(),
                version.modifiedMillis(),
                version.etag(),
                Replication.getDefaultInstance(),
                Sources.GENERATION,
                id,
                metadata,
                tags,
                owner,
                parts,
                null,
                lock,
                Encryption.getDefaultInstance(),
                List.of());
    }

    private List<KeyPart> partsOf(Version version) {
        Matcher etag = OF_PARTS.matcher(version.etag());
        return etag.matches() ? new Parts(Integer.parseInt(etag.group(1)), number -> part(version, number)) : List.of();
    }

    private KeyPart part(Version version, int number) {
        try {
            HeadObjectResponse head = source.s3()
                    .headObject(request -> request.bucket(source.bucket())
                            .key(version.key())
                            .versionId(idOf(version.id()))
                            .partNumber(number));
            Matcher range = RANGE.matcher(Objects.toString(head.contentRange(), ""));
            if (range.matches()) {
                long offset = Long.parseLong(range.group(1));
                return new KeyPart(number, offset, Long.parseLong(range.group(2)) + 1 - offset, "");
            }
        } catch (SdkException e) {
            throw Failures.unavailable(mirror.getBucket(), e);
        }
        throw ErrorCode.BUSY.failure(
                "The parts of %s are not known until it is copied; repeat the request", version.key());
    }

    ObjectStore.Reader open(KeyInfo object, long offset, long length) {
        return new Download(this, object, offset, length);
    }

    private ResponseInputStream<GetObjectResponse> get(KeyInfo object, long offset, long length) {
        boolean isWhole = length == object.length();
        ResponseInputStream<GetObjectResponse> body = source.s3()
                .getObject(request -> request.bucket(source.bucket())
                        .key(object.name())
                        .versionId(idOf(object.versionId().isEmpty() ? VersionName.NULL_ID : object.versionId()))
                        .range(isWhole ? null : "bytes=" + offset + "-" + (offset + length - 1)));
        GetObjectResponse sent = body.response();
        if (!Objects.equals(sent.contentLength(), length)
                || !(object.etag().isEmpty() || object.etag().equals(SourcePages.unquoted(sent.eTag())))) {
            body.abort();
            throw new NotCopied("The source sends other bytes than it has listed", null);
        }
        return body;
    }

    private @Nullable String idOf(String id) {
        return source.hasVersions() ? id : null;
    }

    /** Asks the source for a part when it is needed, which is rare. A search by number needs at most 14 parts. */
    private static final class Parts extends AbstractList<KeyPart> implements RandomAccess {
        private final int count;
        private final IntFunction<KeyPart> byNumber;

        Parts(int count, IntFunction<KeyPart> byNumber) {
            this.count = count;
            this.byNumber = byNumber;
        }

        @Override
        public KeyPart get(int index) {
            return byNumber.apply(Objects.checkIndex(index, count) + 1);
        }

        @Override
        public int size() {
            return count;
        }
    }

    private static final class Download implements ObjectStore.Reader {
        private final SourceReads reads;
        private final KeyInfo object;
        private final long offset;
        private final byte[] piece;
        private long left;
        private @Nullable ResponseInputStream<GetObjectResponse> body;

        Download(SourceReads reads, KeyInfo object, long offset, long length) {
            this.reads = reads;
            this.object = object;
            this.offset = offset;
            this.piece = new byte[Math.clamp(length, 1, PIECE_BYTES)];
            this.left = length;
        }

        @Override
        public @Nullable ByteBuffer next() throws IOException {
            if (left == 0) {
                return null;
            }
            try {
                if (body == null) {
                    body = reads.get(object, offset, left);
                }
                int count = (int) Math.min(left, piece.length);
                if (body.readNBytes(piece, 0, count) < count) {
                    throw new IOException("The source has sent fewer bytes than it has named");
                }
                left -= count;
                return ByteBuffer.wrap(piece, 0, count);
            } catch (IOException | SdkException | NotCopied e) {
                throw new IOException(Failures.unavailable(object.bucket(), e));
            }
        }

        @Override
        public void close() {
            if (body == null) {
                return;
            }
            try (ResponseInputStream<GetObjectResponse> ended = body) {
                if (left > 0) {
                    ended.abort();
                }
            } catch (IOException e) {
                body.abort();
            }
        }
    }
}
