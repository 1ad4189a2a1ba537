package io.ozone.integration.site;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.ozone.client.ClientSettings;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.s3.mirror.site.DataKeys;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.wire.Caller;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OzoneManagerGrpc;
import io.ozone.wire.om.Remote;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One cluster with its clients. The calls of its copier pass the {@link Link}, and all others are reliable. */
public final class Site extends OzoneManagerGrpc.OzoneManagerImplBase implements AutoCloseable {
    public static final String VOLUME = "data";
    public static final String BUCKET = "bucket";
    static final String REMOTE = "other";

    public static final String COPIER = "copier";

    /** Carries the calls of the copier to its own OM. */
    public interface Link {
        OmReply submit(Site site, OmCommand command);

        OmAnswer query(Site site, OmQuery query);
    }

    final String name;
    public final SimulatedOm om;
    final OzoneClient user;
    public final OzoneClient gateway;
    public final OzoneClient copier;

    private final Link link;
    private final GrpcServer server;

    public Site(String name, SimulatedOm om, Link link) {
        this.name = name;
        this.om = om;
        this.link = link;
        server = GrpcServer.open(name, "localhost", 0, Runnable::run, List.of(this), List.of());
        user = connect("alice");
        gateway = connect("gateway").asGateway();
        copier = connect(COPIER).asGateway();
        user.createVolume(VOLUME, VolumeOptions.DEFAULT);
        mirrors()
                .setRemote(Remote.newBuilder()
                        .setName(REMOTE)
                        .setEndpoint("https://never-called.invalid")
                        .setRegion("region")
                        .setAccessId("site")
                        .setSecret("secret-of-the-other-site")
                        .setSite(true)
                        .build());
    }

    /** Repeated calls and leased blocks would depend on real time. */
    private OzoneClient connect(String as) {
        Settings settings = Settings.defaults()
                .with(ClientSettings.FAILOVER_MAX_ATTEMPTS, 1)
                .with(ClientSettings.LEASED_BLOCKS, 0)
                .with(ClientSettings.OM_TIMEOUT, "8h")
                .with(ClientSettings.OM_ATTEMPT_TIMEOUT, "8h")
                .with(ClientSettings.ALLOCATE_TIMEOUT, "8h");
        return OzoneClient.connect(settings, List.of(server.address()), as);
    }

    /** Wraps a data key by putting the site's name before it. */
    DataKeys keys() {
        ByteString own = ByteString.copyFromUtf8(name);
        return new DataKeys(
                encryption -> {
                    ByteString wrapped = encryption.getWrappedKey();
                    return (wrapped.startsWith(own) ? wrapped.substring(own.size()) : wrapped).toByteArray();
                },
                (encryption, key) -> encryption.toBuilder()
                        .setWrappedKey(own.concat(ByteString.copyFrom(key)))
                        .build());
    }

    OzoneBucket bucket() {
        return user.bucket(VOLUME, BUCKET);
    }

    public Mirrors mirrors() {
        return gateway.mirrors(VOLUME);
    }

    public Optional<Mirror> findMirror() {
        return mirrors().find(BUCKET);
    }

    public MirrorState state() {
        return findMirror().orElseThrow().getState();
    }

    /** Returns the snapshot that a reverse mirror has taken. */
    String follow(boolean reverse) {
        return mirrors()
                .create(
                        BUCKET,
                        CreateMirrorCommand.newBuilder()
                                .setRemote(REMOTE)
                                .setSourceBucket(BUCKET)
                                .setReverse(reverse));
    }

    public void change(ChangeMirrorCommand.Builder change) {
        mirrors().change(BUCKET, change);
    }

    public void request(MirrorPass.Kind kind) {
        change(ChangeMirrorCommand.newBuilder()
                .setRequest(MirrorRequest.newBuilder().setKind(kind)));
    }

    @Override
    public void submit(OmCommand command, StreamObserver<OmReply> observer) {
        answer(observer, () -> isCopier(command.getCaller()) ? link.submit(this, command) : om.submit(command));
    }

    @Override
    public void query(OmQuery query, StreamObserver<OmAnswer> observer) {
        answer(observer, () -> isCopier(query.getCaller()) ? link.query(this, query) : om.query(query));
    }

    private static boolean isCopier(Caller caller) {
        return caller.getUser().equals(COPIER);
    }

    private static <T> void answer(StreamObserver<T> observer, Supplier<T> call) {
        try {
            Rpc.reply(observer, call.get());
        } catch (OzoneException e) {
            Rpc.fail(observer, e);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() {
        List.of(user, gateway, copier).forEach(OzoneClient::close);
        server.close();
        om.close();
    }
}
