package io.ozone.scm.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.ozone.common.batch.CallBatches;
import io.ozone.common.login.UserLogin;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.common.token.Purpose;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.BatchedCall;
import io.ozone.wire.ReplyBatch;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.DatanodeDisksGrpc;
import io.ozone.wire.datanode.DatanodePipelinesGrpc;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import io.ozone.wire.datanode.LaneGrpc;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.om.OmEntriesGrpc;
import io.ozone.wire.om.OmGroupsGrpc;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.OzoneManagerGrpc;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.raft.RaftAdminGrpc;
import io.ozone.wire.recon.ReconGrpc;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmBlocksGrpc;
import io.ozone.wire.scm.ScmDatanodesGrpc;
import io.ozone.wire.security.AccessGrant;
import io.ozone.wire.security.ConsolesGrpc;
import io.ozone.wire.security.IamGrant;
import io.ozone.wire.security.LoginGrpc;
import io.ozone.wire.security.ScmSecurityGrpc;
import io.ozone.wire.security.SecretKey;
import io.ozone.wire.security.UserAccess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of caller makes each call. Only the callers that docs/reference/rpc-access.md names are admitted. */
@Tag("slow")
class AccessTest {
    private static final String CLUSTER = "CID-1";
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\w+/\\w+) \\| (.+) \\|$");
    private static final Duration DAY = Duration.ofDays(1);
    private static final String KEY = "an access key with the administrator's name";
    private static final Set<String> EVERYBODY =
            Set.of("nobody", "alice", "admin", KEY, "om", "scm", "datanode", "s3g", "recon");

    /** What the page says, and which of the callers below that means. */
    private static final Map<String, Set<String>> PARTIES = Map.ofEntries(
            Map.entry("anyone", EVERYBODY),
            Map.entry("holders of a block token", EVERYBODY),
            Map.entry("users", Set.of("alice", "admin", "om", "scm", "s3g")),
            Map.entry("access keys", Set.of(KEY)),
            Map.entry("administrators", Set.of("admin", "om", "scm")),
            Map.entry("the cluster's daemons", Set.of("om", "scm", "datanode", "s3g", "recon")),
            Map.entry("datanodes", Set.of("datanode")),
            Map.entry("OM", Set.of("om")),
            Map.entry("SCM", Set.of("scm")),
            Map.entry("S3 gateways", Set.of("s3g")),
            Map.entry("Recon", Set.of("recon")));

    /** They have no methods of their own: who passes is told that the call is not implemented. */
    private static final List<BindableService> SERVICES = List.of(
            new OzoneManagerGrpc.OzoneManagerImplBase() {},
            new OmBackupsGrpc.OmBackupsImplBase() {},
            new OmEntriesGrpc.OmEntriesImplBase() {},
            new OmGroupsGrpc.OmGroupsImplBase() {},
            new OmRewritesGrpc.OmRewritesImplBase() {},
            new RaftAdminGrpc.RaftAdminImplBase() {},
            new ScmAdminGrpc.ScmAdminImplBase() {},
            new ScmBlocksGrpc.ScmBlocksImplBase() {},
            new ScmDatanodesGrpc.ScmDatanodesImplBase() {},
            new ScmSecurityGrpc.ScmSecurityImplBase() {},
            new LoginGrpc.LoginImplBase() {},
            new ConsolesGrpc.ConsolesImplBase() {},
            new DatanodeDataGrpc.DatanodeDataImplBase() {},
            new DatanodeCopiesGrpc.DatanodeCopiesImplBase() {},
            new DatanodeDisksGrpc.DatanodeDisksImplBase() {},
            new DatanodeStatesGrpc.DatanodeStatesImplBase() {},
            new LaneGrpc.LaneImplBase() {},
            new DatanodePipelinesGrpc.DatanodePipelinesImplBase() {},
            new LogFeedGrpc.LogFeedImplBase() {},
            new ReconGrpc.ReconImplBase() {});

    @TempDir
    Path directory;

    @Test
    void eachCallIsForThoseWhomThePageNames() throws Exception {
        Settings settings = Settings.of(Map.of(
                "ozone.security.enabled", "true", "ozone.scm.names", "localhost", "ozone.administrators", "admin"));
        AuthorityFiles authority = AuthorityFiles.create(settings, directory, CLUSTER, "localhost", Clock.SYSTEM);
        Map<String, Map<String, Boolean>> expected = new TreeMap<>();
        Map<String, Map<String, Boolean>> found = new TreeMap<>();
        for (Role role : List.of(Role.SCM, Role.OM, Role.DATANODE, Role.RECON)) {
            OwnCertificate own = OwnCertificate.of(directory, role, "localhost");
            try (ServerSecurity security = ServerSecurity.open(settings, own, authority::sign, Clock.SYSTEM);
                    GrpcServer server = server(security)) {
                security.keys()
                        .replace(List.of(SecretKey.newBuilder()
                                .setId(1)
                                .setKey(ByteString.copyFromUtf8("secret"))
                                .build()));
                for (Map.Entry<String, Credentials> caller : callers(security).entrySet()) {
                    try (Channels channels = new Channels(caller.getValue())) {
                        rows().forEach((call, who) -> {
                            MethodDescriptor<byte[], byte[]> method = method(call);
                            if (Role.serving(method.getServiceName()).contains(role)) {
                                Status status = status(channels, server, method);
                                String name = caller.getKey();
                                boolean named = Stream.of(who.split(" and "))
                                        .anyMatch(party -> PARTIES.get(party).contains(name));
                                // SCM refuses the token of an access key for every call.
                                expected.computeIfAbsent(call, key -> new TreeMap<>())
                                        .put(name + " at " + role, named && !(role == Role.SCM && name.equals(KEY)));
                                found.computeIfAbsent(call, key -> new TreeMap<>())
                                        .put(name + " at " + role, status.getCode() == Status.Code.UNIMPLEMENTED);
                            }
                        });
                    }
                }
            }
        }
        assertThat(found).hasSizeGreaterThan(40).isEqualTo(expected);
    }

    private static Map<String, String> rows() {
        Map<String, String> rows = new TreeMap<>();
        try {
            Matcher row = ROW.matcher(Files.readString(Path.of("../docs/reference/rpc-access.md")));
            while (row.find()) {
                rows.put(row.group(1), row.group(2));
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return rows;
    }

    private static GrpcServer server(ServerSecurity security) {
        return GrpcServer.open("test", "127.0.0.1", 0, Runnable::run, SERVICES, List.of(), security);
    }

    private Map<String, Credentials> callers(ServerSecurity security) throws Exception {
        Trust trust = security.credentials().trust();
        Map<String, Credentials> callers = new LinkedHashMap<>();
        callers.put("nobody", new Credentials(trust));
        for (String user : List.of("alice", "admin", KEY)) {
            AccessGrant.Builder grant =
                    AccessGrant.newBuilder().setUser(user).setExpiresMillis(Clock.SYSTEM.millis() + DAY.toMillis());
            if (user.equals(KEY)) {
                grant.setUser("admin").setIam(IamGrant.newBuilder().setAccessId("admin"));
            }
            ByteString token = security.keys().sign(Purpose.ofAccess(grant), grant.build());
            UserAccess access = UserAccess.newBuilder()
                    .setToken(token)
                    .setLifetimeMillis(DAY.toMillis())
                    .build();
            callers.put(
                    user,
                    new Credentials(trust)
                            .withLogin(new UserLogin(() -> access, List.of("unused"), user, Clock.SYSTEM)));
        }
        Authority root =
                new Authority(new OwnCertificate(directory.resolve("ca/root.pem"), Role.AUTHORITY, "", List.of())
                        .read()
                        .orElseThrow());
        for (Role role : List.of(Role.OM, Role.SCM, Role.DATANODE, Role.S3_GATEWAY, Role.RECON)) {
            KeyPair keys = Pem.newKeys();
            Member member = new Member(CLUSTER, role, "host1");
            callers.put(
                    role.label(),
                    new Credentials(
                            new Pem(
                                    keys.getPrivate(),
                                    root.sign(member, keys.getPublic(), List.of(), Instant.now(), DAY)),
                            trust));
        }
        return callers;
    }

    private static MethodDescriptor<byte[], byte[]> method(String call) {
        String name = SERVICES.stream()
                .flatMap(service -> service.bindService().getMethods().stream())
                .map(method -> method.getMethodDescriptor().getFullMethodName())
                .filter(full -> full.endsWith("." + call))
                .findFirst()
                .orElseThrow();
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName(name)
                .setRequestMarshaller(new Bytes())
                .setResponseMarshaller(new Bytes())
                .build();
    }

    private static Status status(Channels channels, GrpcServer server, MethodDescriptor<byte[], byte[]> method) {
        CompletableFuture<Status> ended = new CompletableFuture<>();
        ClientCall<byte[], byte[]> call = channels.to(server.address())
                .newCall(method, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] replies) {
                        ended.complete(statusInBatch(replies));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(status);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(
                CallBatches.batchedMethod(method).isPresent()
                        ? CallBatches.encode(List.of(BatchedCall.getDefaultInstance()))
                                .toByteArray()
                        : new byte[0]);
        call.halfClose();
        return ended.join();
    }

    private static Status statusInBatch(byte[] replies) {
        try {
            return Rpc.toStatus(Rpc.fromDetail(
                            ReplyBatch.parseFrom(replies).getReplies(0).getError(), null))
                    .getStatus();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
    }
}
