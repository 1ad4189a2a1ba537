package io.ozone.common.kerberos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both sides of exchanges, with a real KDC. */
class KerberosTest {
    private static final String OM = "om/om.example@" + Kdc.REALM;
    private static final String ALIAS = "om/alias.example@" + Kdc.REALM;
    private static final String SCM = "scm/om.example@" + Kdc.REALM;
    private static final String ALICE = "alice@" + Kdc.REALM;
    private static final byte[] MESSAGE = "fingerprint".getBytes(UTF_8);

    @TempDir
    static Path directory;

    private static Kdc kdc;
    private static Path aliceKeytab;
    private static Path omKeytab;
    private static KerberosLogin alice;
    private static KerberosAcceptor om;

    @BeforeAll
    static void start() {
        kdc = Kdc.start(directory);
        aliceKeytab = kdc.keytab("alice", ALICE);
        omKeytab = kdc.keytab("om", OM, ALIAS, SCM);
        alice = KerberosLogin.fromKeytab(ALICE, aliceKeytab);
        om = new KerberosAcceptor(KerberosLogin.fromKeytab(OM, omKeytab));
    }

    @AfterAll
    static void close() {
        if (kdc != null) {
            kdc.close();
        }
    }

    @Test
    void oneTokenEachWayMakesBothSidesKnownAndCarriesMessages() {
        KerberosClient client = alice.connect(OM);
        KerberosAcceptor.Accepted accepted = om.accept(client.token());
        byte[] wrapped = accepted.wrap(MESSAGE);

        client.finish(accepted.reply());

        assertThat(accepted.principal()).isEqualTo(ALICE);
        assertThat(new String(wrapped, UTF_8)).doesNotContain("fingerprint");
        assertThat(client.unwrap(wrapped)).isEqualTo(MESSAGE);
    }

    @Test
    void aServerThatDoesNotAnswerForThisLoginIsRefused() {
        KerberosClient client = alice.connect(OM);
        om.accept(client.token());
        KerberosAcceptor.Accepted another = om.accept(alice.connect(OM).token());

        assertThatThrownBy(() -> client.finish(another.reply()))
                .hasMessageContaining("did not prove that it is " + OM)
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
        assertThatThrownBy(() -> alice.connect(OM).finish(new byte[0])).hasMessageContaining("did not prove");
    }

    @Test
    void aMessageThatWasChangedOrIsForAnotherLoginIsRefused() {
        KerberosClient client = alice.connect(OM);
        KerberosAcceptor.Accepted accepted = om.accept(client.token());
        client.finish(accepted.reply());
        byte[] changed = accepted.wrap(MESSAGE);
        changed[changed.length - 1] ^= 1;
        byte[] another = om.accept(alice.connect(OM).token()).wrap(MESSAGE);

        assertThatThrownBy(() -> client.unwrap(changed)).hasMessageContaining("was changed on its way");
        assertThatThrownBy(() -> client.unwrap(another)).hasMessageContaining("comes from somebody else");
    }

    @Test
    void aServiceGoesByAllNamesOfItsHostButNotByThatOfAnotherService() {
        assertThat(om.accept(alice.connect(ALIAS).token()).principal()).isEqualTo(ALICE);
        assertThatThrownBy(() -> om.accept(alice.connect(SCM).token()))
                .hasMessage("The client alice@OZONE.TEST asked for " + SCM + ", and this is " + OM);
    }

    @Test
    void manyLogInAtTheSameTime() {
        assertThat(IntStream.range(0, 200).parallel().mapToObj(i -> {
                    KerberosClient client = alice.connect(OM);
                    KerberosAcceptor.Accepted accepted = om.accept(client.token());
                    client.finish(accepted.reply());
                    return accepted.principal();
                }))
                .hasSize(200)
                .containsOnly(ALICE);
    }

    @Test
    void aTicketCacheIsALogin() {
        Path cache = kdc.ticketCache("alice", aliceKeytab, ALICE);
        KerberosLogin login = KerberosLogin.fromTicketCache(Optional.of(cache));

        assertThat(login.principal()).isEqualTo(ALICE);
        assertThat(om.accept(login.connect(OM).token()).principal()).isEqualTo(ALICE);
        assertThatThrownBy(() -> new KerberosAcceptor(login)).hasMessageContaining("without a keytab");
    }

    @Test
    void aProgramThatHasLoggedInByItselfIsKnown() throws Exception {
        KerberosLogin login = Subjects.callAs(
                new TicketSource.Keytab(ALICE, aliceKeytab).login(Optional.empty()), KerberosLogin::fromTicketCache);

        assertThat(om.accept(login.connect(OM).token()).principal()).isEqualTo(ALICE);
    }

    @Test
    void aNewKeyInTheKeytabCountsWithoutARestart() {
        String service = "scm/new.example@" + Kdc.REALM;
        Path keytab = kdc.keytab("new", service);
        KerberosAcceptor acceptor = new KerberosAcceptor(KerberosLogin.fromKeytab(service, keytab));
        acceptor.accept(alice.connect(service).token());

        kdc.admin("ktadd", "-k", keytab.toString(), service);
        KerberosLogin later = KerberosLogin.fromKeytab(ALICE, aliceKeytab);

        assertThat(acceptor.accept(later.connect(service).token()).principal()).isEqualTo(ALICE);
        // Who has logged in before has a ticket for the old key.
        assertThat(acceptor.accept(alice.connect(service).token()).principal()).isEqualTo(ALICE);
    }

    /** A new daemon can't tell SCM from a server in between, which would ask for a certificate of its own key. */
    @Test
    void aTokenForOneRequestServesNoOther() {
        byte[] own = "own key".getBytes(UTF_8);
        byte[] other = "other key".getBytes(UTF_8);

        assertThat(om.accept(alice.connect(OM, own).token(), own).principal()).isEqualTo(ALICE);
        assertThatThrownBy(() -> om.accept(alice.connect(OM, own).token(), other))
                .hasMessageContaining("made for another request");
        assertThatThrownBy(() -> om.accept(alice.connect(OM).token(), other))
                .hasMessageContaining("made for another request");
    }
}
