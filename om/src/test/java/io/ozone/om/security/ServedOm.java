package io.ozone.om.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Ticker;
import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.common.token.SecretKeys;
import io.ozone.common.version.ClusterVersion;
import io.ozone.om.Commands;
import io.ozone.om.FakeScm;
import io.ozone.om.HeldLog;
import io.ozone.om.NoDatanodes;
import io.ozone.om.Replica;
import io.ozone.om.admission.Admission;
import io.ozone.om.admission.KeyAdmission;
import io.ozone.om.admission.Limits;
import io.ozone.om.admission.NotificationTargets;
import io.ozone.om.admission.Replications;
import io.ozone.om.block.BlockSource;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.block.ContainerLocations;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.query.OmQueries;
import io.ozone.om.secret.StoredSecrets;
import io.ozone.om.service.BlockLocator;
import io.ozone.om.service.OmService;
import io.ozone.om.state.Names;
import io.ozone.server.Metrics;
import io.ozone.wire.Caller;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.security.IamGrant;
import io.ozone.wire.security.SecretKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** OM's service with ACLs on a {@link Replica}, without a Raft log and without a network. */
final class ServedOm implements AutoCloseable {
    static final Origin NATIVE = new Origin(null, () -> "10.0.0.1", true);

    private final FakeScm scm = new FakeScm();
    private final ScmCalls scmCalls = new ScmCalls(FakeScm.CLUSTER, List.of(scm.address()), Duration.ofSeconds(30));
    private final UserGroups groups;
    private final Metrics metrics = new Metrics();
    private final Replica replica;
    private final OmService service;
    final Authorizer authorizer;

    /**
     * @param fixedGroups as in {@link UserGroups}
     * @param applier runs each command of the log
     */
    ServedOm(Replica replica, String administrator, String fixedGroups, String s3Volume, Executor applier) {
        this.replica = replica;
        this.groups = new UserGroups(fixedGroups, Duration.ofHours(1), user -> List.of(), Ticker.systemTicker());
        this.authorizer = Authorizer.of(new AccessOptions(
                        new NativeAuthorizer(),
                        groups,
                        new Administrators(List.of(administrator), List.of("admins")),
                        new Administrators(List.of(), List.of()),
                        true)
                .with(s3Volume, Duration.ZERO));
        Names names = new Names(true);
        Limits limits = new Limits(100, 100, 1, 1024, BucketLayout.OBJECT_STORE, 0);
        ContainerLocations locations = new ContainerLocations(scmCalls, 100, Duration.ofHours(1));
        BlockSource blocks = new BlockSource(
                scmCalls, locations, 1 << 20, 100, Duration.ofHours(1), Clock.SYSTEM, () -> ClusterVersion.LATEST);
        KeyAdmission keys =
                new KeyAdmission(names, limits, new Replications(Commands.THREE, 0), blocks, replica::reader);
        SecretKeys secretKeys = new SecretKeys();
        secretKeys.replace(List.of(SecretKey.newBuilder()
                .setId(1)
                .setKey(ByteString.copyFromUtf8("secret"))
                .build()));
        this.service = new OmService(
                new HeldLog(replica, applier),
                new Admission(authorizer, names, limits, keys, new NotificationTargets(Set.of(), 1)),
                authorizer,
                new OmQueries(100, Services.newBuilder().setDefaultReplication(Commands.THREE)::build),
                new BlockLocator(locations, NoDatanodes.ENDS),
                NoDatanodes.recovery(new HeldLog(replica, Runnable::run)),
                new BlockTokens(secretKeys, Duration.ofHours(1), Clock.SYSTEM),
                StoredSecrets.plain(Clock.SYSTEM),
                Map.of(),
                Runnable::run,
                metrics);
    }

    /** Gives a user of IAM these statements and an access key, and signs in with that key. */
    Origin signIn(String user, String s3Volume, List<String> statements, String... iamGroups) {
        ByteString sealed = ByteString.copyFromUtf8("sealed");
        IdentityRow.Builder row = IdentityRow.newBuilder().setName(user).setId(user);
        row.getUserBuilder().addAllGroups(List.of(iamGroups));
        if (!statements.isEmpty()) {
            row.addInlinePolicies(Commands.pair("test", policy(statements)));
        }
        ChangeIdentitiesCommand.Builder change = ChangeIdentitiesCommand.newBuilder();
        change.addIdentitiesBuilder().setName(IdentityNames.user(user)).setRow(row);
        for (String group : iamGroups) {
            change.addIdentitiesBuilder()
                    .setName(IdentityNames.group(group))
                    .getRowBuilder()
                    .setName(group)
                    .getGroupBuilder();
        }
        replica.must(OmCommand.newBuilder()
                .setSetS3Secret(SetS3SecretCommand.newBuilder()
                        .setAccessId("key-" + user)
                        .setUser(user)
                        .setSealed(sealed))
                .build());
        replica.must(OmCommand.newBuilder().setChangeIdentities(change).build());
        IamGrant grant = IamGrant.newBuilder()
                .setVolume(s3Volume)
                .setAccessId("key-" + user)
                .setSecretDigest(IamGrants.digest(sealed))
                .build();
        return new Origin(grant, NATIVE.address(), true);
    }

    static String policy(List<String> statements) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": ["
                + String.join(",", statements).replace('\'', '"') + "]}";
    }

    /** @param actions without their service, and separated by blanks */
    static String statement(String effect, String actions, String resource) {
        return "{'Effect': '%s', 'Action': ['s3:%s'], 'Resource': 'arn:aws:s3:::%s'}"
                .formatted(effect, actions.replace(" ", "', 's3:"), resource);
    }

    /** The future fails with an {@link OzoneException}. */
    CompletableFuture<OmReply> submit(Origin origin, OmCommand command) {
        return call(observer -> service.submit(command, origin, observer));
    }

    CompletableFuture<OmReply> submit(String user, Origin origin, OmCommand command) {
        return submit(
                origin,
                command.toBuilder().setCaller(Caller.newBuilder().setUser(user)).build());
    }

    CompletableFuture<OmAnswer> query(Origin origin, OmQuery query) {
        return call(observer -> service.query(query, origin, observer));
    }

    /** Null = the call was refused. */
    static <T> T unlessRefused(CompletableFuture<T> call, String where) {
        try {
            return call.join();
        } catch (CompletionException e) {
            assertThat(((OzoneException) e.getCause()).code())
                    .as("%s: %s", where, e)
                    .isNotEqualTo(ErrorCode.INTERNAL_ERROR);
            return null;
        }
    }

    private static <T> CompletableFuture<T> call(Consumer<StreamObserver<T>> send) {
        CompletableFuture<T> result = new CompletableFuture<>();
        send.accept(new StreamObserver<>() {
            @Override
            public void onNext(T reply) {
                result.complete(reply);
            }

            @Override
            public void onError(Throwable failure) {
                result.completeExceptionally(Rpc.fromStatus(failure));
            }

            @Override
            public void onCompleted() {}
        });
        return result;
    }

    @Override
    public void close() {
        groups.close();
        scmCalls.close();
        scm.close();
        metrics.close();
    }
}
