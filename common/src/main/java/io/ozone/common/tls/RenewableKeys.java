package io.ozone.common.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.security.auth.x500.X500Principal;

/**
 * Private keys with certificates that are replaced while a process runs. New connections get the newest ones; a
 * handshake that began with the ones before ends with them.
 */
public final class RenewableKeys extends X509ExtendedKeyManager {
    private static final String ALIAS = "own";

    private final Supplier<X509ExtendedKeyManager> source;
    private Generation current;
    private Generation previous;

    /** The number is in the names that TLS uses for the keys. */
    private record Generation(int number, X509ExtendedKeyManager keys) {
        private String name(String alias) {
            return alias == null ? null : number + "/" + alias;
        }

        private String[] names(String[] aliases) {
            return aliases == null
                    ? null
                    : Arrays.stream(aliases).map(this::name).toArray(String[]::new);
        }
    }

    /** @param source the newest keys: the same object until they change */
    public RenewableKeys(Supplier<X509ExtendedKeyManager> source) {
        this.source = source;
        this.current = new Generation(0, source.get());
        this.previous = current;
    }

    /** The key and certificates of a PEM file, for TLS. */
    public static X509ExtendedKeyManager of(Pem pem) throws GeneralSecurityException {
        if (pem.key() == null || pem.certificates().isEmpty()) {
            throw new GeneralSecurityException("it needs the certificate, those of its issuers, and the private key");
        }
        requireChain(pem.certificates());
        try {
            // The store is never written. PKCS12 would derive a key from the empty password twice, in 10,000 rounds.
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(ALIAS, pem.key(), new char[0], pem.certificates().toArray(X509Certificate[]::new));
            return of(store, new char[0]);
        } catch (IOException e) {
            throw new IllegalStateException("an empty key store can be made", e);
        }
    }

    private static void requireChain(List<X509Certificate> certificates) throws GeneralSecurityException {
        for (int i = 1; i < certificates.size(); i++) {
            X500Principal issuer = certificates.get(i - 1).getIssuerX500Principal();
            if (!issuer.equals(certificates.get(i).getSubjectX500Principal())) {
                throw new GeneralSecurityException(
                        "certificate " + i + " must be followed by that of its issuer " + issuer.getName());
            }
        }
    }

    public static X509ExtendedKeyManager of(KeyStore store, char[] password) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
    }

    private synchronized Generation newest() {
        X509ExtendedKeyManager keys = source.get();
        if (keys != current.keys) {
            previous = current;
            current = new Generation(current.number + 1, keys);
        }
        return current;
    }

    private synchronized X509ExtendedKeyManager of(String name) {
        return (name.startsWith(previous.number + "/") ? previous : current).keys;
    }

    private static String aliasIn(String name) {
        return name.substring(name.indexOf('/') + 1);
    }

    @Override
    public String chooseEngineServerAlias(String kind, Principal[] issuers, SSLEngine engine) {
        Generation newest = newest();
        return newest.name(newest.keys.chooseEngineServerAlias(kind, issuers, engine));
    }

    @Override
    public String chooseServerAlias(String kind, Principal[] issuers, Socket socket) {
        Generation newest = newest();
        return newest.name(newest.keys.chooseServerAlias(kind, issuers, socket));
    }

    @Override
    public String[] getServerAliases(String kind, Principal[] issuers) {
        Generation newest = newest();
        return newest.names(newest.keys.getServerAliases(kind, issuers));
    }

    @Override
    public String chooseEngineClientAlias(String[] kinds, Principal[] issuers, SSLEngine engine) {
        Generation newest = newest();
        return newest.name(newest.keys.chooseEngineClientAlias(kinds, issuers, engine));
    }

    @Override
    public String chooseClientAlias(String[] kinds, Principal[] issuers, Socket socket) {
        Generation newest = newest();
        return newest.name(newest.keys.chooseClientAlias(kinds, issuers, socket));
    }

    @Override
    public String[] getClientAliases(String kind, Principal[] issuers) {
        Generation newest = newest();
        return newest.names(newest.keys.getClientAliases(kind, issuers));
    }

    @Override
    public X509Certificate[] getCertificateChain(String name) {
        return of(name).getCertificateChain(aliasIn(name));
    }

    @Override
    public PrivateKey getPrivateKey(String name) {
        return of(name).getPrivateKey(aliasIn(name));
    }
}
