package io.ozone.common.kerberos;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import javax.security.auth.Subject;
import org.ietf.jgss.ChannelBinding;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;

/**
 * The client's side of one exchange with a service: {@link #token} goes to the service, its reply into {@link #finish}.
 * Then the service is known to be the one that was asked for, and {@link #unwrap} opens what it has wrapped. For one
 * thread.
 */
public final class KerberosClient {
    private final String service;
    private final GSSContext context;
    private final byte[] token;

    private KerberosClient(String service, GSSContext context, byte[] token) {
        this.service = service;
        this.context = context;
        this.token = token;
    }

    static KerberosClient start(Subject subject, String service, ChannelBinding binding) throws Exception {
        return Subjects.callAs(subject, () -> {
            GSSManager manager = GSSManager.getInstance();
            GSSName name = manager.createName(service, Mechanisms.PRINCIPAL_NAME);
            GSSContext context = manager.createContext(name, Mechanisms.KERBEROS, null, GSSContext.DEFAULT_LIFETIME);
            context.requestMutualAuth(true);
            context.requestConf(true);
            context.requestInteg(true);
            context.setChannelBinding(binding);
            return new KerberosClient(service, context, context.initSecContext(new byte[0], 0, 0));
        });
    }

    /** What the service's acceptor must get. It serves for one login and is valid for some minutes. */
    public byte[] token() {
        return token.clone();
    }

    /**
     * Checks the service's reply.
     *
     * @throws OzoneException PERMISSION_DENIED when it is not the service that was asked for
     */
    public void finish(byte[] reply) {
        try {
            context.initSecContext(reply, 0, reply.length);
        } catch (GSSException e) {
            throw notProven(e);
        }
        if (!context.isEstablished() || !context.getMutualAuthState()) {
            throw notProven(null);
        }
    }

    /**
     * Opens a message that the service has wrapped.
     *
     * @throws OzoneException PERMISSION_DENIED when it was changed or comes from somebody else
     */
    public byte[] unwrap(byte[] wrapped) {
        return Mechanisms.unwrap(context, wrapped, service);
    }

    private OzoneException notProven(GSSException cause) {
        return new OzoneException(
                ErrorCode.PERMISSION_DENIED,
                "The server did not prove that it is " + service
                        + ": another server answered, or the reply was changed on its way",
                cause);
    }
}
