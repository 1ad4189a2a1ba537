package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.harness.network.Network;
import io.ozone.s3.MemoryGateway;
import io.ozone.s3.MemoryObjectStore;
import io.ozone.s3.S3Gateway;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Providers;
import io.ozone.s3.iam.Roles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;
import software.amazon.awssdk.services.sts.model.ExpiredTokenException;
import software.amazon.awssdk.services.sts.model.InvalidIdentityTokenException;

/** A person signs in to the console through a real OpenID Connect server, and a program uses that server's tokens. */
@Timeout(300)
@ResourceLock(Network.INTERFACES)
final class SingleSignOnIT {
    private static final String TRUST = """
            {"Version": "2012-10-17", "Statement": [{
              "Effect": "Allow",
              "Principal": {"Federated": "arn:aws:iam:::oidc-provider/PROVIDER"},
              "Action": "sts:AssumeRoleWithWebIdentity",
              "Condition": {"ForAnyValue:StringEquals": {"PROVIDER:groups": "analysts"}}}]}
            """;

    @TempDir
    Path directory;

    @Test
    void theConsoleAndStsAcceptOnlyTheServersValidTokens() throws Exception {
        try (OidcServer server = new OidcServer(directory);
                Browser browser = new Browser();
                S3Gateway gateway = start(server.issuer);
                S3Client owner = s3(gateway, AwsBasicCredentials.create("owner", "secret"));
                StsClient sts = sts(gateway)) {
            String console = gateway.consoleUrl().orElseThrow();
            server.serve(console + "oidc/callback");
            owner.createBucket(bucket -> bucket.bucket("reports"));

            browser.open(console);
            browser.at(By.linkText("Sign in with localhost"), WebElement::click);
            browser.at(By.name("login"), field -> field.sendKeys("dana", Keys.ENTER));
            browser.at(By.partialLinkText("reports"), WebElement::isDisplayed);
            browser.at(By.tagName("body"), page -> assertThat(page.getText()).contains("dana"));

            try (S3Client program = s3(gateway, assume(sts, server.token(browser, "program")))) {
                assertThat(program.listObjectsV2(list -> list.bucket("reports")).contents())
                        .isEmpty();
                assertThatThrownBy(() -> program.deleteBucket(bucket -> bucket.bucket("reports")))
                        .hasMessageContaining("Access Denied");
            }
            String brief = server.token(browser, "brief");
            String ofStranger = server.token(browser, "stranger");
            String symmetric = server.token(browser, "symmetric");
            assertThatThrownBy(() -> assume(sts, ofStranger))
                    .isInstanceOf(InvalidIdentityTokenException.class)
                    .hasMessageContaining("audience [stranger]");
            assertThatThrownBy(() -> assume(sts, symmetric))
                    .isInstanceOf(InvalidIdentityTokenException.class)
                    .hasMessageContaining("algorithm is 'HS256'");
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> assume(sts, brief)).isInstanceOf(ExpiredTokenException.class));

            browser.open(console + "oidc/callback?code=old&state=old");
            browser.sees("Sign-in failed", "has begun no sign-in");
            browser.photograph(Path.of("target/proof/single-sign-on/failed.png"));
        }
    }

    private S3Gateway start(String issuer) throws IOException {
        MemoryObjectStore store = new MemoryObjectStore(Clock.SYSTEM);
        store.addSecret("owner", "secret", "owner");
        new Iam(store.identities(), Clock.SYSTEM).change(rows -> {
            Providers.create(rows, issuer, List.of("console", "program", "brief", "symmetric"));
            Roles.create(rows, "analysts", TRUST.replace("PROVIDER", Providers.name(issuer)));
            Grants.attach(rows, Kind.ROLE, "analysts", "arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess");
        });
        Path secret = Files.writeString(directory.resolve("secret"), "s3cret:+ 1");
        return MemoryGateway.start(
                store,
                Settings.of(Map.of(
                        "ozone.s3g.console.oidc.issuer",
                        issuer,
                        "ozone.s3g.console.oidc.client.id",
                        "console",
                        "ozone.s3g.console.oidc.client.secret.file",
                        secret.toString(),
                        "ozone.s3g.console.oidc.roles",
                        "analysts")));
    }

    private static AwsCredentials assume(StsClient sts, String token) {
        Credentials issued = sts.assumeRoleWithWebIdentity(request -> request.roleArn(Kind.ROLE.arn("analysts"))
                        .roleSessionName("job")
                        .webIdentityToken(token))
                .credentials();
        return AwsSessionCredentials.create(issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken());
    }

    private static StsClient sts(S3Gateway gateway) {
        return StsClient.builder()
                .endpointOverride(URI.create(gateway.urls().get(0)))
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    private static S3Client s3(S3Gateway gateway, AwsCredentials credentials) {
        return S3Client.builder()
                .endpointOverride(URI.create(gateway.urls().get(0)))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(() -> credentials)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }
}
