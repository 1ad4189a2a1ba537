package io.ozone.om;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.ozone.common.kerberos.AuthToLocal;
import io.ozone.common.kerberos.KerberosAcceptor;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.om.secret.StoredSecrets;
import io.ozone.om.service.AccessTokens;
import io.ozone.om.service.DelegatedCalls;
import io.ozone.om.service.DelegationTokens;
import io.ozone.om.service.KerberosLogins;
import io.ozone.om.service.KeyLogins;
import io.ozone.om.service.LoginService;
import io.ozone.om.service.TokenRules;
import io.ozone.raft.CommandLog;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.security.HeldToken;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Builds what lets users sign in to an OM of a secure cluster. */
final class OmLogins {
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    private OmLogins() {}

    /**
     * Adds the service for logins to an OM's services, and has these refuse users whose delegation token has ended.
     * Without security the services stay as they are.
     *
     * @param serviceId logical name of the OM group
     * @param clock that of the log's entries
     * @param addresses host:port of each OM by its Raft peer id; may change until the OM has started
     * @param threads for what takes longer
     */
    static List<BindableService> addTo(
            List<? extends BindableService> services,
            Settings settings,
            ServerSecurity security,
            CommandLog<OmCommand, OmReply> node,
            String serviceId,
            Clock clock,
            Map<String, String> addresses,
            StoredSecrets secrets,
            Executor threads) {
        if (!security.isOn()) {
            return List.copyOf(services);
        }
        Optional<AuthToLocal> names = settings.get(KerberosSettings.OM_KEYTAB).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new AuthToLocal(settings.get(KerberosSettings.AUTH_TO_LOCAL), AuthToLocal.Mechanism.HADOOP));
        TokenRules rules = new TokenRules(
                settings.get(TokenSettings.RENEWAL),
                settings.get(TokenSettings.LIFETIME),
                Set.copyOf(settings.get(SecuritySettings.ADMINISTRATORS)),
                name -> names.map(known -> known.user(name)).orElse(name));
        DelegationTokens tokens = new DelegationTokens(node, security.keys(), rules, clock, threads);
        AccessTokens access = new AccessTokens(
                security.keys(), security.credentials(), settings.get(TokenSettings.ACCESS_LIFETIME), Clock.SYSTEM);
        Optional<KerberosLogins> kerberos = names.map(known -> new KerberosLogins(acceptor(settings), known, threads));
        String principal = names.isEmpty() ? "" : settings.get(KerberosSettings.OM_PRINCIPAL);
        LoginService logins = new LoginService(
                node,
                tokens,
                kerberos,
                new KeyLogins(node, secrets, access),
                access,
                () -> template(serviceId, principal, addresses),
                addresses);
        DelegatedCalls check = new DelegatedCalls(node, tokens, addresses);
        return Stream.concat(services.stream(), Stream.of(logins))
                .<BindableService>map(service -> () -> ServerInterceptors.intercept(service, check))
                .toList();
    }

    private static KerberosAcceptor acceptor(Settings settings) {
        return new KerberosAcceptor(KerberosLogin.fromKeytab(
                settings.get(KerberosSettings.OM_PRINCIPAL),
                settings.get(KerberosSettings.OM_KEYTAB).get(0)));
    }

    /** Without an address that stands for all of a machine's: clients then add the one that they have used. */
    private static HeldToken template(String serviceId, String principal, Map<String, String> addresses) {
        return HeldToken.newBuilder()
                .setServiceId(serviceId)
                .setPrincipal(principal)
                .addAllAddresses(new TreeMap<>(addresses)
                        .values().stream()
                                .filter(address -> !WILDCARDS.contains(
                                        Units.parseAddress(address, "", 0).getHostString()))
                                .toList())
                .build();
    }
}
