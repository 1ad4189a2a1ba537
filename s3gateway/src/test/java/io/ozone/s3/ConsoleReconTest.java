package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.access.BuiltInPolicy;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Users;
import io.ozone.wire.recon.ApiReply;
import io.ozone.wire.recon.ApiRequest;
import io.ozone.wire.recon.ReconGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Who reaches Recon's API and the list of mirrors through the console. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConsoleReconTest {
    private static final String USAGE = "recon/api/v1/namespace/usage";
    private static final String USER = "api?/?Action=GetConsoleUser";
    private static final String ANSWER = "[\"a secret name\"]";

    private final List<ApiRequest> asked = new CopyOnWriteArrayList<>();
    private Server recon;
    private TestGateway gateway;
    private int users;

    private final class FakeRecon extends ReconGrpc.ReconImplBase {
        @Override
        public void get(ApiRequest request, StreamObserver<ApiReply> observer) {
            asked.add(request);
            if (request.getPath().equals("/namespace/usage")) {
                Rpc.reply(observer, ApiReply.newBuilder().setJson(ANSWER).build());
            } else {
                Rpc.fail(observer, ErrorCode.NOT_IMPLEMENTED.failure("Recon has no %s", request.getPath()));
            }
        }
    }

    @BeforeAll
    void start() throws IOException {
        recon = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new FakeRecon())
                .build()
                .start();
        gateway = new TestGateway(Map.of("ozone.recon.address", "127.0.0.1:" + recon.getPort()));
    }

    @BeforeEach
    void forget() {
        asked.clear();
    }

    @AfterAll
    void stop() {
        gateway.close();
        recon.shutdownNow();
    }

    @Test
    void anAdministratorGetsReconsAnswersAndItsErrors() {
        ConsoleClient administrator = signIn(true, "Allow", "s3:GetObject");

        assertThat(administrator.json("GET", USER).get("recon").asString()).isEqualTo("recon/");
        assertThat(administrator
                        .get(USAGE + "?path=%2Fa+b%26c%3D%25%2B%C3%A4&Action=x")
                        .body())
                .isEqualTo(ANSWER);
        assertThat(asked.get(0).getParametersMap()).isEqualTo(Map.of("path", "/a b&c=%+ä", "Action", "x"));
        HttpResponse<String> unknown = administrator.get("recon/api/v1/nothing");
        assertThat(unknown.statusCode()).isEqualTo(501);
        assertThat(unknown.body()).contains("Recon has no /nothing");
    }

    @Test
    void otherUsersAndRestrictedAdministratorsNeverReachRecon() {
        for (ConsoleClient client : List.of(
                signIn(false, "Allow", "ozone:GetClusterState"),
                signIn(false, "Allow", "ozone:*"),
                signIn(true, "Deny", "ozone:GetClusterState"))) {
            assertThat(client.json("GET", USER).get("recon").asString()).isNotEqualTo("recon/");
            assertThat(client.get(USAGE).statusCode()).isEqualTo(403);
            assertThat(client.get("api?/?Action=QueryRecon&Path=/namespace/usage")
                            .statusCode())
                    .isEqualTo(403);
        }
        assertThat(new ConsoleClient(gateway.gateway).get(USAGE).body()).contains("InvalidClientTokenId");
        assertThat(asked).isEmpty();
    }

    @Test
    void onlyUnrestrictedAdministratorsListMirrors() {
        String mirrors = "api?/?Action=ListMirrors";
        for (ConsoleClient client :
                List.of(signIn(false, "Allow", "ozone:*"), signIn(true, "Deny", "ozone:GetClusterState"))) {
            assertThat(client.json("GET", USER).at("/may/mirrors").asBoolean()).isFalse();
            assertThat(client.get(mirrors).statusCode()).isEqualTo(403);
        }
        assertThat(new ConsoleClient(gateway.gateway).get(mirrors).statusCode()).isEqualTo(403);
        assertThat(signIn(true, "Allow", "s3:GetObject").get(mirrors).statusCode())
                .isEqualTo(200);
    }

    @Test
    void otherSitesChangesAndEndedSessionsAreRefused() {
        ConsoleClient administrator = signIn(true, "Allow", "s3:GetObject");

        assertThat(administrator.send("POST", USAGE, "").statusCode()).isEqualTo(405);
        administrator.headers.put("Sec-Fetch-Site", "same-site");
        assertThat(administrator.get(USAGE).statusCode()).isEqualTo(403);
        administrator.headers.remove("Sec-Fetch-Site");
        administrator.json("DELETE", "session");
        assertThat(administrator.get(USAGE).body()).contains("its user has signed out");
        assertThat(asked).isEmpty();
    }

    private ConsoleClient signIn(boolean administrator, String effect, String action) {
        String name = "user-" + ++users;
        String policy = """
                {"Version": "2012-10-17", "Statement": {"Effect": "%s", "Action": "%s", "Resource": "*"}}""".formatted(effect, action);
        Iam iam = new Iam(gateway.store.identities(), gateway.clock);
        iam.change(rows -> Users.create(rows, name));
        iam.change(rows -> Grants.putInline(rows, Kind.USER, name, "policy", policy));
        if (administrator) {
            iam.change(rows -> Grants.attach(rows, Kind.USER, name, BuiltInPolicy.ADMINISTRATOR.arn()));
        }
        AccessKeys.Created key = iam.run(rows -> AccessKeys.create(rows, name, 0));
        ConsoleClient client = new ConsoleClient(gateway.gateway);
        assertThat(client.signIn(key.key().getName(), key.secret()).statusCode())
                .isEqualTo(200);
        return client;
    }
}
