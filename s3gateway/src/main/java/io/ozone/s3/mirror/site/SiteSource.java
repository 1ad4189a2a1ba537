package io.ozone.s3.mirror.site;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.NotCopied;
import io.ozone.wire.om.BeginRound;
import io.ozone.wire.om.BegunRound;
import io.ozone.wire.om.BucketSettings;
import io.ozone.wire.om.GetSettingsQuery;
import io.ozone.wire.om.IdentityList;
import io.ozone.wire.om.ListRowsQuery;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.PortableRows;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SiteBuckets;
import io.ozone.wire.om.SiteRead;
import io.ozone.wire.om.SiteReads;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import io.ozone.wire.om.SiteState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One bucket of another site.
 *
 * @param name as in the row of a mirror
 */
record SiteSource(Function<SiteRequest, SiteReply> calls, String name) {
    /** The source no longer has a snapshot that the round needs. */
    static final class RoundLost extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RoundLost() {
            super("The source has dropped the snapshot of this round, so the next one compares all keys");
        }
    }

    /** The bucket that the mirror has followed does not exist any more. */
    static final class BucketGone extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BucketGone(String message) {
            super(message);
        }
    }

    BegunRound begin(BeginRound.Builder round) {
        return call(SiteRequest.newBuilder().setBegin(round)).getBegun();
    }

    void release(String follower) {
        call(SiteRequest.newBuilder().setRelease(follower));
    }

    BucketSettings settings() {
        return call(SiteRequest.newBuilder().setSettings(GetSettingsQuery.getDefaultInstance()))
                .getSettings();
    }

    PortableRows rows(ListRowsQuery query) {
        return call(SiteRequest.newBuilder().setRows(query)).getRows();
    }

    SiteState state() {
        return call(SiteRequest.newBuilder().setState(true)).getState();
    }

    SiteBuckets bucketsAfter(String position) {
        return call(SiteRequest.newBuilder().setBucketsAfter(position)).getBuckets();
    }

    IdentityList identitiesAfter(String row) {
        return call(SiteRequest.newBuilder().setIdentitiesAfter(row)).getIdentities();
    }

    S3Secret secretOf(String accessId) {
        return call(SiteRequest.newBuilder().setSecretOf(accessId)).getSecret();
    }

    /** @throws NotCopied when the source can't read this version */
    SiteReply read(long snapshot, PortableRow version, long offset, int length) {
        SiteReply reply = call(SiteRequest.newBuilder().setRead(readOf(snapshot, version, offset, length)));
        if (reply.getData().size() != length) {
            throw ErrorCode.IO_ERROR.failure(
                    "The source has sent %d bytes in place of %d",
                    reply.getData().size(), length);
        }
        return reply;
    }

    /** Reads whole versions in one request. The result lacks those that the source can't read. */
    Map<PortableRow, SiteReply> readAll(long snapshot, List<PortableRow> versions) {
        SiteReads.Builder reads = SiteReads.newBuilder();
        versions.forEach(one ->
                reads.addReads(readOf(snapshot, one, 0, (int) one.getRow().getLength())));
        List<SiteReply> replies =
                call(SiteRequest.newBuilder().setReads(reads)).getReplies().getRepliesList();
        if (replies.size() != versions.size()) {
            throw ErrorCode.IO_ERROR.failure("The source's reply does not fit the request");
        }
        Map<PortableRow, SiteReply> read = new HashMap<>();
        for (int i = 0; i < replies.size(); i++) {
            SiteReply reply = replies.get(i);
            if (reply.getError().isEmpty()
                    && reply.getData().size() == reads.getReads(i).getLength()) {
                read.put(versions.get(i), reply);
            }
        }
        return read;
    }

    private static SiteRead readOf(long snapshot, PortableRow version, long offset, int length) {
        return SiteRead.newBuilder()
                .setSnapshot(snapshot)
                .setKey(version.getName())
                .setVersionId(version.getRow().getVersionId())
                .setOffset(offset)
                .setLength(length)
                .setWithDataKey(offset + length == version.getRow().getLength())
                .build();
    }

    private SiteReply call(SiteRequest.Builder request) {
        request.setVolume(name.substring(0, Math.max(0, name.indexOf('/')))).setBucket(Mirrors.bucketOf(name));
        SiteReply reply = calls.apply(request.build());
        if (reply.getAboutVersion()) {
            throw new NotCopied("The source can't read it: " + reply.getMessage(), null);
        }
        if (reply.getError().equals(ErrorCode.SNAPSHOT_NOT_FOUND.name())) {
            throw new RoundLost();
        }
        String answer = "The source answers: " + reply.getMessage();
        if (request.hasBegin() && reply.getError().equals(ErrorCode.INVALID_STATE.name())) {
            throw new BucketGone(answer + ". " + SiteJob.ACCEPT_SOURCE);
        }
        if (reply.getError().equals(ErrorCode.BUCKET_NOT_FOUND.name())
                || reply.getError().equals(ErrorCode.VOLUME_NOT_FOUND.name())) {
            throw new BucketGone(answer);
        }
        if (!reply.getError().isEmpty()) {
            throw ErrorCode.IO_ERROR.failure("%s", answer);
        }
        // An absent listing must not be taken for an empty one.
        if (!request.hasRelease()
                && reply.getReplyCase().getNumber() != request.getRequestCase().getNumber()) {
            throw ErrorCode.IO_ERROR.failure("The source's reply does not fit the request");
        }
        return reply;
    }
}
