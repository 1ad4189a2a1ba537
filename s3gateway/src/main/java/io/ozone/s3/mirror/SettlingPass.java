package io.ozone.s3.mirror;

import io.ozone.client.UploadInfo;
import io.ozone.client.UploadPage;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The last pass of a bucket that reads through. It settles every key, and then ends the mirror. Any gateway continues
 * it after a failure, and it is repeated until it has no losses, or only accepted ones.
 */
record SettlingPass(MirrorJob.Means means, MirrorLease lease) {
    void run(S3Client s3, ExecutorService workers) throws InterruptedException {
        Mirror mirror = lease.mirror();
        String bucket = mirror.getBucket();
        long readThrough =
                means.store().mirrors().settled(bucket, List.of(), List.of()).getReadThrough();
        SourceSettings settings = new SourceSettings(s3, mirror);
        KeySettler settler = new KeySettler(means, mirror, readThrough, s3, settings, lease.pace());
        long created = settler.requireSameSource();
        settler.settleSettings();
        // Either side may have changed a setting since. Copying it could undo a client's change.
        List<String> lost = new ArrayList<>(settings.lost());
        settings.compareWith(settler.unfiltered(), bucket)
                .forEach(name -> lost.add(name + ": the source's differs, and the bucket keeps its own"));
        lease.change(state -> settings.noteIn(state)
                .clearObstacle()
                .setSourceCreatedMillis(created)
                .clearLostSettings()
                .addAllLostSettings(lost));
        MirrorPass begun = choosePass();
        SourceListing source = new SourceListing(s3, mirror.getSourceBucket(), settings.hasVersions());
        KeyWalk keys = new KeyWalk(
                after -> {
                    KeyWalk.Page page = source.after(after);
                    // The page of a bucket that was created anew meanwhile would skip keys of the real one.
                    settler.requireSameSource();
                    return page;
                },
                KeyWalk.listingOf(settler.unfiltered(), bucket),
                begun.getPosition());
        MirrorPass done = new Step(settler, mirror.getSwitchedMillis())
                .runFor(keys, lease.continuePass(begun, MirrorState.Builder::setRunning), workers);
        if (lease.mayPromote(done)) {
            abortOwnUploads(means.store().as(settler.owner()), bucket);
            lease.promote();
        }
        lease.leavePass(state -> MirrorJob.end(state, done));
    }

    private MirrorPass choosePass() {
        MirrorPass running = lease.state().getRunning();
        long request = lease.mirror().getRequest().getNumber();
        return running.getRequest() == request
                ? running
                : lease.newPass(MirrorPass.Kind.LAST).setRequest(request).build();
    }

    /** They are left of copies that a client's write has made needless. The clients' own uploads stay. */
    private static void abortOwnUploads(ObjectStore store, String bucket) {
        for (UploadPage page = store.listUploads(bucket, "", "", "", "", 0); ; ) {
            page.uploads().forEach(upload -> abortIfOwn(store, bucket, upload));
            if (!page.truncated()) {
                return;
            }
            UploadInfo last = page.uploads().getLast();
            page = store.listUploads(bucket, "", last.key(), last.uploadId(), "", 0);
        }
    }

    private static void abortIfOwn(ObjectStore store, String bucket, UploadInfo listed) {
        try {
            if (store.upload(bucket, listed.key(), listed.uploadId())
                    .metadata()
                    .containsKey(GatewayMetadata.MIRROR_SOURCE)) {
                store.abortUpload(bucket, listed.key(), listed.uploadId());
            }
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.NO_SUCH_UPLOAD) {
                throw e;
            }
        }
    }

    private record Step(KeySettler settler, long switchedMillis) implements KeyStep {
        @Override
        public boolean isNeeded(KeyWalk.Key key) {
            return true;
        }

        @Override
        public void run(KeyWalk.Key key, MirrorPass.Builder counts) throws IOException {
            settler.settle(key.name(), key::source, counts);
            key.source().stream()
                    .filter(version -> version.modifiedMillis() > switchedMillis)
                    .forEach(
                            version -> counts.addFindings(
                                    KeyStep.finding(
                                            version,
                                            "It was written at the source after the switch, and may be missing here. Stop its writer")));
        }
    }
}
