package io.ozone.server;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Opens an HTTP server to callers as {@link ServerSettings#HTTP_POLICY} says: plainly, encrypted, or both. */
public final class HttpListeners {
    /** Description of the settings with the addresses for HTTPS. */
    public static final String ADDRESS_DOC =
            "The daemon listens for HTTPS at this address if ozone.http.policy enables HTTPS. If empty, the"
                    + " HTTPS port is the port of the matching http-address setting plus one.";

    private static final String PLAIN = "http-address";
    private static final String SECURE = "https-address";

    private final Settings settings;
    private final HttpPolicy policy;
    private final SslContextFactory.Server tls;

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when HTTPS has no key and certificate */
    public HttpListeners(Settings settings) {
        this.settings = settings;
        this.policy = settings.get(ServerSettings.HTTP_POLICY);
        this.tls = policy.isSecure() ? tls(withOwnFile(settings)) : null;
    }

    /**
     * Adds the connectors, the one of the policy's first word first.
     *
     * @param setting name of the setting with the plain address. That of the encrypted one has {@code https} in place
     *     of {@code http}; by default it is the next port
     * @param connections makes the part that reads HTTP
     */
    public List<ServerConnector> addTo(
            Server server,
            String setting,
            InetSocketAddress where,
            int selectors,
            HttpConfiguration http,
            Function<HttpConfiguration, ConnectionFactory> connections) {
        List<ServerConnector> added = new ArrayList<>();
        if (policy.isPlain()) {
            added.add(connector(server, where, selectors, connections.apply(http)));
        }
        if (policy.isSecure()) {
            HttpConfiguration https = new HttpConfiguration(http);
            // Clients may call by address, or by a name that only their own files know.
            https.addCustomizer(new SecureRequestCustomizer(false));
            added.add(connector(
                    server,
                    secure(settings, setting, where),
                    selectors,
                    AbstractConnectionFactory.getFactories(tls, connections.apply(https))));
        }
        added.forEach(server::addConnector);
        return added;
    }

    /** host:port at which callers reach a started connector, whose setting has this address. */
    public static String address(Settings settings, InetSocketAddress where, ServerConnector connector) {
        boolean listensThere = settings.get(ServerSettings.BIND_HOST).isEmpty();
        return Units.format(listensThere ? connector.getHost() : where.getHostString(), connector.getLocalPort());
    }

    /** The URLs of a server whose setting has this plain address, the one of HTTPS first. */
    public static List<String> urls(Settings settings, String setting, InetSocketAddress where) {
        HttpPolicy policy = settings.get(ServerSettings.HTTP_POLICY);
        List<String> urls = new ArrayList<>();
        if (policy.isSecure()) {
            int port = secure(settings, setting, where).getPort();
            urls.add("https://" + Units.format(where.getHostString(), port));
        }
        if (policy.isPlain()) {
            urls.add("http://" + Units.format(where));
        }
        return urls;
    }

    /** Where a daemon listens for HTTPS whose plain address is this one. */
    private static InetSocketAddress secure(Settings settings, String setting, InetSocketAddress plain) {
        int port = plain.getPort() == 0 ? 0 : plain.getPort() + 1;
        return Units.parseAddress(
                settings.text(setting.replace(PLAIN, SECURE)).orElse(""), plain.getHostString(), port);
    }

    /** No acceptor threads: selectors accept connections, too. */
    private ServerConnector connector(
            Server server, InetSocketAddress where, int selectors, ConnectionFactory... factories) {
        ServerConnector connector = new ServerConnector(server, null, null, null, 0, selectors, factories);
        connector.setHost(ServerSettings.bindHost(settings, where.getHostString()));
        connector.setPort(where.getPort());
        return connector;
    }

    /** Hadoop's installations have the key store in a file of its own, beside the site file. */
    private static Settings withOwnFile(Settings settings) {
        Path file = Settings.defaultDirectory().resolve(settings.get(ServerSettings.KEYSTORE_FILE));
        return settings.get(ServerSettings.KEYSTORE).isEmpty() && Files.isRegularFile(file)
                ? Settings.loadFile(file, Map.of())
                : settings;
    }

    private static SslContextFactory.Server tls(Settings settings) {
        String location = settings.get(ServerSettings.KEYSTORE);
        if (location.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s needs a private key with its certificate: name a PEM file or a key store in %s",
                    ServerSettings.HTTP_POLICY.name(), ServerSettings.KEYSTORE.name());
        }
        ServerKey key = new ServerKey(
                Path.of(location),
                settings.get(ServerSettings.KEYSTORE_PASSWORD),
                settings.get(ServerSettings.KEY_PASSWORD));
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {key.keyManager()}, null, null);
            SslContextFactory.Server factory = new SslContextFactory.Server();
            factory.setSslContext(context);
            return factory;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has TLS", e);
        }
    }
}
