package io.ozone.s3.mirror.site;

import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.ozone.client.KeyInfo;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PortableBucket;
import io.ozone.client.ReadRange;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Exception;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.SiteRead;
import io.ozone.wire.om.SiteReplies;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import io.ozone.wire.om.SiteState;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/**
 * Answers the gateways of a second site, whose callers must be authorized. It changes nothing but
 * their hidden snapshots.
 *
 * @param gateway the gateway's own client
 */
public record SiteService(OzoneClient gateway, String s3Volume, DataKeys keys) {
    static final int MOST_READ_BYTES = 4 << 20;
    static final int SHORT_READ_BYTES = 64 << 10;
    static final int MOST_SHORT_READS = 8;
    private static final Duration LONGEST_READS = Duration.ofSeconds(10);

    public SiteReply answer(SiteRequest request) {
        String volume = request.getVolume().isEmpty() ? s3Volume : request.getVolume();
        PortableBucket bucket = gateway.portable(volume, request.getBucket());
        SiteReply.Builder reply = SiteReply.newBuilder();
        try {
            switch (request.getRequestCase()) {
                case BEGIN -> reply.setBegun(bucket.begin(request.getBegin()));
                case RELEASE -> bucket.release(request.getRelease());
                case SETTINGS -> reply.setSettings(bucket.settings());
                case ROWS -> reply.setRows(bucket.rows(request.getRows()));
                case READ -> read(volume, request.getBucket(), request.getRead(), reply);
                case READS -> reply.setReplies(readAll(request));
                case BUCKETS_AFTER ->
                    reply.setBuckets(new BucketListing(gateway, s3Volume).after(request.getBucketsAfter()));
                case STATE -> reply.setState(state());
                case IDENTITIES_AFTER ->
                    reply.setIdentities(IdentityUnits.page(gateway.identities(), request.getIdentitiesAfter()));
                case SECRET_OF -> reply.setSecret(gateway.mirrors(s3Volume).secretOf(request.getSecretOf()));
                case REQUEST_NOT_SET ->
                    throw ErrorCode.NOT_IMPLEMENTED.failure("This release does not know the request. Upgrade it");
            }
        } catch (OzoneException e) {
            reply.clear().setError(e.code().name()).setMessage(String.valueOf(e.getMessage()));
        }
        return reply.build();
    }

    /**
     * @throws OzoneException when this cluster serves no site. One that follows another is behind it, and may still
     *     have a key that was revoked there
     */
    SiteState state() {
        Mirrors mirrors = gateway.mirrors(s3Volume);
        List<Remote> sites = mirrors.remotes().stream().filter(Remote::getSite).toList();
        if (sites.isEmpty()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "This cluster serves no site until it has one itself. Run 'ozone mirror remote add --site' here too");
        }
        List<Mirror> following = sites.stream()
                .flatMap(remote -> mirrors.find(MirrorNames.ofAllBuckets(remote.getName())).stream())
                .toList();
        if (!following.stream().allMatch(Mirror::getWaiting)) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "This cluster follows a site itself, and can be followed after its promotion");
        }
        Services cluster = mirrors.cluster();
        return SiteState.newBuilder()
                .setFrozen(!following.isEmpty())
                .setHistory(cluster.getHistory())
                .setClusterId(cluster.getClusterId())
                .build();
    }

    private SiteReplies readAll(SiteRequest request) {
        List<SiteRead> reads = request.getReads().getReadsList();
        if (reads.size() > MOST_SHORT_READS || reads.stream().anyMatch(read -> read.getLength() > SHORT_READ_BYTES)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("A request has at most %d reads of 64 KB", MOST_SHORT_READS);
        }
        SiteReplies.Builder replies = SiteReplies.newBuilder();
        long begunNanos = Clock.SYSTEM.nanos();
        for (SiteRead read : reads) {
            // The caller repeats these one by one. It would give the whole request up after a minute.
            boolean isLate = Clock.SYSTEM.nanos() - begunNanos > LONGEST_READS.toNanos();
            replies.addReplies(
                    isLate
                            ? SiteReply.newBuilder()
                                    .setError(ErrorCode.TIMEOUT.name())
                                    .build()
                            : answer(request.toBuilder().setRead(read).build()));
        }
        return replies.build();
    }

    private void read(String volume, String bucket, SiteRead read, SiteReply.Builder reply) {
        if (read.getSnapshot() == 0
                || read.getOffset() < 0
                || read.getLength() < 0
                || read.getLength() > MOST_READ_BYTES) {
            throw ErrorCode.INVALID_ARGUMENT.failure("A read needs a snapshot, and has at most 4 MB");
        }
        OzoneBucket then = gateway.mirroring(
                        MirrorWrite.newBuilder().setSnapshot(read.getSnapshot()).build())
                .bucket(volume, bucket);
        KeyInfo version = read.getLength() == 0
                ? then.head(read.getKey(), read.getVersionId())
                : then.lookup(read.getKey(), read.getVersionId(), ReadRange.of(read.getOffset(), read.getLength()));
        try (InputStream stored = then.getStored(version, read.getOffset(), read.getLength())) {
            reply.setData(UnsafeByteOperations.unsafeWrap(readFully(stored, read.getLength())));
            if (read.getWithDataKey() && DataKeys.travels(version.encryption())) {
                reply.setDataKey(ByteString.copyFrom(keys.unwrap().apply(version.encryption())));
            }
        } catch (IOException | S3Exception e) {
            reply.clear()
                    .setError(ErrorCode.IO_ERROR.name())
                    .setMessage(String.valueOf(e.getMessage()))
                    .setAboutVersion(true);
        }
    }

    static byte[] readFully(InputStream stored, int length) throws IOException {
        byte[] data = new byte[length];
        ByteStreams.readFully(stored, data);
        return data;
    }
}
