package io.ozone.common.signin;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Channel;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.kerberos.KerberosClient;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.kerberos.ServicePrincipal;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Units;
import io.ozone.common.tls.Credentials;
import io.ozone.wire.security.LoginReply;
import io.ozone.wire.security.LoginRequest;
import io.ozone.wire.security.UserAccess;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Signs in with a Kerberos ticket. The client need not know the cluster's root certificate: OM's answer, which only the
 * ticket's owner can open, says which one it is. A server in between that has shown another one gets nothing of use.
 */
final class KerberosProof implements Supplier<UserAccess> {
    private final KerberosLogin login;
    private final String principal;
    private final KnownPeers omAddresses;

    /** @param principal of OMs, such as {@code om/_HOST} */
    KerberosProof(KerberosLogin login, String principal, KnownPeers omAddresses) {
        this.login = login;
        this.principal = principal;
        this.omAddresses = omAddresses;
    }

    @Override
    public UserAccess get() {
        Credentials shown = Credentials.knowingNothing();
        try (Channels channels = new Channels(shown)) {
            return Logins.calls(channels, omAddresses).call((channel, time) -> exchange(channel, time, shown));
        }
    }

    private UserAccess exchange(Channel channel, Duration time, Credentials shown) {
        String host = Units.parseAddress(channel.authority(), "", 0).getHostString();
        KerberosClient client = login.connect(ServicePrincipal.at(host, principal));
        LoginReply reply = Logins.call(
                channel,
                time,
                LoginRequest.newBuilder()
                        .setKerberos(ByteString.copyFrom(client.token()))
                        .build());
        client.finish(reply.getKerberos().toByteArray());
        UserAccess access;
        try {
            access = UserAccess.parseFrom(client.unwrap(reply.getWrappedAccess().toByteArray()));
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.PERMISSION_DENIED.failure("OM's answer to the login can't be read: %s", e.getMessage());
        }
        shown.requireRoot(access.getRootFingerprint().toByteArray(), host);
        return access;
    }
}
