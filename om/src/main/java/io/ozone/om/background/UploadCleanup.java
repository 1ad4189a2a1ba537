package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.OmCommand;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts multipart uploads that were begun long ago and never completed. Otherwise their parts would use space for
 * ever.
 */
public final class UploadCleanup implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(UploadCleanup.class);

    private final Proposals proposals;
    private final GroupTime time;
    private final TableSweep sweep;
    private final long maxAgeMillis;

    public UploadCleanup(Proposals proposals, GroupTime time, Duration maxAge, TaskRuns runs) {
        this.sweep = new TableSweep(proposals, runs);
        this.proposals = proposals;
        this.time = time;
        this.maxAgeMillis = maxAge.toMillis();
    }

    @Override
    public void run() throws InterruptedException {
        GroupTime.Round round = proposals.isLeader()
                ? time.round("Cleanups of multipart uploads").orElse(null)
                : null;
        if (round == null) {
            return;
        }
        long oldest = round.now() - maxAgeMillis;
        long aborted = sweep.run(
                OmTables.UPLOADS, upload -> upload.getCreatedMillis() < oldest, 1, rows -> abort(rows.get(0)));
        if (aborted > 0) {
            LOG.info("Aborted {} multipart uploads that were older than {} ms", aborted, maxAgeMillis);
        }
    }

    /**
     * Proposes one command per upload, because each may have ten thousand parts. An upload that has ended meanwhile is
     * no error.
     */
    private void abort(String row) throws InterruptedException {
        String[] bucket = Rows.bucketOf(row).split("/", -1);
        proposals.propose(
                OmCommand.newBuilder()
                        .setAbortMultipartUpload(AbortMultipartUploadCommand.newBuilder()
                                .setVolume(bucket[1])
                                .setBucket(bucket[2])
                                .setKey(Rows.keyName(row))
                                .setUploadId(Rows.uploadIdOf(row)))
                        .build(),
                ErrorCode.NO_SUCH_UPLOAD,
                ErrorCode.BUCKET_NOT_FOUND,
                ErrorCode.VOLUME_NOT_FOUND);
    }
}
