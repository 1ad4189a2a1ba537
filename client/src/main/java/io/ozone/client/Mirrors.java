package io.ozone.client;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.Replication;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.ListMirrorsQuery;
import io.ozone.wire.om.ListRemotesQuery;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorList;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.SetRemoteCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Remotes, and the buckets of one volume that follow buckets of these. For administrators and gateways. */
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
     * Creates a bucket that follows a bucket of a remote.
     *
     * @param owner empty = the caller
     * @param replication null = the server's default
     * @param bytesPerSecond 0 = not limited
     */
    public void create(
            String remote,
            String sourceBucket,
            String bucket,
            String owner,
            @Nullable Replication replication,
            long bytesPerSecond) {
        CreateMirrorCommand.Builder command = CreateMirrorCommand.newBuilder()
                .setRemote(remote)
                .setSourceBucket(sourceBucket)
                .setBytesPerSecond(bytesPerSecond);
        command.getCreateBuilder().setVolume(volume).setBucket(bucket).setOwner(owner);
        if (replication != null) {
            command.getCreateBuilder().setReplication(Schemes.canonical(replication));
        }
        submit(OmCommand.newBuilder().setCreateMirror(command));
    }

    public void change(String bucket, ChangeMirrorCommand.Builder change) {
        submit(OmCommand.newBuilder().setChangeMirror(change.setVolume(volume).setBucket(bucket)));
    }

    /** For the gateway that copies. Fails with SESSION_NOT_FOUND when it has lost the lease, or does not get it. */
    public void report(String bucket, ReportMirrorCommand.Builder report) {
        submit(OmCommand.newBuilder().setReportMirror(report.setVolume(volume).setBucket(bucket)));
    }

    /** Empty = the bucket is no mirror, or no longer. */
    public Optional<Mirror> find(String bucket) {
        return page(ListMirrorsQuery.newBuilder().setName(bucket)).getMirrorsList().stream()
                .filter(mirror -> mirror.getBucket().equals(bucket))
                .findFirst();
    }

    /** In the order of their names. */
    public List<Mirror> list() {
        List<Mirror> all = new ArrayList<>();
        MirrorList page;
        do {
            page = page(ListMirrorsQuery.newBuilder()
                    .setStartAfter(all.isEmpty() ? "" : all.get(all.size() - 1).getBucket()));
            all.addAll(page.getMirrorsList());
        } while (page.getTruncated());
        return all;
    }

    private MirrorList page(ListMirrorsQuery.Builder query) {
        return query(OmQuery.newBuilder().setListMirrors(query.setVolume(volume)))
                .getMirrors();
    }

    private OmAnswer query(OmQuery.Builder query) {
        om.requireVersion("A mirror", ClusterVersion.MIRRORS);
        return om.query(query);
    }

    private void submit(OmCommand.Builder command) {
        om.requireVersion("A mirror", ClusterVersion.MIRRORS);
        om.submit(command);
    }
}
