package io.ozone.s3.mirror.site;

import io.ozone.client.BucketInfo;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.client.Page;
import io.ozone.client.VolumeChange;
import io.ozone.client.VolumeInfo;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.MirrorLease;
import io.ozone.s3.mirror.PassRun;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorPass.Kind;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.SiteBuckets;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import io.ozone.wire.om.Volume;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.s3.S3Client;

/** Gives each bucket of a remote a mirror of the same name. It deletes no bucket, and takes over none. At a site, it
 * also follows the volumes, the links and the identities.
 */
public final class AllBucketsJob {
    private final OzoneClient gateway;
    private final Mirrors mirrors;
    private final MirrorLease lease;
    private final Mirror mirror;
    private final Set<String> followed;
    private final PassRun pass;

    /** @param gateway the gateway's own client */
    public AllBucketsJob(OzoneClient gateway, MirrorLease lease) {
        this.gateway = gateway;
        this.lease = lease;
        this.mirror = lease.mirror();
        this.mirrors = gateway.mirrors(mirror.getVolume());
        this.followed = mirrors.list().stream()
                .filter(one -> one.getRemote().equals(mirror.getRemote()) && !MirrorNames.isOfAllBuckets(one))
                .map(mirrors::nameOf)
                .collect(Collectors.toCollection(HashSet::new));
        this.pass = lease.continuePass(lease.newPass(Kind.COPY).build(), (state, progress) -> {});
    }

    public void followStore(S3Client s3) {
        s3.listBucketsPaginator().buckets().forEach(bucket -> adopt(bucket.name(), bucket.name()));
        end();
    }

    public void followSite(Function<SiteRequest, SiteReply> calls, Clock clock) {
        SiteSource source = new SiteSource(calls, "");
        OzoneClient copier = gateway.mirroring(
                MirrorWrite.newBuilder().setLease(lease.number()).build());
        Optional<IdentitySync> identities = Optional.of(new IdentitySync(source, copier, mirrors, pass, clock))
                .filter(any -> mirror.getIdentities());
        SiteBuckets page = source.bucketsAfter("");
        if (mirror.getWaiting()) {
            if (page.getFrozen()) {
                throw ErrorCode.INVALID_STATE.failure(
                        "Each site waits for the other. Run 'ozone mirror promote --all --force' at the one whose"
                                + " keys count");
            }
            identities.ifPresent(IdentitySync::adoptReturning);
            lease.report(ReportMirrorCommand.newBuilder().setEndsRound(true));
        }
        identities.ifPresent(sync -> sync.run(lease.request() != 0));
        for (add(page); !page.getNext().isEmpty(); add(page)) {
            page = source.bucketsAfter(page.getNext());
        }
        end();
    }

    private void add(SiteBuckets page) {
        UnaryOperator<String> here = volume -> volume.equals(page.getS3Volume()) ? mirror.getVolume() : volume;
        for (Volume volume : page.getVolumesList()) {
            attempt(volume.getName(), () -> copyVolume(here.apply(volume.getName()), volume));
        }
        for (Bucket bucket : page.getBucketsList()) {
            String volume = here.apply(bucket.getVolume());
            String name = mirrors.nameOf(volume, bucket.getName());
            if (bucket.hasSource()) {
                attempt(
                        name,
                        () -> copyLink(
                                volume, bucket, here.apply(bucket.getSource().getVolume())));
            } else {
                adopt(name, name.contains("/") ? bucket.getVolume() + "/" + bucket.getName() : name);
            }
        }
    }

    private void adopt(String name, String source) {
        if (followed.contains(name)) {
            return;
        }
        attempt(name, () -> {
            String volume = mirrors.volumeOf(name);
            Optional<BucketInfo> found = unlessMissing(() -> gateway.bucketInfo(volume, Mirrors.bucketOf(name)));
            if (found.isEmpty()) {
                CreateMirrorCommand.Builder command = CreateMirrorCommand.newBuilder()
                        .setRemote(mirror.getRemote())
                        .setSourceBucket(source)
                        .setBytesPerSecond(mirror.getBytesPerSecond());
                command.getCreateBuilder().setOwner(mirror.getTemplate().getOwner());
                if (mirror.getTemplate().getReplication().getSerializedSize() > 0) {
                    command.getCreateBuilder()
                            .setReplication(mirror.getTemplate().getReplication());
                }
                mirrors.create(name, command);
                followed.add(name);
            } else if (mirrors.find(name).isPresent() || !wasMirror(found.get())) {
                throw ErrorCode.BUCKET_ALREADY_EXISTS.failure(
                        "This cluster has its own bucket of this name. Follow the source's with 'ozone mirror create"
                                + " --name'");
            }
        });
    }

    private boolean wasMirror(BucketInfo bucket) {
        return !bucket.isLink()
                && !gateway.portable(bucket.volume(), bucket.name())
                        .settings()
                        .getIdSuffix()
                        .isEmpty();
    }

    /** The owner and the entries of a volume give rights to all its buckets, so they must not reach local ones. */
    private void copyVolume(String name, Volume wanted) {
        VolumeInfo volume = unlessMissing(() -> gateway.volume(name))
                .orElseGet(() -> gateway.createVolume(name, VolumeOptions.DEFAULT.withOwner(wanted.getOwner())));
        boolean hasOwner = volume.owner().equals(wanted.getOwner());
        if (hasOwner && gateway.volumeAcl(name).get().getAclsList().equals(wanted.getAclsList())) {
            return;
        }
        Page<BucketInfo> page = new Page<>(List.of(), true);
        while (page.truncated()) {
            page = gateway.listBuckets(
                    name,
                    "",
                    page.items().isEmpty() ? "" : page.items().getLast().name(),
                    0);
            if (page.items().stream()
                    .anyMatch(one -> !one.isLink() && !followed.contains(mirrors.nameOf(name, one.name())))) {
                throw ErrorCode.BUCKET_ALREADY_EXISTS.failure(
                        "The volume has buckets that are no mirrors, so it keeps its own owner and ACL");
            }
        }
        gateway.volumeAcl(name).set(wanted.getAclsList());
        gateway.setVolume(name, VolumeChange.NONE.withOwner(wanted.getOwner()));
    }

    private void copyLink(String volume, Bucket link, String targetVolume) {
        String targetBucket = link.getSource().getBucket();
        BucketInfo found = unlessMissing(() -> gateway.bucketInfo(volume, link.getName()))
                .orElseGet(() ->
                        gateway.as(link.getOwner()).linkBucket(targetVolume, targetBucket, volume, link.getName()));
        if (!found.source().equals(targetVolume + "/" + targetBucket)) {
            throw ErrorCode.BUCKET_ALREADY_EXISTS.failure(
                    "At the source, it is a link to %s/%s. Delete it here", targetVolume, targetBucket);
        }
    }

    private static <T> Optional<T> unlessMissing(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.BUCKET_NOT_FOUND && e.code() != ErrorCode.VOLUME_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The next pass tries it again. */
    private void attempt(String name, Runnable step) {
        try {
            step.run();
        } catch (OzoneException e) {
            pass.addFinding(MirrorFinding.newBuilder()
                    .setKey(name)
                    .setReason(Failures.describe(e))
                    .build());
        }
    }

    /** The buckets are promoted first, so that none is left behind unnoticed. */
    private void end() {
        MirrorPass done =
                pass.progress().toBuilder().setRequest(lease.request()).build();
        lease.leavePass(state -> state.clearObstacle().setCopied(done));
        if (lease.isAskedFor(Kind.LAST) && followed.isEmpty() && lease.mayPromote(done)) {
            lease.promote();
        } else if (done.getRequest() != 0) {
            lease.change(state -> state.setAnswered(done));
        }
    }
}
