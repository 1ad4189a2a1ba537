package io.ozone.s3.mirror.site;

import io.ozone.client.BucketChange;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeChange;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.MirrorLease;
import io.ozone.s3.mirror.PassRun;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorPass.Kind;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import io.ozone.wire.om.SiteState;
import io.ozone.wire.om.Volume;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;

/**
 * Gives each bucket of a remote a mirror of the same name. It deletes no bucket, and takes over none. At a site, it
 * also follows the volumes, the links and the identities.
 */
public final class AllBucketsJob {
    private final OzoneClient gateway;
    private final Mirrors mirrors;
    private final MirrorLease lease;
    private final Mirror mirror;
    private final Catalog local;

    /** The names of the mirrors of this remote. */
    private final Set<String> followed = new HashSet<>();

    private final Set<String> ofOtherRemotes = new HashSet<>();
    private final PassRun pass;

    /** @param gateway the gateway's own client */
    public AllBucketsJob(OzoneClient gateway, MirrorLease lease) {
        this.gateway = gateway;
        this.lease = lease;
        this.mirror = lease.mirror();
        this.mirrors = gateway.mirrors(mirror.getVolume());
        this.pass = lease.continuePass(lease.newPass(Kind.COPY).build(), (state, progress) -> {});
        this.local = Catalog.read(new BucketListing(gateway, mirror.getVolume())::after, mirrors);
        for (Mirror one : mirrors.list()) {
            if (!MirrorNames.isOfAllBuckets(one)) {
                (one.getRemote().equals(mirror.getRemote()) ? followed : ofOtherRemotes).add(mirrors.nameOf(one));
            }
        }
    }

    /** The buckets of an import are promoted one by one, so a bucket that was a mirror is no finding. */
    public void followStore(S3Client s3) {
        for (Bucket bucket : s3.listBucketsPaginator().buckets()) {
            attempt(bucket.name(), () -> adopt(bucket.name(), bucket.name(), suffix -> true));
        }
        end();
    }

    public void followSite(Function<SiteRequest, SiteReply> calls, Clock clock) {
        SiteSource source = new SiteSource(calls, "");
        OzoneClient copier = gateway.mirroring(
                MirrorWrite.newBuilder().setLease(lease.number()).build());
        Runnable requireSameHistory = () -> requireHistory(source.state());
        SiteState state = source.state();
        Optional<IdentitySync> identities = Optional.of(
                        new IdentitySync(source, state, requireSameHistory, copier, mirrors, pass, clock))
                .filter(any -> mirror.getIdentities());
        requireHistory(state);
        if (mirror.getWaiting() && state.getFrozen()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Each site waits for the other. Run 'ozone mirror promote --all --force' at the one whose keys"
                            + " count");
        }
        if (lease.state().getKnown() == 0 && !lease.state().getAcceptsStranger()) {
            identities.ifPresent(IdentitySync::forgetOtherSources);
        }
        if (mirror.getWaiting()) {
            identities.ifPresent(IdentitySync::adoptReturning);
        }
        lease.change(next -> next.setKnown(state.getHistory()));
        lease.report(ReportMirrorCommand.newBuilder().setEndsRound(true));
        // No trouble with a bucket may hold a revocation back, and no trouble with identities a bucket.
        boolean comparesSecrets = lease.request() != 0 && !lease.isAskedFor(Kind.COPY);
        Optional<String> conflict = identities.flatMap(sync -> sync.run(comparesSecrets));
        Catalog wanted = Catalog.read(source::bucketsAfter, mirrors);
        requireSameHistory.run();
        follow(wanted, calls);
        if (conflict.isPresent()) {
            lease.leavePass(this::showFindings);
            throw ErrorCode.INVALID_STATE.failure("No change of an identity arrives, because %s", conflict.get());
        }
        end();
    }

    /** For a pass that does not end, and so leaves the row as old as it is. */
    private void showFindings(MirrorState.Builder state) {
        MirrorPass found = pass.progress();
        if (state.hasCopied()) {
            state.setCopied(found.toBuilder()
                    .setBegunMillis(state.getCopied().getBegunMillis())
                    .setReportedMillis(state.getCopied().getReportedMillis()));
        } else {
            state.setRunning(found);
        }
    }

    /** A source that has returned to a backup would delete newer users here, and bring revoked keys back. */
    private void requireHistory(SiteState source) {
        long known = lease.state().getKnown();
        if (known != 0 && known != source.getHistory()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The source was created anew, or restored from a backup, since the last round. %s",
                    SiteJob.ACCEPT_SOURCE);
        }
    }

    private void follow(Catalog wanted, Function<SiteRequest, SiteReply> calls) {
        Set<String> volumes = new HashSet<>();
        wanted.volumes()
                .forEach((name, volume) -> attempt(name, () -> {
                    copyVolume(name, volume);
                    volumes.add(name);
                }));
        local.links().forEach((name, link) -> attempt(name, () -> removeIfGone(name, link, wanted)));
        Set<String> copies = new HashSet<>();
        wanted.buckets().forEach((name, there) -> {
            if (volumes.contains(mirrors.volumeOf(name))) {
                attempt(name, () -> {
                    adopt(
                            name,
                            there,
                            suffix -> new SiteSource(calls, there)
                                    .settings()
                                    .getCurrentFollowersList()
                                    .contains(suffix));
                    copies.add(name);
                });
            }
        });
        for (String name : wanted.linksFromTheirEnds()) {
            Catalog.Link link = Objects.requireNonNull(wanted.links().get(name));
            if (!link.equals(local.links().get(name))) {
                attempt(name, () -> copyLink(name, link, copies.contains(wanted.endOf(name))));
            }
        }
    }

    /** @param hasFollowed whether the promoted mirror with this suffix has all that the source has */
    private void adopt(String name, String source, Predicate<String> hasFollowed) {
        if (followed.contains(name)) {
            return;
        }
        if (local.buckets().containsKey(name)) {
            String suffix = gateway.portable(mirrors.volumeOf(name), Mirrors.bucketOf(name))
                    .settings()
                    .getIdSuffix();
            if (suffix.isEmpty() || ofOtherRemotes.contains(name) || !hasFollowed.test(suffix)) {
                throw ErrorCode.BUCKET_ALREADY_EXISTS.failure(
                        "This cluster has its own bucket of this name, or has promoted it. Run 'ozone mirror create %s/%s"
                                + " %s",
                        mirror.getRemote(),
                        source,
                        mirror.getSite() ? "--reverse' to replace its keys" : "--name OTHER' to keep both");
            }
            return;
        }
        CreateMirrorCommand.Builder command = CreateMirrorCommand.newBuilder()
                .setRemote(mirror.getRemote())
                .setSourceBucket(source)
                .setBytesPerSecond(mirror.getBytesPerSecond());
        command.getCreateBuilder().setOwner(mirror.getTemplate().getOwner());
        if (mirror.getTemplate().getReplication().getSerializedSize() > 0) {
            command.getCreateBuilder().setReplication(mirror.getTemplate().getReplication());
        }
        mirrors.create(name, command);
        followed.add(name);
    }

    /**
     * The owner and the entries of a volume give rights to all its buckets. So a volume with mirrors always has the
     * source's, and a volume that is in use with other ones gets no mirrors.
     */
    private void copyVolume(String name, Volume wanted) {
        Volume volume = local.volumes().get(name);
        List<String> buckets = local.buckets().keySet().stream()
                .filter(bucket -> mirrors.volumeOf(bucket).equals(name))
                .toList();
        if (volume == null) {
            gateway.createVolume(name, VolumeOptions.DEFAULT.withOwner(wanted.getOwner()));
        } else if (volume.getOwner().equals(wanted.getOwner())
                && volume.getAclsList().equals(wanted.getAclsList())) {
            return;
        } else if (!buckets.isEmpty() && buckets.stream().noneMatch(followed::contains)) {
            throw ErrorCode.BUCKET_ALREADY_EXISTS.failure(
                    "This cluster uses the volume with another owner or ACL, so none of its buckets is followed. Give"
                            + " it those of the source");
        }
        gateway.volumeAcl(name).set(wanted.getAclsList());
        gateway.setVolume(name, VolumeChange.NONE.withOwner(wanted.getOwner()));
    }

    /** A link grants access to its bucket, so its deletion must arrive too. */
    private void removeIfGone(String name, Catalog.Link link, Catalog wanted) {
        Catalog.Link there = wanted.links().get(name);
        if (followed.contains(local.endOf(name))
                && (there == null || !there.target().equals(link.target()))) {
            gateway.deleteBucket(mirrors.volumeOf(name), Mirrors.bucketOf(name));
        }
    }

    /** @param leadsToCopy the source's links must not open this cluster's own buckets */
    private void copyLink(String name, Catalog.Link wanted, boolean leadsToCopy) {
        if (!leadsToCopy) {
            throw ErrorCode.BUCKET_ALREADY_EXISTS.failure("It is a link to a bucket that is not followed");
        }
        String volume = mirrors.volumeOf(name);
        String bucket = Mirrors.bucketOf(name);
        Catalog.Link link = local.links().get(name);
        if (link == null || !link.target().equals(wanted.target())) {
            gateway.linkBucket(mirrors.volumeOf(wanted.target()), Mirrors.bucketOf(wanted.target()), volume, bucket);
        }
        gateway.setBucket(volume, bucket, BucketChange.NONE.withOwner(wanted.owner()));
    }

    /** The next pass tries it again. */
    private void attempt(String name, Runnable step) {
        try {
            step.run();
        } catch (OzoneException | SiteSource.BucketGone e) {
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
        lease.leavePass(state -> state.clearObstacle().clearRunning().setCopied(done));
        if (lease.isAskedFor(Kind.LAST) && followed.isEmpty() && lease.mayPromote(done)) {
            lease.promote();
        } else if (done.getRequest() != 0) {
            lease.change(state -> state.setAnswered(done));
        }
    }
}
