package io.ozone.common.signin;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.wire.security.ConsolePass;
import io.ozone.wire.security.ConsoleRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Set;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Makes and checks the passes by which administrators sign in to consoles without Kerberos.
 *
 * <p>Consoles may speak plain HTTP, and those of datanodes must learn nothing that works elsewhere. So a request
 * carries no token or password. The console names a challenge, and the key of an OM or SCM signs the challenge together
 * with the request. Every daemon can check that signature by the cluster's root, also while OM and SCM are down.
 */
public final class ConsolePasses {
    /** The scheme in the headers Authorization and WWW-Authenticate. The scheme alone asks for a challenge. */
    public static final String SCHEME = "Ozone-Pass";

    private static final String ALGORITHM = "SHA256withECDSA";
    /** The same key signs TLS handshakes, none of which begins with this text. */
    private static final byte[] CONTEXT = "Ozone console pass 1".getBytes(StandardCharsets.US_ASCII);

    private static final Set<Role> SIGNERS = Set.of(Role.OM, Role.SCM);

    private ConsolePasses() {}

    /** Whether consoles accept passes that these credentials sign. */
    public static boolean canSign(Credentials credentials) {
        return credentials
                .certificate()
                .filter(own -> SIGNERS.contains(Member.of(own).role()))
                .isPresent();
    }

    /** @param user the administrator; empty = the holder of the credentials */
    public static ConsolePass sign(Credentials credentials, ConsoleRequest request, String user) {
        X509ExtendedKeyManager keys = credentials.keyManager();
        String alias = keys.getClientAliases("EC", null)[0];
        ConsolePass.Builder pass =
                ConsolePass.newBuilder().setChallenge(request.getChallenge()).setUser(user);
        try {
            for (X509Certificate certificate : keys.getCertificateChain(alias)) {
                pass.addCertificates(ByteString.copyFrom(certificate.getEncoded()));
            }
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(keys.getPrivateKey(alias));
            update(signature, request, user);
            return pass.setSignature(ByteString.copyFrom(signature.sign())).build();
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CONFIGURATION.failure("The certificate's key can't sign: %s", e.getMessage());
        }
    }

    /**
     * Returns the administrator's name. The console checks the challenge itself.
     *
     * @throws OzoneException PERMISSION_DENIED unless an OM or SCM has signed the pass for this request
     */
    public static String verify(ConsolePass pass, String method, String uri, Trust trust) {
        ConsoleRequest request = ConsoleRequest.newBuilder()
                .setChallenge(pass.getChallenge())
                .setMethod(method)
                .setUri(uri)
                .build();
        try {
            X509Certificate[] chain = chainOf(pass);
            Member signer = trust.check(chain, new Date());
            if (!SIGNERS.contains(signer.role())) {
                throw refused("it is signed by " + signer + ", and not by an OM or SCM");
            }
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(chain[0].getPublicKey());
            update(signature, request, pass.getUser());
            if (!signature.verify(pass.getSignature().toByteArray())) {
                throw refused("it was changed, or made for another request");
            }
            return pass.getUser().isEmpty() ? signer.toString() : pass.getUser();
        } catch (GeneralSecurityException e) {
            throw refused(e.getMessage());
        }
    }

    /** The value of the header Authorization. */
    public static String format(ConsolePass pass) {
        return SCHEME + " " + Base64.getEncoder().encodeToString(pass.toByteArray());
    }

    /** @throws OzoneException PERMISSION_DENIED when {@link #format} has not written the text */
    public static ConsolePass parse(String authorization) {
        try {
            return ConsolePass.parseFrom(Base64.getDecoder()
                    .decode(authorization.substring(SCHEME.length()).strip()));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw refused("it can't be read");
        }
    }

    private static X509Certificate[] chainOf(ConsolePass pass) throws GeneralSecurityException {
        if (pass.getCertificatesCount() == 0) {
            throw refused("it has no certificate");
        }
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        X509Certificate[] chain = new X509Certificate[pass.getCertificatesCount()];
        for (int i = 0; i < chain.length; i++) {
            chain[i] = (X509Certificate)
                    factory.generateCertificate(pass.getCertificates(i).newInput());
        }
        return chain;
    }

    /** Each part has its length in front, so that no text can move from one part to the next. */
    private static void update(Signature signature, ConsoleRequest request, String user)
            throws GeneralSecurityException {
        signature.update(CONTEXT);
        for (String part : List.of(request.getChallenge(), request.getMethod(), request.getUri(), user)) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            signature.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
            signature.update(bytes);
        }
    }

    private static OzoneException refused(String reason) {
        return ErrorCode.PERMISSION_DENIED.failure("The pass is refused: %s", reason);
    }
}
