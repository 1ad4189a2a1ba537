package io.ozone.s3.oidc;

import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.Providers;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** What a provider says about itself. Providers for machines, such as Kubernetes, name only their keys. */
record Discovery(String issuer, Map<String, Object> document) {
    /** @throws io.ozone.s3.error.S3Exception IDPCommunicationError when the document is that of another issuer */
    Discovery {
        if (!issuer.equals(document.get("issuer"))) {
            throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                    "%s names the issuer '%s'. The provider's URL must be exactly the issuer, and is '%s'",
                    address(issuer), ForeignText.shown(document.get("issuer")), issuer);
        }
    }

    static URI address(String issuer) {
        return URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
    }

    /** @throws io.ozone.s3.error.S3Exception IDPCommunicationError */
    URI endpoint(String name) {
        // A remote provider must not direct the gateway to the plain ports of the gateway's own machine.
        if (document.get(name) instanceof String url
                && Providers.isSafe(url)
                && (url.startsWith("https:") || issuer.startsWith("http:"))) {
            return URI.create(url);
        }
        throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                "%s must name an https URL as %s, and names '%s'",
                address(issuer), name, ForeignText.shown(document.get(name)));
    }

    /** Whether the provider wants a client's secret in the form, and not in the Authorization header. */
    boolean wantsSecretInForm() {
        return document.get("token_endpoint_auth_methods_supported") instanceof List<?> methods
                && methods.contains("client_secret_post")
                && !methods.contains("client_secret_basic");
    }
}
