package io.ozone.client;

import io.ozone.client.datanode.Datanodes;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.login.DelegationToken;
import io.ozone.common.login.UserLogin;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.rpc.WaitNotices;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.signin.Logins;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.ClusterSpace;
import io.ozone.wire.KeyValue;
import io.ozone.wire.Replication;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketList;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateEncryptionKeyCommand;
import io.ozone.wire.om.CreateVolumeCommand;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.DeleteBucketConfigurationCommand;
import io.ozone.wire.om.DeleteVolumeCommand;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import io.ozone.wire.om.GetBucketAccessQuery;
import io.ozone.wire.om.GetBucketConfigurationQuery;
import io.ozone.wire.om.GetEncryptionKeyQuery;
import io.ozone.wire.om.GetReadOnlyQuery;
import io.ozone.wire.om.GetS3SecretQuery;
import io.ozone.wire.om.GetSpaceQuery;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.InfoVolumeQuery;
import io.ozone.wire.om.ListBucketsQuery;
import io.ozone.wire.om.ListOpenFilesQuery;
import io.ozone.wire.om.ListVolumesQuery;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OpenFileList;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.RevokeS3SecretCommand;
import io.ozone.wire.om.ServiceListQuery;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.SetReadOnlyCommand;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.om.SetVolumePropertyCommand;
import io.ozone.wire.om.VolumeList;
import io.ozone.wire.security.CancelTokenRequest;
import io.ozone.wire.security.CreateTokenRequest;
import io.ozone.wire.security.HeldToken;
import io.ozone.wire.security.ListTokensReply;
import io.ozone.wire.security.ListTokensRequest;
import io.ozone.wire.security.RenewTokenRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client of one Ozone cluster: volumes, buckets and S3 secrets. {@link #bucket} gives access to keys.
 *
 * <p>Thread-safe; a process needs only one. Each call blocks until it succeeds or fails. Calls to OM follow its leader
 * and are retried for {@code ozone.om.client.rpc.timeout}. All failures are {@link
 * io.ozone.common.error.OzoneException}s.
 */
public final class OzoneClient implements AutoCloseable {
    private static final int TOKENS_OF_CALL = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(OzoneClient.class);

    private final OmCalls om;
    private final SharedState shared;
    private final Channels channels;
    private final KnownPeers omAddresses;
    /** Null = calls are made for the user that they name. */
    private final UserLogin login;

    private final boolean root;

    private OzoneClient(
            OmCalls om, SharedState shared, Channels channels, KnownPeers omAddresses, UserLogin login, boolean root) {
        this.om = om;
        this.shared = shared;
        this.channels = channels;
        this.omAddresses = omAddresses;
        this.login = login;
        this.root = root;
    }

    /** A client of the OM that the settings name. Connects on first use. */
    public static OzoneClient connect(Settings settings) {
        return connect(settings, OzoneClient::logWait);
    }

    /**
     * As {@link #connect(Settings)}, for programs that tell their users why a call takes long.
     *
     * @param waiting receives a sentence when a call has waited for about a second, and again when the reason changes.
     *     Clients without it log the sentence
     */
    public static OzoneClient connect(Settings settings, Consumer<String> waiting) {
        settings.check(ClientSettings.ALL);
        return connect(settings, waiting, ClientCredentials.of(settings));
    }

    /**
     * As {@link #connect(Settings)}, for the holder of a token.
     *
     * @param settings need not name the OMs, which the token knows
     */
    public static OzoneClient connect(Settings settings, DelegationToken token) {
        settings.check(ClientSettings.ALL);
        return connect(settings, OzoneClient::logWait, Logins.with(token, OmEndpoints.named(settings)));
    }

    /**
     * A client of the cluster that has made a token, whatever the settings name; to renew or cancel the token. It signs
     * in as this process usually does, and with the token itself where there is nothing else.
     */
    public static OzoneClient connectToCluster(Settings settings, DelegationToken token) {
        Settings cluster = token.clusterOf(settings);
        cluster.check(ClientSettings.ALL);
        Credentials own = ClientCredentials.find(cluster).orElseGet(() -> Logins.with(token, List.of()));
        return connect(cluster, OzoneClient::logWait, own);
    }

    /** @param credentials null = the cluster has no security */
    private static OzoneClient connect(Settings settings, Consumer<String> waiting, Credentials credentials) {
        Optional<UserLogin> login = Optional.ofNullable(credentials).flatMap(Credentials::login);
        return connect(
                settings,
                login.map(UserLogin::oms)
                        .orElseGet(() ->
                                KnownPeers.discovering(settings.follow(ClientSettings::omAddresses), Clock.SYSTEM)),
                // Only the cluster knows the names of those who sign in, and whether they may act for others.
                login.isPresent() ? settings.get(ClientSettings.USER) : ClientSettings.user(settings),
                waiting,
                credentials);
    }

    /**
     * A client of the OM at given addresses.
     *
     * @param omAddresses host:port of each OM peer
     * @param user on whose behalf calls are made
     */
    public static OzoneClient connect(Settings settings, List<String> omAddresses, String user) {
        settings.check(ClientSettings.ALL);
        List<String> given = List.copyOf(omAddresses);
        return connect(
                settings,
                KnownPeers.discovering(() -> given, Clock.SYSTEM),
                user,
                OzoneClient::logWait,
                ClientCredentials.of(settings));
    }

    /**
     * For a daemon that is a member of the cluster.
     *
     * @param own its certificate; null = the cluster has no security
     */
    public static OzoneClient connect(Settings settings, Credentials own) {
        settings.check(ClientSettings.ALL);
        return connect(settings, OzoneClient::logWait, own);
    }

    private static void logWait(String reason) {
        LOG.warn("Calls to the cluster wait: {}", reason);
    }

    private static OzoneClient connect(
            Settings settings, KnownPeers omAddresses, String user, Consumer<String> waiting, Credentials credentials) {
        WaitNotices notices = new WaitNotices(waiting);
        Channels channels = new Channels(credentials);
        Function<KnownPeers, OmLeader> connect = group -> leaderOf(settings, channels, group, notices);
        OmRoutes routes = new OmRoutes(connect.apply(omAddresses), connect, settings.get(ClientSettings.OM_TIMEOUT));
        Datanodes datanodes = new Datanodes(channels, settings, notices);
        OmCalls om = new OmCalls(routes, user, new SecureRandom(), datanodes::onThisHost);
        UserLogin login = credentials == null ? null : credentials.login().orElse(null);
        return new OzoneClient(om, new SharedState(datanodes, settings), channels, omAddresses, login, true);
    }

    private static OmLeader leaderOf(Settings settings, Channels channels, KnownPeers group, WaitNotices notices) {
        RetryPolicy retries = retryPolicy(settings, ClientSettings.OM_TIMEOUT);
        BiConsumer<Duration, OzoneException> onFailure = (waited, reason) -> {
            group.askNode(channels::to);
            notices.waiting(waited, reason);
        };
        LeaderCalls peers = new LeaderCalls("OM", channels, group, retries, onFailure);
        // These calls work around a datanode's failure. Users see that failure, so the calls report no waits.
        RetryPolicy fewRetries = retryPolicy(settings, ClientSettings.ALLOCATE_TIMEOUT);
        LeaderCalls briefPeers = new LeaderCalls("OM", channels, group, fewRetries, (waited, reason) -> {});
        Optional<LeaderCalls> anyPeer = Optional.empty();
        if (settings.get(ClientSettings.FOLLOWER_READ)) {
            int distance = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
            KnownPeers shuffled = KnownPeers.following(() -> {
                List<String> rotated = new ArrayList<>(group.addresses());
                Collections.rotate(rotated, distance);
                return rotated;
            });
            anyPeer = Optional.of(new LeaderCalls("OM", channels, shuffled, retries, onFailure));
        }
        return new OmLeader(peers, briefPeers, anyPeer);
    }

    private static RetryPolicy retryPolicy(Settings settings, Setting<Duration> timeout) {
        return RetryPolicy.growing(settings.get(timeout), settings.get(ClientSettings.OM_ATTEMPT_TIMEOUT))
                .withAttempts(settings.get(ClientSettings.FAILOVER_MAX_ATTEMPTS));
    }

    /**
     * A client that uses the same connections on behalf of another user. It works until this client is closed; closing
     * the returned one does nothing.
     */
    public OzoneClient as(String user) {
        return new OzoneClient(om.as(user), shared, channels, omAddresses, login, false);
    }

    /**
     * The same client for one request at a gateway. OM passes the request's origin on with the events that it causes.
     */
    public OzoneClient madeFor(RequestOrigin request) {
        return new OzoneClient(om.madeFor(request), shared, channels, omAddresses, login, false);
    }

    /**
     * The same client, for changes that were derived from one generation of a key. Setting the key's tags, metadata or
     * lock then fails with ATOMIC_WRITE_CONFLICT when the key has another generation. So does writing a part for the
     * key, and the later completion of that part's upload. Closing the returned client does nothing.
     *
     * @param generation {@link KeyInfo#generation}; negative = the key did not exist; 0 = no condition
     */
    public OzoneClient basedOn(long generation) {
        return new OzoneClient(om.basedOn(generation), shared, channels, omAddresses, login, false);
    }

    /**
     * The same client for a gateway's calls to one bucket, which the gateway has authorized by that bucket's rules. The
     * calls fail with BUCKET_NOT_FOUND when the name stands for another bucket by then. Closing the returned client
     * does nothing.
     *
     * @param bucketId from {@link #bucketAccess}; 0 = no condition
     */
    public OzoneClient boundTo(long bucketId) {
        return new OzoneClient(om.boundTo(bucketId), shared, channels, omAddresses, login, false);
    }

    /**
     * The same client for a gateway, which decides itself what its users may do: OM then does not ask for their rights.
     * Closing either closes both.
     */
    public OzoneClient asGateway() {
        return new OzoneClient(
                om.ofGateway(shared.datanodes().lanes().shortcut()), shared, channels, omAddresses, login, root);
    }

    /** The same client for the gateway that copies into a mirror. Closing the returned client does nothing. */
    public OzoneClient mirroring(MirrorWrite write) {
        return new OzoneClient(om.mirroring(write), shared, channels, omAddresses, login, false);
    }

    /** For gateways: a bucket as a second site copies it. Makes no call to OM. */
    public PortableBucket portable(String volume, String bucket) {
        return new PortableBucket(om, volume, bucket);
    }

    /** Remotes and mirrors. Names without a volume are those of this volume. Makes no call to OM. */
    public Mirrors mirrors(String volume) {
        return new Mirrors(om, volume);
    }

    /** Makes no call to OM. */
    public OmGroups omGroups() {
        return new OmGroups(om, omAddresses);
    }

    /** Whether the cluster knows the user by a login, and not by the name that the client gives. */
    public boolean signsIn() {
        return login != null;
    }

    /** On whose behalf calls are made. In a secure cluster this may sign in, since only the cluster knows the name. */
    public String user() {
        return om.user().isEmpty() && login != null ? login.user() : om.user();
    }

    // ------------------------------------------------------------ volumes

    public VolumeInfo createVolume(String volume, VolumeOptions options) {
        return Rows.volume(om.submit(OmCommand.newBuilder()
                        .setCreateVolume(CreateVolumeCommand.newBuilder()
                                .setVolume(volume)
                                .setOwner(options.owner())
                                .setSpaceQuota(options.spaceQuota())
                                .setNamespaceQuota(options.namespaceQuota())))
                .getVolume());
    }

    public VolumeInfo volume(String volume) {
        return Rows.volume(om.query(OmQuery.newBuilder()
                        .setInfoVolume(InfoVolumeQuery.newBuilder().setVolume(volume)))
                .getVolume());
    }

    public void setVolume(String volume, VolumeChange change) {
        SetVolumePropertyCommand.Builder command =
                SetVolumePropertyCommand.newBuilder().setVolume(volume);
        if (change.owner() != null) {
            command.setOwner(change.owner());
        }
        if (change.spaceQuota() != null) {
            command.setSpaceQuota(change.spaceQuota());
        }
        if (change.namespaceQuota() != null) {
            command.setNamespaceQuota(change.namespaceQuota());
        }
        om.submit(OmCommand.newBuilder().setSetVolumeProperty(command));
    }

    public void deleteVolume(String volume) {
        om.submit(OmCommand.newBuilder()
                .setDeleteVolume(DeleteVolumeCommand.newBuilder().setVolume(volume)));
    }

    /**
     * Volumes in the order of their names.
     *
     * @param user only this user's volumes; empty = all
     * @param startAfter only names after this one; empty = from the start
     * @param limit 0 = the server's page size
     */
    public Page<VolumeInfo> listVolumes(String user, String prefix, String startAfter, int limit) {
        VolumeList list = om.query(OmQuery.newBuilder()
                        .setListVolumes(ListVolumesQuery.newBuilder()
                                .setUser(user)
                                .setPrefix(prefix)
                                .setStartAfter(startAfter)
                                .setLimit(limit)))
                .getVolumes();
        return new Page<>(list.getVolumesList().stream().map(Rows::volume).toList(), list.getTruncated());
    }

    // ------------------------------------------------------------ buckets

    public BucketInfo createBucket(String volume, String bucket, BucketOptions options) {
        CreateBucketCommand.Builder command = CreateBucketCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setOwner(options.owner())
                .setLayout(options.layout())
                .setSpaceQuota(options.spaceQuota())
                .setNamespaceQuota(options.namespaceQuota())
                .addAllConfigurations(options.configurations());
        if (options.replication() != null) {
            command.setReplication(Schemes.canonical(options.replication()));
        }
        return Rows.bucket(
                om.submit(OmCommand.newBuilder().setCreateBucket(command)).getBucket());
    }

    /**
     * Creates a link: another name for a bucket, in any volume. What is done with keys of the link is done with those
     * of the bucket.
     *
     * @param source may be a link, and may not exist yet
     */
    public BucketInfo linkBucket(String sourceVolume, String sourceBucket, String volume, String bucket) {
        return Rows.bucket(om.submit(OmCommand.newBuilder()
                        .setCreateBucket(CreateBucketCommand.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setSource(BucketName.newBuilder()
                                        .setVolume(sourceVolume)
                                        .setBucket(sourceBucket))))
                .getBucket());
    }

    public BucketInfo bucketInfo(String volume, String bucket) {
        return Rows.bucket(om.query(OmQuery.newBuilder()
                        .setInfoBucket(
                                InfoBucketQuery.newBuilder().setVolume(volume).setBucket(bucket)))
                .getBucket());
    }

    public void setBucket(String volume, String bucket, BucketChange change) {
        SetBucketPropertyCommand.Builder command =
                SetBucketPropertyCommand.newBuilder().setVolume(volume).setBucket(bucket);
        if (change.owner() != null) {
            command.setOwner(change.owner());
        }
        if (change.spaceQuota() != null) {
            command.setSpaceQuota(change.spaceQuota());
        }
        if (change.namespaceQuota() != null) {
            command.setNamespaceQuota(change.namespaceQuota());
        }
        if (change.replication() != null) {
            command.setReplication(Schemes.canonical(change.replication()));
        }
        if (change.versioning() != null) {
            command.setVersioning(change.versioning());
        }
        om.submit(OmCommand.newBuilder().setSetBucketProperty(command));
    }

    /** The bytes of all datanodes together, before replication divides them. */
    public ClusterSpace space() {
        return om.query(OmQuery.newBuilder().setGetSpace(GetSpaceQuery.getDefaultInstance()))
                .getSpace();
    }

    /** The group and mode that the volume has as a directory. */
    public PathAttributes volumeAttributes(String volume) {
        return new PathAttributes(om, volume, "", "");
    }

    public void deleteBucket(String volume, String bucket) {
        om.submit(OmCommand.newBuilder()
                .setDeleteBucket(
                        DeleteBucketCommand.newBuilder().setVolume(volume).setBucket(bucket)));
    }

    /**
     * Sets or replaces a bucket's configuration of one kind. Only the owners of the bucket and its volume may do so.
     */
    public void putBucketConfiguration(String volume, String bucket, BucketConfiguration configuration) {
        if (configuration.getKind() == BucketConfigurationKind.WEBSITE) {
            om.requireVersion("A website", ClusterVersion.PROVISIONING);
        }
        if (configuration.getLifecycle().getRulesList().stream()
                .anyMatch(rule -> rule.getTransitionDays() != 0
                        || rule.getTransitionDateMillis() != 0
                        || rule.getNoncurrentTransitionDays() != 0)) {
            om.requireVersion("A transition", ClusterVersion.REWRITING);
        }
        om.submit(OmCommand.newBuilder()
                .setPutBucketConfiguration(PutBucketConfigurationCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setConfiguration(configuration)));
    }

    /**
     * One configuration of a bucket.
     *
     * @throws io.ozone.common.error.OzoneException BUCKET_CONFIGURATION_NOT_FOUND
     */
    public BucketConfiguration bucketConfiguration(String volume, String bucket, BucketConfigurationKind kind) {
        if (isTooNew(volume, bucket, kind)) {
            throw ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND.failure("Bucket %s/%s has no %s", volume, bucket, kind);
        }
        return om.query(OmQuery.newBuilder()
                        .setGetBucketConfiguration(GetBucketConfigurationQuery.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setKind(kind)))
                .getBucketConfiguration();
    }

    /** The rate limits of the volume's buckets. Makes no call to OM. */
    public BucketLimits bucketLimits(String volume) {
        return new BucketLimits(om, volume);
    }

    /** Whether this is the secret of the access id. It works also where OM shows secrets only to gateways. */
    public boolean isS3Secret(String accessId, String candidate) {
        OmAnswer answer = om.query(OmQuery.newBuilder()
                .setGetS3Secret(
                        GetS3SecretQuery.newBuilder().setAccessId(accessId).setCandidate(candidate)));
        // An OM of an earlier release ignores the candidate.
        return answer.hasS3Secret() ? answer.getS3Secret().getSecret().equals(candidate) : answer.getSameSecret();
    }

    public OwnerQuotas ownerQuotas() {
        return new OwnerQuotas(om);
    }

    /** The active cluster version. Newer features are refused until an upgrade is finalized. */
    public int clusterVersion() {
        return om.clusterVersion();
    }

    /** Everything that the S3 gateway needs to authorize requests to a bucket, read at one point in time. */
    public BucketAccess bucketAccess(String volume, String bucket) {
        return om.query(OmQuery.newBuilder()
                        .setGetBucketAccess(GetBucketAccessQuery.newBuilder()
                                .setKnowsUnified(true)
                                .setVolume(volume)
                                .setBucket(bucket)))
                .getBucketAccess();
    }

    /** Removes a bucket's configuration of one kind. Does nothing when there is none. */
    public void deleteBucketConfiguration(String volume, String bucket, BucketConfigurationKind kind) {
        if (isTooNew(volume, bucket, kind)) {
            return;
        }
        om.submit(OmCommand.newBuilder()
                .setDeleteBucketConfiguration(DeleteBucketConfigurationCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKind(kind)));
    }

    /**
     * Buckets in the order of their names.
     *
     * @param startAfter only names after this one; empty = from the start
     * @param limit 0 = the server's page size
     */
    public Page<BucketInfo> listBuckets(String volume, String prefix, String startAfter, int limit) {
        BucketList list = om.query(OmQuery.newBuilder()
                        .setListBuckets(ListBucketsQuery.newBuilder()
                                .setVolume(volume)
                                .setPrefix(prefix)
                                .setStartAfter(startAfter)
                                .setLimit(limit)))
                .getBuckets();
        return new Page<>(list.getBucketsList().stream().map(Rows::bucket).toList(), list.getTruncated());
    }

    /** Gives access to a bucket's keys. Makes no call to OM, so a missing bucket shows only at the first use. */
    public OzoneBucket bucket(String volume, String bucket) {
        return new OzoneBucket(om, shared, volume, bucket);
    }

    // ------------------------------------------------------------ ACLs

    public ObjectAcl volumeAcl(String volume) {
        return new ObjectAcl(om, AclObject.VOLUME_ACL, volume, "", "");
    }

    /** For a link, the ACL of its bucket. */
    public ObjectAcl bucketAcl(String volume, String bucket) {
        return new ObjectAcl(om, AclObject.BUCKET_ACL, volume, bucket, "");
    }

    /** @param prefix ends with a slash; a directory, in a bucket that has these */
    public ObjectAcl prefixAcl(String volume, String bucket, String prefix) {
        return new ObjectAcl(om, AclObject.PREFIX_ACL, volume, bucket, prefix);
    }

    public ObjectAcl keyAcl(String volume, String bucket, String key) {
        return new ObjectAcl(om, AclObject.KEY_ACL, volume, bucket, key);
    }

    // ------------------------------------------------------------ delegation tokens

    /**
     * A token by which its holder signs in as a user.
     *
     * @param user empty = this client's; others only for administrators and services that may act for the user
     * @param renewer who may renew it; empty = the user
     */
    public DelegationToken createToken(String user, String renewer) {
        return createToken(user, renewer, false);
    }

    /** @param maySetS3Secrets whether its holder may set S3 secrets, which stay valid after the token has ended */
    public DelegationToken createToken(String user, String renewer, boolean maySetS3Secrets) {
        CreateTokenRequest request = CreateTokenRequest.newBuilder()
                .setMaySetS3Secrets(maySetS3Secrets)
                .setUser(user.isEmpty() ? om.user() : user)
                .setRenewer(renewer)
                .build();
        HeldToken held = om.login(service -> service.createToken(request));
        return DelegationToken.of(
                held.getAddressesCount() > 0
                        ? held
                        : held.toBuilder()
                                .addAllAddresses(omAddresses.addresses())
                                .build());
    }

    /**
     * Makes a token valid for another day, unless the cluster's settings say otherwise.
     *
     * @return milliseconds since 1970 until which it is valid then
     */
    public long renewToken(DelegationToken token) {
        return om.login(login -> login.renewToken(
                        RenewTokenRequest.newBuilder().setToken(token.proof()).build()))
                .getExpiresMillis();
    }

    /** Ends a token at once. Does nothing when it has ended. Its owner, its renewer and administrators can do so. */
    public void cancelToken(DelegationToken token) {
        om.login(login -> login.cancelToken(
                CancelTokenRequest.newBuilder().setToken(token.proof()).build()));
    }

    /**
     * The valid tokens that this client's user may cancel.
     *
     * @param user whose they are; empty = anybody's
     */
    public List<TokenInfo> listTokens(String user) {
        List<TokenInfo> all = new ArrayList<>();
        ListTokensReply page;
        do {
            ListTokensRequest request = ListTokensRequest.newBuilder()
                    .setUser(user)
                    .setStartAfter(all.isEmpty() ? "" : all.get(all.size() - 1).id())
                    .build();
            page = om.login(login -> login.listTokens(request));
            page.getTokensList().forEach(token -> all.add(TokenInfo.of(token)));
        } while (page.getTruncated());
        return all;
    }

    /** As {@link #cancelToken}, by the ids that {@link #listTokens} gives. */
    public void cancelTokens(List<String> ids) {
        for (int from = 0; from < ids.size(); from += TOKENS_OF_CALL) {
            List<String> some = ids.subList(from, Math.min(ids.size(), from + TOKENS_OF_CALL));
            om.login(login -> login.cancelToken(
                    CancelTokenRequest.newBuilder().addAllIds(some).build()));
        }
    }

    // ------------------------------------------------------------ S3 secrets, services

    /**
     * The secret of an access id.
     *
     * @throws io.ozone.common.error.OzoneException ACCESS_ID_NOT_FOUND; PERMISSION_DENIED in a secure cluster, where
     *     only S3 gateways get it
     */
    public S3Secret s3Secret(String accessId) {
        var row = om.query(OmQuery.newBuilder()
                        .setGetS3Secret(GetS3SecretQuery.newBuilder().setAccessId(accessId)))
                .getS3Secret();
        return S3Secret.of(row);
    }

    /** For administrators: whether another user may run an operation, and why. The operation does not run. */
    public ExplainedAccess explainAccess(ExplainAccessQuery query) {
        return om.query(OmQuery.newBuilder().setExplainAccess(query)).getExplained();
    }

    /** Unified buckets, and the calls of gateways about access. */
    public AccessCalls access() {
        return new AccessCalls(om);
    }

    /** The stored users, groups, roles and policies of the S3 endpoint. */
    public Identities identities() {
        return new OmIdentities(om);
    }

    /**
     * Creates or replaces the secret of an access id.
     *
     * @param user empty = the access id
     */
    public void setS3Secret(String accessId, String secret, String user) {
        setS3Secret(accessId, secret, user, Duration.ZERO);
    }

    /**
     * Creates or replaces the secret of an access id.
     *
     * @param user empty = the access id
     * @param keepFormer how long requests may still be signed with the secret that is replaced
     */
    public void setS3Secret(String accessId, String secret, String user, Duration keepFormer) {
        om.submit(OmCommand.newBuilder()
                .setSetS3Secret(SetS3SecretCommand.newBuilder()
                        .setAccessId(accessId)
                        .setSecret(secret)
                        .setUser(user)
                        .setKeepFormerMillis(keepFormer.toMillis())));
    }

    public void revokeS3Secret(String accessId) {
        om.submit(OmCommand.newBuilder()
                .setRevokeS3Secret(RevokeS3SecretCommand.newBuilder().setAccessId(accessId)));
    }

    /**
     * A key that encrypts other keys, with all its versions.
     *
     * @throws io.ozone.common.error.OzoneException ENCRYPTION_KEY_NOT_FOUND
     */
    public EncryptionKey encryptionKey(String name) {
        return om.query(OmQuery.newBuilder()
                        .setGetEncryptionKey(GetEncryptionKeyQuery.newBuilder().setName(name)))
                .getEncryptionKey();
    }

    /**
     * Creates a key that encrypts other keys. Does nothing when it exists.
     *
     * @param rotate adds a new version to an existing key; later writes are encrypted with that version
     */
    public void createEncryptionKey(String name, boolean rotate) {
        om.submit(OmCommand.newBuilder()
                .setCreateEncryptionKey(
                        CreateEncryptionKeyCommand.newBuilder().setName(name).setRotate(rotate)));
    }

    /**
     * Keys, files and parts that are being written, by OM group and name.
     *
     * @param prefix of their paths, such as {@code /vol1/bucket1/}; empty = all
     * @param startAfter {@link OpenFilePage#next} of the previous page; empty = from the start
     * @param limit 0 = the server's page size
     */
    public OpenFilePage listOpenFiles(String prefix, String startAfter, int limit) {
        // A position in another group is that group's name, a colon, and its own position.
        boolean isInRoot = !startAfter.matches("(?s)[a-z0-9-]+:.*");
        String group = isInRoot ? OmGroups.ROOT : startAfter.substring(0, startAfter.indexOf(':'));
        OmQuery.Builder query = OmQuery.newBuilder()
                .setListOpenFiles(ListOpenFilesQuery.newBuilder()
                        .setPrefix(prefix)
                        .setStartAfter(isInRoot ? startAfter : startAfter.substring(group.length() + 1))
                        .setLimit(limit));
        OpenFileList list = om.queryGroup(group, query, true).getOpenFiles();
        String next = list.getNext().isEmpty()
                ? om.otherGroups().stream()
                        .filter(other -> other.compareTo(group) > 0)
                        .map(other -> other + ":")
                        .findFirst()
                        .orElse("")
                : (isInRoot ? "" : group + ":") + list.getNext();
        List<OpenFileInfo> files = list.getFilesList().stream()
                .map(file -> new OpenFileInfo(
                        file.getPath(),
                        file.getSession(),
                        file.getOwner(),
                        file.getCreatedMillis(),
                        file.getModifiedMillis(),
                        file.getPartNumber(),
                        file.getSynced()))
                .toList();
        return new OpenFilePage(files, next);
    }

    /** Whether an administrator has switched writes off. */
    public boolean isReadOnly() {
        return om.query(OmQuery.newBuilder().setGetReadOnly(GetReadOnlyQuery.getDefaultInstance()))
                .getReadOnly();
    }

    /** Switches all writes off, also those that have begun, or on again. They are refused with READ_ONLY. */
    public void setReadOnly(boolean readOnly) {
        om.submitToEachGroup(OmCommand.newBuilder()
                .setSetReadOnly(SetReadOnlyCommand.newBuilder().setReadOnly(readOnly)));
    }

    /** The daemons that OM knows of. */
    public List<ServiceInfo> services() {
        return om
                .query(OmQuery.newBuilder().setServiceList(ServiceListQuery.getDefaultInstance()))
                .getServices()
                .getServicesList()
                .stream()
                .map(row -> new ServiceInfo(
                        row.getName(), row.getNodeId(), row.getHost(), ports(row.getPortsList()), row.getLeader()))
                .toList();
    }

    /** The replication of a new key if neither its write nor its bucket names one. */
    public Replication defaultReplication() {
        Replication configured = shared.replication().configured();
        return configured != null
                ? configured
                : om.query(OmQuery.newBuilder().setServiceList(ServiceListQuery.getDefaultInstance()))
                        .getServices()
                        .getDefaultReplication();
    }

    /** Whether the bucket, which must exist, can't have such a configuration before the upgrade is finalized. */
    private boolean isTooNew(String volume, String bucket, BucketConfigurationKind kind) {
        if (kind != BucketConfigurationKind.WEBSITE || om.clusterVersion() >= ClusterVersion.PROVISIONING) {
            return false;
        }
        bucketInfo(volume, bucket);
        return true;
    }

    private static Map<String, Integer> ports(List<KeyValue> pairs) {
        Map<String, Integer> ports = new TreeMap<>();
        pairs.forEach(pair -> ports.put(pair.getKey(), Integer.valueOf(pair.getValue())));
        return ports;
    }

    /** Closes all connections; open streams fail. */
    @Override
    public void close() {
        if (root) {
            shared.close();
            channels.close();
        }
    }
}
