package io.ozone.scm.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import io.ozone.common.time.VirtualClock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.server.security.OwnCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityFilesTest {
    private static final String CLUSTER = "CID-1";
    private static final Settings SETTINGS =
            Settings.of(Map.of("hdds.x509.max.duration", "1000d", "hdds.x509.default.duration", "500d"));

    @TempDir
    Path directory;

    private final VirtualClock clock = new VirtualClock();

    private AuthorityFiles first(Settings settings) {
        return AuthorityFiles.create(settings, directory.resolve("host1"), CLUSTER, "host1", clock);
    }

    private Pem member(AuthorityFiles signer) {
        return OwnCertificate.of(directory.resolve("member"), Role.OM, "host3").request(signer::sign);
    }

    private void check(List<X509Certificate> roots, Pem member) throws Exception {
        Trust trust = new Trust(CLUSTER, roots, Set.of());
        assertThat(trust.check(member.certificates().toArray(X509Certificate[]::new), new Date(clock.millis()))
                        .name())
                .isEqualTo("host3");
    }

    @Test
    void aRenewedRootAndTheOneBeforeAcceptEachOthersMembers() throws Exception {
        AuthorityFiles files = first(SETTINGS);
        List<X509Certificate> roots = files.roots();
        clock.advance(Duration.ofDays(600));
        files.renewIfDue(null);
        assertThat(files.roots()).isEqualTo(roots);
        Pem member = member(files);

        clock.advance(Duration.ofDays(100));
        files.renewIfDue(null);
        assertThat(files.roots()).isNotEqualTo(roots);
        assertThat(Credentials.fingerprint(files.roots().get(0))).isEqualTo(Credentials.fingerprint(roots.get(0)));
        check(files.roots(), member);
        check(roots, member(files));
        assertThat(first(SETTINGS).roots()).isEqualTo(files.roots());

        clock.advance(Duration.ofDays(400));
        files.renewIfDue(null);
        check(files.roots(), member(files));
        check(roots, member(files));
    }

    @Test
    void otherScmsRenewTheirAuthoritiesWithTheRoot() throws Exception {
        AuthorityFiles files = first(SETTINGS);
        Path other = directory.resolve("host2");
        new OwnCertificate(other.resolve("ca/authority.pem"), Role.AUTHORITY, "host2", List.of()).request(files::sign);
        AuthorityFiles second = AuthorityFiles.join(SETTINGS, other, "host2", clock);
        Pem member = member(second);
        check(files.roots(), member);

        clock.advance(Duration.ofDays(700));
        assertThatThrownBy(() -> second.renewIfDue(second::sign)).hasMessageContaining("no key of the root");
        files.renewIfDue(null);
        second.renewIfDue(files::sign);
        assertThat(second.roots()).isEqualTo(files.roots());
        check(files.roots(), member(second));
    }

    /** The cluster's members know the root by its key. */
    @Test
    void anAdministratorsRootIsRenewedFromItsFiles() throws Exception {
        Authority root = Authority.newRoot("company", now(), Duration.ofDays(1000));
        Path file = Files.writeString(directory.resolve("root.pem"), root.key().format());
        Settings settings = SETTINGS.with("hdds.x509.rootca.certificate.file", file.toString())
                .with("hdds.x509.rootca.private.key.file", file.toString());
        AuthorityFiles files = first(settings);
        clock.advance(Duration.ofDays(700));
        files.renewIfDue(null);
        assertThat(files.roots()).containsExactly(root.certificate());

        Authority other = Authority.newRoot("company", now(), Duration.ofDays(1000));
        Files.writeString(file, other.key().format());
        assertThatThrownBy(() -> files.renewIfDue(null))
                .hasMessageContaining("for another key than the cluster's root");

        Authority renewed = root.renewedRoot(now(), Duration.ofDays(1000));
        Files.writeString(file, renewed.key().format());
        clock.advance(Duration.ofDays(1));
        files.renewIfDue(null);
        check(List.of(root.certificate()), member(files));
        check(List.of(renewed.certificate()), member(files));
    }

    @Test
    void anAdministratorsRootIsNotPassedOnAlthoughItsSettingsAreGone() throws Exception {
        Authority root = Authority.newRoot("company", now(), Duration.ofDays(1000));
        Path file = Files.writeString(directory.resolve("root.pem"), root.key().format());
        first(SETTINGS.with("hdds.x509.rootca.certificate.file", file.toString())
                .with("hdds.x509.rootca.private.key.file", file.toString()));

        assertThat(first(SETTINGS).sharedRoot()).isEmpty();
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.millis());
    }
}
