package io.ozone.common.kerberos;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.nio.file.Path;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KeyTab;
import org.ietf.jgss.ChannelBinding;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.Oid;

/**
 * The service's side of exchanges. It takes tokens of {@link KerberosClient}, and SPNEGO tokens of browsers and {@code
 * curl}. It needs the keytab only, which is read again when it changes, and not the KDC. For any number of threads.
 *
 * <p>A host can have several names, for instance one on each network. Tickets for any of them are accepted when their
 * keys are in the keytab: {@code om/inner.example} and {@code om/outer.example} are the same service.
 *
 * <p>The JDK keeps the tokens of the last minutes in the process' memory and refuses them when they come again. Daemons
 * in other processes that share a principal don't know them, and so never take each other's clients for thieves.
 */
public final class KerberosAcceptor {
    /** Tickets of users in very many groups of Active Directory take up to 64 KB. */
    private static final int MOST_BYTES = 128 << 10;

    private final String principal;
    private final Path keytab;
    private final Subject subject;

    /**
     * @param login of a service
     * @throws OzoneException CONFIGURATION when it is a user's login, which has no key
     */
    public KerberosAcceptor(KerberosLogin login) {
        principal = login.principal();
        keytab = login.keytab();
        subject = new Subject(true, Set.of(), Set.of(), Set.of(KeyTab.getUnboundInstance(keytab.toFile())));
    }

    /** A client that has proved who it is. */
    public static final class Accepted {
        private final String principal;
        private final byte[] reply;
        private final GSSContext context;

        private Accepted(String principal, byte[] reply, GSSContext context) {
            this.principal = principal;
            this.reply = reply;
            this.context = context;
        }

        /** The client, such as {@code alice@REALM}; {@link AuthToLocal} gives its short name. */
        public String principal() {
            return principal;
        }

        /** What the client must get, to know the service by it. */
        public byte[] reply() {
            return reply.clone();
        }

        /** Encrypts a message that only this client can open, and that proves to come from this service. */
        public byte[] wrap(byte[] message) {
            return Mechanisms.wrap(context, message);
        }
    }

    /**
     * Checks a client's token.
     *
     * @throws OzoneException PERMISSION_DENIED with the reason
     */
    public Accepted accept(byte[] token) {
        return accept(token, (ChannelBinding) null);
    }

    /** As the other method, and refuses a token that was made for another request, or for none. */
    public Accepted accept(byte[] token, byte[] request) {
        return accept(token, new ChannelBinding(request));
    }

    private Accepted accept(byte[] token, ChannelBinding binding) {
        if (token.length > MOST_BYTES) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "A login of %d bytes is longer than any ticket; at most %d are read", token.length, MOST_BYTES);
        }
        Accepted accepted;
        String service;
        try {
            GSSContext context = Subjects.callAs(subject, KerberosAcceptor::newContext);
            context.setChannelBinding(binding);
            byte[] reply = Subjects.callAs(subject, () -> context.acceptSecContext(token, 0, token.length));
            if (!context.isEstablished()) {
                throw new GSSException(GSSException.DEFECTIVE_TOKEN);
            }
            accepted = new Accepted(context.getSrcName().toString(), reply == null ? new byte[0] : reply, context);
            service = context.getTargName().toString();
        } catch (Exception e) {
            throw Refusals.ofAccept(principal, keytab, e);
        }
        if (!isSameService(service)) {
            // Who has the key of another service can make tickets for it in anybody's name.
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The client %s asked for %s, and this is %s", accepted.principal(), service, principal);
        }
        return accepted;
    }

    private static GSSContext newContext() throws GSSException {
        GSSManager manager = GSSManager.getInstance();
        return manager.createContext(manager.createCredential(
                null,
                GSSCredential.INDEFINITE_LIFETIME,
                new Oid[] {Mechanisms.KERBEROS, Mechanisms.SPNEGO},
                GSSCredential.ACCEPT_ONLY));
    }

    private boolean isSameService(String asked) {
        return withoutHost(asked).equals(withoutHost(principal));
    }

    private static String withoutHost(String service) {
        return service.replaceFirst("/[^@]*", "");
    }
}
