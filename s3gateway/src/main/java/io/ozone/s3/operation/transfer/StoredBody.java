package io.ozone.s3.operation.transfer;

import io.ozone.client.KeyInfo;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.auth.Crypto;
import io.ozone.s3.body.ByteSink;
import io.ozone.s3.body.ContentChecksum;
import io.ozone.s3.body.ContentChecksum.Kind;
import io.ozone.s3.body.ObjectBody;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.store.ObjectStore;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The content of an existing object, or a range of it, as the body of a copy. */
public final class StoredBody extends ObjectBody {
    /** Under a rate limit the source is read in runs, so that a pause keeps no reader and discards nothing. */
    private static final long RUN_BYTES = 1 << 20;

    private final Exchange exchange;
    private final ObjectStore store;
    private final KeyInfo source;
    private final ContentKey sourceKey;
    private final ByteRange range;
    private final LongAnswer answer;
    private final MessageDigest md5 = Crypto.digest("MD5");
    private final Kind kind;
    private final ContentChecksum checksum;

    private UnaryOperator<OzoneException> explanation = UnaryOperator.identity();
    private long copied;
    private byte[] md5Value;
    private String checksumValue;

    /**
     * @param exchange kept alive during the copy
     * @param source with locations
     * @param sourceKey to its content
     * @param kind of the checksum to compute; null = none
     */
    public StoredBody(
            Exchange exchange,
            ObjectStore store,
            KeyInfo source,
            ContentKey sourceKey,
            ByteRange range,
            Kind kind,
            Clock clock) {
        this.exchange = exchange;
        this.store = store;
        this.source = source;
        this.sourceKey = sourceKey;
        this.range = range;
        this.kind = kind;
        this.checksum = kind == null ? null : kind.start();
        this.answer = new LongAnswer(exchange, clock);
    }

    /** Translates the failures of a copy that continues in another thread, which its operation can't catch. */
    public void explainLaterFailures(UnaryOperator<OzoneException> value) {
        explanation = value;
    }

    @Override
    public long length() {
        return range.length();
    }

    @Override
    public long mostBytes() {
        return range.length();
    }

    @Override
    public boolean transferTo(ByteSink sink, Duration timeout) throws IOException {
        while (copied < range.length()) {
            if (exchange.throttle().mustPause()) {
                answer.keepUp();
                return false;
            }
            long left = range.length() - copied;
            long run = exchange.throttle().isLimited() ? Math.min(left, RUN_BYTES) : left;
            try (ObjectStore.Reader reader = sourceKey.read(store, source, range.offset() + copied, run)) {
                transfer(reader, run, sink);
            }
            copied += run;
        }
        md5Value = md5.digest();
        checksumValue = checksum == null ? null : checksum.base64();
        return true;
    }

    @Override
    public void resumeWhenReadable(Exchange.Step next) {
        exchange.resumeEachSecond(() -> {
            try {
                next.run();
            } catch (OzoneException e) {
                throw explanation.apply(e);
            }
        });
    }

    private void transfer(ObjectStore.Reader reader, long length, ByteSink sink) throws IOException {
        long left = length;
        while (left > 0) {
            ByteBuffer data = reader.next();
            if (data == null || data.remaining() > left) {
                throw new EOFException(
                        "The source's data does not end where its length says: " + left + " bytes are left");
            }
            left -= data.remaining();
            exchange.throttle().moved(data.remaining());
            md5.update(data.duplicate());
            if (checksum != null) {
                checksum.update(data.duplicate());
            }
            sink.accept(data);
            answer.keepUp();
        }
    }

    @Override
    public String md5Hex() {
        return Crypto.hex(md5Value);
    }

    @Override
    public Kind checksumKind() {
        return kind;
    }

    @Override
    public Map<String, String> checksums() {
        return kind == null ? Map.of() : Map.of(kind.header(), checksumValue);
    }
}
