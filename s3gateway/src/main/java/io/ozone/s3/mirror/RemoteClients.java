package io.ozone.s3.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.server.s3.S3Clients;
import io.ozone.wire.om.Remote;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.services.s3.S3Client;

/** Creates clients that call their remote and nothing else: they search for no credentials, region or proxy. */
final class RemoteClients {
    private static final ExecutionAttribute<UnaryOperator<byte[]>> DOCUMENT = new ExecutionAttribute<>("OzoneDocument");

    /** Ten times a listing of a thousand of the longest names. */
    private static final int LONGEST_DOCUMENT = 32 << 20;

    private RemoteClients() {}

    /** @param connections besides those of {@link PartThreads} */
    static S3Client connect(Remote remote, RemoteAddresses addresses, int connections) {
        Apache5HttpClient.Builder http =
                S3Clients.http().dnsResolver(addresses).maxConnections(connections + PartThreads.MOST);
        if (!remote.getTrustedRoots().isEmpty()) {
            TrustManager[] trust = trustOf(remote);
            http.tlsTrustManagersProvider(() -> trust);
        }
        return S3Clients.builder(
                        URI.create(remote.getEndpoint()),
                        remote.getRegion(),
                        AwsBasicCredentials.create(remote.getAccessId(), remote.getSecret()),
                        http,
                        options -> options.addExecutionInterceptor(new Documents()))
                .build();
    }

    /** Passes the response's body through the function first. The SDK's objects lose elements and their order. */
    static Consumer<AwsRequestOverrideConfiguration.Builder> rewriting(UnaryOperator<byte[]> document) {
        return request -> request.putExecutionAttribute(DOCUMENT, document);
    }

    private static TrustManager[] trustOf(Remote remote) {
        try {
            KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
            roots.load(null, null);
            for (Certificate root : CertificateFactory.getInstance("X.509")
                    .generateCertificates(remote.getTrustedRootsBytes().newInput())) {
                roots.setCertificateEntry("root" + roots.size(), root);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(roots);
            return trust.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The certificates of the remote %s can't be read: %s", remote.getName(), e.getMessage());
        }
    }

    private static final class Documents implements ExecutionInterceptor {
        @Override
        public Optional<InputStream> modifyHttpResponseContent(
                Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
            UnaryOperator<byte[]> receiver = attributes.getAttribute(DOCUMENT);
            if (receiver == null) {
                return context.responseBody();
            }
            return context.responseBody().map(body -> new ByteArrayInputStream(receiver.apply(read(body))));
        }

        private static byte[] read(InputStream body) {
            try {
                byte[] document = body.readNBytes(LONGEST_DOCUMENT);
                if (body.read() >= 0) {
                    throw new IOException("The remote has sent a document of more than 32 MB");
                }
                return document;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
