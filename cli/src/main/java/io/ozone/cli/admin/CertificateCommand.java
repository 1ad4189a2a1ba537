package io.ozone.cli.admin;

import io.ozone.cli.Action;
import io.ozone.cli.CliSettings;
import io.ozone.cli.DurationText;
import io.ozone.cli.Output;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.wire.security.CertificateRow;
import io.ozone.wire.security.CleanCertificatesRequest;
import io.ozone.wire.security.ListCertificatesRequest;
import io.ozone.wire.security.RevokeCertificatesRequest;
import io.ozone.wire.security.RotateKeysReply;
import io.ozone.wire.security.RotateKeysRequest;
import io.ozone.wire.security.ScmSecurityGrpc;
import io.ozone.wire.security.ScmSecurityGrpc.ScmSecurityBlockingStub;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that calls SCM's service for certificates. */
abstract class CertificateCommand extends Action {
    /** Calls of one command. */
    interface Calls {
        <T> T call(Function<ScmSecurityBlockingStub, T> call);

        default List<CertificateRow> list() {
            return call(stub -> stub.listCertificates(ListCertificatesRequest.getDefaultInstance()))
                    .getCertificatesList();
        }
    }

    abstract void run(Calls scm);

    @Override
    protected final void run() {
        Settings settings = settings();
        if (!settings.get(SecuritySettings.ENABLED)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The cluster has no certificates: %s is not set", SecuritySettings.ENABLED.name());
        }
        Duration timeout = settings.get(CliSettings.REQUEST_TIMEOUT);
        try (Channels channels = new Channels(ClientCredentials.of(settings))) {
            LeaderCalls leader = new LeaderCalls(
                    channels, ScmEndpoints.SECURITY.of(settings), RetryPolicy.growing(timeout, timeout));
            run(new Calls() {
                @Override
                public <T> T call(Function<ScmSecurityBlockingStub, T> call) {
                    return leader.call((channel, time) -> call.apply(ScmSecurityGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(time.toNanos(), TimeUnit.NANOSECONDS)));
                }
            });
        }
    }

    private static String state(CertificateRow row) {
        if (row.getRevokedMillis() != 0) {
            return "REVOKED";
        }
        return row.getUntilMillis() <= System.currentTimeMillis() ? "EXPIRED" : "VALID";
    }

    @Command(
            description = {
                "List the current and former certificates of the cluster's daemons.",
                "",
                "A daemon renews its certificate automatically when a third of the lifetime remains."
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ozone admin cert list", "  ozone admin cert list --role datanode --state VALID --json"})
    static final class All extends CertificateCommand {
        @Option(
                names = {"-r", "--role"},
                paramLabel = "ROLE",
                description =
                        "List only certificates with this role: scm, om, datanode, s3g, recon, authority or root.")
        private String role;

        @Option(
                names = {"-t", "--type", "--state"},
                paramLabel = "STATE",
                description = "List only certificates in this state: VALID, REVOKED or EXPIRED.")
        private String state;

        @Override
        void run(Calls scm) {
            if (role != null && !role.equals("root") && Role.of(role).isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "There is no role '%s'; there are root, %s",
                        role,
                        String.join(
                                ", ",
                                List.of(Role.values()).stream().map(Role::label).toList()));
            }
            String wanted = state == null ? null : state.toUpperCase(Locale.ROOT);
            if (wanted != null && !List.of("VALID", "REVOKED", "EXPIRED").contains(wanted)) {
                throw ErrorCode.INVALID_ARGUMENT.failure("'%s' is none of VALID, REVOKED and EXPIRED", state);
            }
            try (Output.Rows rows = output().rows("serial", "role", "name", "state", "until", "daysLeft")) {
                scm.list().stream()
                        .filter(row -> role == null || row.getRole().equals(role))
                        .filter(row -> wanted == null || state(row).equals(wanted))
                        .sorted(Comparator.comparing(CertificateRow::getRole)
                                .thenComparing(CertificateRow::getName)
                                .thenComparing(CertificateRow::getUntilMillis))
                        .forEach(row -> rows.add(
                                row.getSerial(),
                                row.getRole(),
                                row.getName(),
                                state(row),
                                Wire.time(row.getUntilMillis()),
                                Math.max(
                                        0,
                                        Duration.ofMillis(row.getUntilMillis() - System.currentTimeMillis())
                                                .toDays())));
            }
        }
    }

    @Command(
            description = "Show one certificate.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin cert info 3f2a")
    static final class Info extends CertificateCommand {
        @Parameters(
                paramLabel = "SERIAL",
                description = "The certificate's serial number, as 'ozone admin cert list' shows it.")
        private String serial;

        @Override
        void run(Calls scm) {
            CertificateRow row = scm.list().stream()
                    .filter(one -> one.getSerial().equalsIgnoreCase(serial))
                    .findFirst()
                    .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                            "No certificate has the serial number '%s'; 'ozone admin cert list' shows them", serial));
            X509Certificate certificate = Pem.certificate(row.getEncoded().toByteArray());
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("serial", row.getSerial());
            fields.put("role", row.getRole());
            fields.put("name", row.getName());
            fields.put("state", state(row));
            fields.put("subject", certificate.getSubjectX500Principal().getName());
            fields.put("issuer", certificate.getIssuerX500Principal().getName());
            fields.put("from", Wire.time(row.getFromMillis()));
            fields.put("until", Wire.time(row.getUntilMillis()));
            fields.put("pem", new Pem(null, List.of(certificate)).format());
            output().record(fields);
        }
    }

    @Command(
            description = {
                "Exclude members from the cluster: revoke all their certificates, and cancel all join secrets.",
                "",
                "A member is one daemon, identified by its first certificate and all renewals of that certificate."
                        + " Daemons that joined under a release before 0.3 count as one member if they have the same role and"
                        + " name, such as gateways named 0.0.0.0.",
                "",
                "The other daemons learn of the revocation within a minute. A revoked OM or datanode still has the"
                        + " keys that sign tokens, so run 'ozone admin scm rotate' next. To let a revoked daemon rejoin,"
                        + " delete its certificate file and give it a new join secret."
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ozone admin cert revoke 3f2a", "  ozone admin cert revoke --role datanode --name host7"})
    static final class Revoke extends CertificateCommand {
        @Parameters(
                arity = "0..*",
                paramLabel = "SERIAL",
                description =
                        "The serial number of any certificate of each member, as 'ozone admin cert list' shows it.")
        private List<String> serials = new ArrayList<>();

        @Option(
                names = {"-r", "--role"},
                paramLabel = "ROLE",
                description = "The role of the members that --name selects.")
        private String role;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "Revoke all members that have this name and the role given with --role.")
        private String name;

        @Override
        void run(Calls scm) {
            if ((role == null) != (name == null) || serials.isEmpty() == (name == null)) {
                throw ErrorCode.INVALID_ARGUMENT.failure("Give either serial numbers, or --role and --name");
            }
            List<CertificateRow> known = scm.list();
            List<String> named = name == null
                    ? serials
                    : known.stream()
                            .filter(row ->
                                    row.getRole().equals(role) && row.getName().equalsIgnoreCase(name))
                            .map(CertificateRow::getSerial)
                            .toList();
            if (named.isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "No certificate is for %s %s; 'ozone admin cert list' shows them", role, name);
            }
            RevokeCertificatesRequest request =
                    RevokeCertificatesRequest.newBuilder().addAllSerials(named).build();
            Set<String> revoked = new LinkedHashSet<>(named);
            revoked.addAll(scm.call(stub -> stub.revokeCertificates(request)).getSerialsList());
            output().done("Revoked: " + String.join(" ", revoked), Map.of("serials", List.copyOf(revoked)));
            known.stream()
                    .filter(row -> revoked.contains(row.getSerial()))
                    .flatMap(row ->
                            nextSteps(row, known.stream().filter(other -> !revoked.contains(other.getSerial()))))
                    .distinct()
                    .forEach(step -> note("%s", step));
        }

        private static Stream<String> nextSteps(CertificateRow revoked, Stream<CertificateRow> others) {
            List<String> steps = new ArrayList<>();
            String role = revoked.getRole();
            String name = revoked.getName();
            if (others.anyMatch(other -> other.getRole().equals(role)
                    && other.getName().equals(name)
                    && state(other).equals("VALID"))) {
                steps.add("Other members named %s %s stay valid; --role and --name revoke them all."
                        .formatted(role, name));
            }
            if (role.equals(Role.SCM.label())) {
                steps.add(
                        "An SCM signs its own certificate. To keep it out, also revoke --role authority --name %s; the daemons that it has signed for must then join again."
                                .formatted(name));
            }
            if (!role.equals(Role.S3_GATEWAY.label()) && !role.equals(Role.RECON.label())) {
                steps.add("The holder still has keys that sign tokens; 'ozone admin scm rotate' replaces them.");
            }
            return steps.stream();
        }
    }

    @Command(
            description = {
                "Replace the keys that sign tokens, for example after you revoke a daemon that has these keys.",
                "",
                "Daemons switch to the new key within five minutes. The former keys expire after the time given with"
                        + " --keep-former, and so do all delegation tokens that those keys signed. Join secrets are cancelled"
                        + " immediately."
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ozone admin scm rotate", "  ozone admin scm rotate --keep-former 0s     after a break-in"})
    static final class RotateKeys extends CertificateCommand {
        @Option(
                names = "--keep-former",
                paramLabel = "TIME",
                converter = DurationText.class,
                description =
                        "How long the former keys remain valid (default: ozone.security.access.token.lifetime, 1h). With a"
                                + " shorter time, clients that have signed in are refused until they sign in again.")
        private Duration keepFormer;

        @Override
        void run(Calls scm) {
            Duration kept = keepFormer != null ? keepFormer : settings().get(TokenSettings.ACCESS_LIFETIME);
            RotateKeysRequest request = RotateKeysRequest.newBuilder()
                    .setKeepFormerMillis(kept.toMillis())
                    .build();
            RotateKeysReply reply = scm.call(stub -> stub.rotateKeys(request));
            Object expiry = Wire.time(reply.getFormerExpireMillis());
            output().done(
                            "Key %d is created. The former keys and their tokens expire by %s."
                                    .formatted(reply.getKeyId(), expiry),
                            Map.of("keyId", reply.getKeyId(), "formerKeysExpire", expiry));
        }
    }

    @Command(
            description = "Remove expired certificates from SCM's records now. SCM also removes them automatically when"
                    + " certificates are renewed.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin cert clean")
    static final class Clean extends CertificateCommand {
        @Override
        void run(Calls scm) {
            int removed = scm.call(stub -> stub.cleanCertificates(CleanCertificatesRequest.getDefaultInstance()))
                    .getRemoved();
            output().done("Forgotten: " + removed, Map.of("removed", removed));
        }
    }
}
