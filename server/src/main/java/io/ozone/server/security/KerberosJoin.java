package io.ozone.server.security;

import com.google.protobuf.ByteString;
import io.ozone.common.kerberos.KerberosClient;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.kerberos.ServicePrincipal;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Role;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;

/** Asks SCM for a daemon's first certificate with its Kerberos principal, in place of a join secret. */
final class KerberosJoin {
    private final KerberosLogin login;
    private final String scmPrincipal;
    private final SecurityCalls calls;
    private final Credentials shown;

    /** @param shown of the calls: takes the root that SCM shows, which SCM's answer must confirm */
    KerberosJoin(Settings settings, Role role, SecurityCalls calls, Credentials shown) {
        this.login = KerberosLogin.fromKeytab(
                settings.get(role.principal()), settings.get(role.keytab()).get(0));
        this.scmPrincipal = settings.get(Role.SCM.principal());
        this.calls = calls;
        this.shown = shown;
    }

    SignReply sign(SignRequest request) {
        return calls.call((stub, authority) -> {
            String host = Units.parseAddress(authority, "", 0).getHostString();
            KerberosClient client = login.connect(ServicePrincipal.at(host, scmPrincipal), request.toByteArray());
            SignReply reply = stub.sign(request.toBuilder()
                    .setKerberos(ByteString.copyFrom(client.token()))
                    .build());
            client.finish(reply.getKerberos().toByteArray());
            shown.requireRoot(client.unwrap(reply.getWrappedRoot().toByteArray()), host);
            return reply;
        });
    }
}
