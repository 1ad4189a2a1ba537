package io.ozone.client;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.ClaimKeyCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.GetS3SecretQuery;
import io.ozone.wire.om.GetSettledKeysQuery;
import io.ozone.wire.om.ListMirrorsQuery;
import io.ozone.wire.om.ListRemotesQuery;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorList;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.ServiceListQuery;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.SetRemoteCommand;
import io.ozone.wire.om.SettledKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Remotes, and the buckets that follow buckets of these. For administrators and gateways. A mirror's name is that of a
 * bucket in the volume of S3, or {@code volume/bucket}.
 */
@NullMarked
public final class Mirrors {
    private final OmCalls om;
    private final String volume;

    Mirrors(OmCalls om, String volume) {
        this.om = om;
        this.volume = volume;
    }

    /** Adds the remote, or replaces the one of its name. */
    public void setRemote(Remote remote) {
        // OM's audit log has the endpoint, also of a refused command.
        if (remote.getEndpoint().contains("@")) {
            throw ErrorCode.INVALID_ARGUMENT.failure("The endpoint of a remote must have no user and no password");
        }
        submit(OmCommand.newBuilder()
                .setSetRemote(
                        SetRemoteCommand.newBuilder().setName(remote.getName()).setRemote(remote)));
    }

    public void removeRemote(String name) {
        submit(OmCommand.newBuilder().setSetRemote(SetRemoteCommand.newBuilder().setName(name)));
    }

    /** Without their secrets and certificates. */
    public List<Remote> remotes() {
        return query(OmQuery.newBuilder().setListRemotes(ListRemotesQuery.getDefaultInstance()))
                .getRemotes()
                .getRemotesList();
    }

    /** With its secret. In a secure cluster, this is only for gateways. */
    public Remote remote(String name) {
        return query(OmQuery.newBuilder()
                        .setListRemotes(ListRemotesQuery.newBuilder().setName(name)))
                .getRemote();
    }

    /**
     * Creates a mirror.
     *
     * @param command with the remote and the source's bucket, and perhaps the new bucket's owner and replication
     * @return for a reverse mirror, the snapshot that keeps the bucket's present keys; else empty
     */
    public String create(String name, CreateMirrorCommand.Builder command) {
        CreateBucketCommand.Builder bucket =
                command.getCreateBuilder().setVolume(volumeOf(name)).setBucket(bucketOf(name));
        if (bucket.hasReplication()) {
            bucket.setReplication(Schemes.canonical(bucket.getReplication()));
        }
        return submit(OmCommand.newBuilder().setCreateMirror(command))
                .getSnapshot()
                .getName();
    }

    /** Returns the snapshot that keeps the round which a forced promotion has undone; empty = there is none. */
    public String change(String name, ChangeMirrorCommand.Builder change) {
        return submit(OmCommand.newBuilder()
                        .setChangeMirror(change.setVolume(volumeOf(name)).setBucket(bucketOf(name))))
                .getSnapshot()
                .getName();
    }

    /** For the gateway that copies. Fails with SESSION_NOT_FOUND when it has lost the lease, or does not get it. */
    public void report(String name, ReportMirrorCommand.Builder report) {
        submit(OmCommand.newBuilder()
                .setReportMirror(report.setVolume(volumeOf(name)).setBucket(bucketOf(name))));
    }

    /** For the gateway that copies one key. Fails with SESSION_NOT_FOUND unless it has the claim, or gets it. */
    public void claim(String name, ClaimKeyCommand.Builder claim) {
        submit(OmCommand.newBuilder()
                .setClaimKey(claim.setVolume(volumeOf(name)).setBucket(bucketOf(name))));
    }

    /** For gateways: which of these keys are settled or claimed, and below which of these prefixes any key is. */
    public SettledKeys settled(String name, Collection<String> keys, Collection<String> prefixes) {
        return query(OmQuery.newBuilder()
                        .setGetSettledKeys(GetSettledKeysQuery.newBuilder()
                                .setVolume(volumeOf(name))
                                .setBucket(bucketOf(name))
                                .addAllKeys(keys)
                                .addAllPrefixes(prefixes)))
                .getSettledKeys();
    }

    /** Empty = the bucket is no mirror, or no longer. */
    public Optional<Mirror> find(String name) {
        return page(ListMirrorsQuery.newBuilder().setVolume(volumeOf(name)).setName(bucketOf(name)))
                .getMirrorsList()
                .stream()
                .filter(mirror -> mirror.getBucket().equals(bucketOf(name)))
                .findFirst();
    }

    /** Those of all volumes, in the order of their rows. */
    public List<Mirror> list() {
        List<Mirror> all = new ArrayList<>();
        MirrorList page;
        do {
            Mirror last = all.isEmpty() ? null : all.get(all.size() - 1);
            page = page(ListMirrorsQuery.newBuilder()
                    .setStartAfter(last == null ? "" : last.getVolume() + "/" + last.getBucket()));
            all.addAll(page.getMirrorsList());
        } while (page.getTruncated());
        return all;
    }

    /** For gateways, which copy secrets between sites: with the former secret and its end. */
    public io.ozone.wire.om.S3Secret secretOf(String accessId) {
        return query(OmQuery.newBuilder()
                        .setGetS3Secret(GetS3SecretQuery.newBuilder()
                                .setAccessId(accessId)
                                .setWithPrincipal(true)))
                .getS3Secret();
    }

    /** Has this cluster's id, and its history, which changes when the namespace is replaced or returns to a backup. */
    public Services cluster() {
        return query(OmQuery.newBuilder().setServiceList(ServiceListQuery.getDefaultInstance()))
                .getServices();
    }

    public String nameOf(Mirror mirror) {
        return nameOf(mirror.getVolume(), mirror.getBucket());
    }

    public String nameOf(String inVolume, String bucket) {
        return inVolume.equals(volume) ? bucket : inVolume + "/" + bucket;
    }

    public String volumeOf(String name) {
        int slash = name.indexOf('/');
        return slash < 0 ? volume : name.substring(0, slash);
    }

    public static String bucketOf(String name) {
        return name.substring(name.indexOf('/') + 1);
    }

    private MirrorList page(ListMirrorsQuery.Builder query) {
        return query(OmQuery.newBuilder().setListMirrors(query)).getMirrors();
    }

    private OmAnswer query(OmQuery.Builder query) {
        om.requireVersion("A mirror", ClusterVersion.MIRRORS);
        return om.query(query);
    }

    private OmReply submit(OmCommand.Builder command) {
        om.requireVersion("A mirror", ClusterVersion.MIRRORS);
        return om.submit(command);
    }
}
