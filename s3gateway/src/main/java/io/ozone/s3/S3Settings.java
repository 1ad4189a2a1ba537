package io.ozone.s3;

import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.settings.Setting;
import io.ozone.server.HttpListeners;
import io.ozone.wire.om.BucketLayout;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Settings of the S3 gateway. */
public final class S3Settings {
    /** Who wraps the keys of SSE-KMS. */
    public enum KmsProvider {
        CLUSTER,
        VAULT
    }

    public static final Setting<String> HTTPS_ADDRESS =
            Setting.text("ozone.s3g.https-address", "", HttpListeners.ADDRESS_DOC);

    public static final Setting<InetSocketAddress> HTTP_ADDRESS = Setting.address(
            "ozone.s3g.http-address",
            "0.0.0.0",
            9878,
            "The gateway serves the S3 endpoint over HTTP at this address. Port 0 selects a free port.");

    public static final Setting<String> ADMIN_HTTPS_ADDRESS =
            Setting.text("ozone.s3g.webadmin.https-address", "", HttpListeners.ADDRESS_DOC);

    public static final Setting<InetSocketAddress> ADMIN_ADDRESS = Setting.address(
            "ozone.s3g.webadmin.http-address",
            "0.0.0.0",
            19878,
            "The gateway serves its HTTP console at this address. Port 0 selects a free port.");

    public static final Setting<InetSocketAddress> WEBSITE_ADDRESS = Setting.address(
            "ozone.s3g.website.http-address",
            "0.0.0.0",
            9880,
            "If this is set, the gateway serves the websites of buckets at this address.");

    public static final Setting<String> WEBSITE_HTTPS_ADDRESS =
            Setting.text("ozone.s3g.website.https-address", "", HttpListeners.ADDRESS_DOC);

    public static final Setting<List<String>> WEBSITE_DOMAIN_NAME = Setting.list(
            "ozone.s3g.website.domain.name",
            "localhost",
            "A subdomain of these domains is the website of the bucket of that name.");

    public static final Setting<List<String>> WEBSITE_HOST_NAMES = Setting.list(
            "ozone.s3g.website.host.names",
            "",
            "Each of these hosts, such as www.example.com, is the website of the bucket with the same name.");

    public static final Setting<Boolean> CONSOLE_ENABLED = Setting.flag(
            "ozone.s3g.console.enabled",
            true,
            "If true, the gateway serves the web console for users at /console/ of ozone.s3g.webadmin.http-address.");

    public static final Setting<Duration> CONSOLE_SESSION = Setting.duration(
            "ozone.s3g.console.session.duration",
            "8h",
            "A session of the web console expires this long after the user has signed in.");

    public static final Setting<String> CONSOLE_S3_URL = Setting.text(
            "ozone.s3g.console.s3.url",
            "",
            "The web console's share links lead to the S3 endpoint at this URL, such as https://s3.example.com. If"
                    + " empty, the links have the console's host name and the gateway's S3 port.");

    public static final Setting<String> VOLUME_NAME = Setting.text(
            "ozone.s3g.volume.name",
            "s3v",
            "This volume holds the S3 buckets. The gateway creates the volume when it is first needed. Set the same"
                    + " value for OM and the S3 gateways.");

    public static final Setting<List<String>> DOMAIN_NAME = Setting.list(
            "ozone.s3g.domain.name",
            "",
            "The gateway treats subdomains of these domains as bucket names (virtual-hosted-style requests). If"
                    + " empty, the gateway accepts only path-style requests.");

    public static final Setting<List<String>> SHARED_NAMES = Setting.list(
            "ozone.s3g.shared.names",
            "",
            "In a secure cluster, the gateway's certificate for S3 and the console is also valid for these host names"
                    + " and IP addresses, such as s3.example.com. A name may begin with '*.' if the rest is in"
                    + " ozone.s3g.domain.name.");

    public static final Setting<List<String>> TRUSTED_PROXIES = Setting.list(
            "ozone.s3g.trusted.proxies",
            "",
            "The gateway believes X-Forwarded-For and X-Forwarded-Proto from these IP addresses and ranges, such as"
                    + " 10.0.0.0/24. Policies, logs and the limit on sign-ins then see the client behind the proxy."
                    + " Each of these proxies must set both headers.");

    public static final Setting<String> REGION = Setting.text(
            "ozone.s3g.region",
            "us-east-1",
            "The gateway reports this region. It accepts requests that are signed for any region.");

    public static final Setting<Integer> LIST_MAX_KEYS = Setting.integer(
            "ozone.s3g.list.max.keys.limit",
            1000,
            1,
            100_000,
            "One page of a listing has at most this many keys, even if the request asks for more.");

    public static final Setting<Long> CLIENT_BUFFER_SIZE = Setting.size(
            "ozone.s3g.client.buffer.size",
            "4MB",
            "The gateway reads this many bytes of an object ahead of the client that downloads it.");

    public static final Setting<BucketLayout> DEFAULT_BUCKET_LAYOUT = Setting.choice(
            "ozone.s3g.default.bucket.layout",
            BucketLayout.class,
            BucketLayout.OBJECT_STORE,
            "Buckets that are created through S3 get this layout: OBJECT_STORE or FILE_SYSTEM_OPTIMIZED.");

    public static final Setting<Boolean> SHARE_MULTIPART_COPIES = Setting.flag(
            "ozone.s3g.copy.share.multipart",
            false,
            "If true, CopyObject also shares the blocks of a multipart upload. The copy then keeps the source's parts,"
                    + " ETag and checksum; AWS gives it the MD5 of its content.");

    public static final Setting<Integer> HTTP_THREADS = Setting.integer(
            "ozone.s3g.http.threads.max",
            2_048,
            8,
            10_000,
            "The gateway processes at most this many requests at the same time. Requests that are waiting for a"
                    + " slow client do not count.");

    public static final Setting<Integer> HTTP_CONNECTIONS = Setting.integer(
            "ozone.s3g.http.connections.max",
            8192,
            16,
            1_000_000,
            "The gateway keeps at most this many connections open. Further clients wait until a connection"
                    + " closes.");

    public static final Setting<Duration> HTTP_IDLE_TIMEOUT = Setting.duration(
            "ozone.s3g.http.idle.timeout",
            "60s",
            "The gateway closes a connection that has transferred no data for this time.");

    public static final Setting<Duration> DOCUMENT_TIMEOUT = Setting.duration(
            "ozone.s3g.http.document.timeout",
            "60s",
            "A document in a request, such as a policy or the fields of a form, must arrive completely within"
                    + " this time. The limit does not apply to object data.");
    public static final Setting<Long> SMALL_OBJECT_SIZE = Setting.size(
            "ozone.s3g.small.object.size",
            "1MB",
            "The gateway receives objects up to this size completely into memory, and then stores them in one"
                    + " step. The limit is 64 MB.");

    public static final Setting<Long> BLOCK_CACHE_SIZE = Setting.size(
            "ozone.s3g.block.cache.size",
            "32MB",
            "The gateway caches the data of objects of up to 64 KB in this much memory, and in at most an eighth of"
                    + " the heap. Each request still asks OM for the current object. 0 disables the cache.");
    public static final Setting<Long> REWRITE_BANDWIDTH = Setting.size(
            "ozone.s3g.rewrite.bandwidth",
            "100MB",
            "The gateway copies at most this many bytes a second for the rewriter, and less while clients are active. With 0, it copies nothing.");
    public static final Setting<Integer> MIRROR_THREADS = Setting.integer(
            "ozone.s3g.mirror.threads",
            16,
            0,
            1024,
            "The gateway copies this many keys of a mirror at once, for two passes and four rounds at a time. With 0, it"
                    + " copies none.");
    public static final Setting<Duration> MIRROR_INTERVAL = Setting.duration(
            "ozone.s3g.mirror.interval",
            "30s",
            "A mirror rests this long between two passes over its source. After this time, a gateway also continues"
                    + " the mirror of a silent one. Give all gateways the same value.");
    public static final Setting<List<String>> REMOTE_NETWORKS = Setting.list(
            "ozone.s3g.remote.networks",
            "",
            "The gateway calls the remotes of mirrors only in these networks, such as 10.0.0.0/8. Empty allows all but"
                    + " loopback. Link-local, multicast and cloud metadata addresses are always refused.");
    public static final Setting<Duration> SECRET_CACHE_TIME = Setting.duration(
            "ozone.s3g.secret.cache.time",
            "3s",
            "The gateway caches an S3 secret and the policies of its user for this time. A revoked secret or"
                    + " permission may therefore keep working for this long.");

    public static final Setting<Boolean> ACL_ENABLED = Setting.flag(
            "ozone.acl.enabled",
            false,
            "If true, authenticated users need a grant from a policy or an ACL to access other users' buckets."
                    + " If false, they may do everything that no policy explicitly denies.");

    public static final Setting<Duration> ACCESS_CACHE_TIME = Setting.duration(
            "ozone.s3g.access.cache.time",
            "2s",
            "The gateway caches a bucket's policy, ACL and public access block for this time. A grant that was"
                    + " revoked through another gateway may keep working for this long.");

    public static final Setting<Boolean> CUSTOMER_KEYS_OVER_HTTP = Setting.flag(
            "ozone.s3g.sse-c.http.allowed",
            true,
            "If true, the gateway accepts customer-provided encryption keys (SSE-C) over connections without"
                    + " TLS. A gateway behind a proxy that terminates TLS needs this.");

    public static final Setting<KmsProvider> KMS_PROVIDER = Setting.choice(
            "ozone.s3g.kms.provider",
            KmsProvider.class,
            KmsProvider.CLUSTER,
            "This provider holds the keys for SSE-KMS: CLUSTER for the cluster itself, or VAULT for HashiCorp"
                    + " Vault.");

    public static final Setting<Boolean> KMS_CREATE = Setting.flag(
            "ozone.s3g.kms.create",
            false,
            "If true, the CLUSTER provider creates any SSE-KMS key when it is first used. If false, the provider"
                    + " creates only the default key; create other keys with 'ozone s3 createkey'.");

    public static final Setting<String> KMS_DEFAULT_KEY = Setting.text(
            "ozone.s3g.kms.default.key.id",
            "aws-s3",
            "SSE-KMS uses this key if neither the request nor the bucket names a key.");

    public static final Setting<String> VAULT_ADDRESS = Setting.text(
            "ozone.s3g.kms.vault.address",
            "",
            "The gateway reaches Vault at this URL, such as https://vault:8200. The VAULT provider requires it.");

    public static final Setting<String> VAULT_TOKEN_FILE = Setting.text(
            "ozone.s3g.kms.vault.token.file",
            "",
            "This file holds the token for Vault. The gateway reads the file for each call, so the token can"
                    + " change without a restart.");

    public static final Setting<String> VAULT_MOUNT = Setting.text(
            "ozone.s3g.kms.vault.mount", "transit", "Vault's transit secrets engine is mounted at this path.");

    public static final Setting<String> VAULT_NAMESPACE = Setting.text(
            "ozone.s3g.kms.vault.namespace",
            "",
            "The gateway uses this Vault namespace. If empty, the gateway uses the root namespace.");

    public static final Setting<Duration> VAULT_TIMEOUT = Setting.duration(
            "ozone.s3g.kms.vault.timeout",
            "5s",
            "The gateway waits at most this long for a connection to Vault, and at most this long for Vault's"
                    + " response.");

    public static final Setting<List<Path>> OIDC_CA_FILES = Setting.paths(
            "ozone.s3g.oidc.ca.files",
            "",
            "The gateway trusts the certificate authorities in these PEM files, besides those of the JVM, when it"
                    + " connects to an OpenID Connect provider. It reads the files when it starts.");

    public static final Setting<Duration> OIDC_TIMEOUT = Setting.duration(
            "ozone.s3g.oidc.timeout",
            "5s",
            "The gateway waits at most this long for each response of an OpenID Connect provider.");

    public static final Setting<String> CONSOLE_OIDC_ISSUER = Setting.text(
            "ozone.s3g.console.oidc.issuer",
            "",
            "Users can sign in to the web console through the OpenID Connect provider with this URL. An administrator"
                    + " must also create the provider in IAM. If empty, users sign in only with key pairs.");

    public static final Setting<String> CONSOLE_OIDC_CLIENT_ID =
            Setting.text("ozone.s3g.console.oidc.client.id", "", "The web console has this client id at the provider.");

    public static final Setting<String> CONSOLE_OIDC_SECRET_FILE = Setting.text(
            "ozone.s3g.console.oidc.client.secret.file",
            "",
            "This file holds the web console's client secret. The gateway reads the file when it starts. If empty,"
                    + " the console is a public client.");

    public static final Setting<List<String>> CONSOLE_OIDC_SCOPES = Setting.list(
            "ozone.s3g.console.oidc.scopes",
            "profile,email",
            "The web console asks the provider for these scopes, besides openid.");

    public static final Setting<List<String>> CONSOLE_OIDC_ROLES = Setting.list(
            "ozone.s3g.console.oidc.roles",
            "",
            "A user who signs in through the provider gets the first of these roles whose trust policy admits the"
                    + " user's token.");

    public static final Setting<Boolean> OLD_SIGNATURES = Setting.flag(
            "ozone.s3g.signature.v2.enabled",
            false,
            "If true, the gateway accepts requests that are signed with Signature Version 2. Such signatures"
                    + " cover neither the body nor the host.");

    public static final Setting<Boolean> ACCESS_LOG = Setting.flag(
            "ozone.s3g.access.log.enabled",
            true,
            "If true, the gateway writes one line for each request to its access log, in the format of S3 server"
                    + " access logs.");

    public static final Setting<Duration> LOG_INTERVAL = Setting.duration(
            "ozone.s3g.access.log.delivery.interval",
            "5m",
            "The gateway delivers a bucket's access log to the target bucket after at most this time. It"
                    + " delivers earlier when 4 MB of lines have accumulated.");

    public static final Setting<Long> LOG_BUFFER_SIZE = Setting.size(
            "ozone.s3g.access.log.delivery.buffer.size",
            "32MB",
            "The gateway uses at most this much memory, and at most a sixteenth of the heap, for undelivered"
                    + " bucket access logs. It drops further lines, and counts them in ozone_s3_log_lines_total.");

    public static final Setting<List<String>> QUIET_AUDITS = Setting.list(
            "ozone.audit.log.debug.cmd.list.s3gaudit",
            "",
            "The gateway writes these actions, such as GET_KEY, to its audit log only when they fail.");

    public static final List<Setting<?>> ALL = List.of(
            HTTPS_ADDRESS,
            ADMIN_HTTPS_ADDRESS,
            HTTP_ADDRESS,
            ADMIN_ADDRESS,
            CONSOLE_ENABLED,
            CONSOLE_SESSION,
            CONSOLE_S3_URL,
            VOLUME_NAME,
            DOMAIN_NAME,
            WEBSITE_ADDRESS,
            WEBSITE_HTTPS_ADDRESS,
            WEBSITE_DOMAIN_NAME,
            WEBSITE_HOST_NAMES,
            SHARED_NAMES,
            TRUSTED_PROXIES,
            REGION,
            LIST_MAX_KEYS,
            CLIENT_BUFFER_SIZE,
            DEFAULT_BUCKET_LAYOUT,
            SHARE_MULTIPART_COPIES,
            HTTP_THREADS,
            HTTP_CONNECTIONS,
            HTTP_IDLE_TIMEOUT,
            DOCUMENT_TIMEOUT,
            SMALL_OBJECT_SIZE,
            BLOCK_CACHE_SIZE,
            REWRITE_BANDWIDTH,
            MIRROR_THREADS,
            MIRROR_INTERVAL,
            REMOTE_NETWORKS,
            InfrequentAccess.CODE,
            SECRET_CACHE_TIME,
            ACL_ENABLED,
            ACCESS_CACHE_TIME,
            CUSTOMER_KEYS_OVER_HTTP,
            KMS_PROVIDER,
            KMS_CREATE,
            KMS_DEFAULT_KEY,
            VAULT_ADDRESS,
            VAULT_TOKEN_FILE,
            VAULT_MOUNT,
            VAULT_NAMESPACE,
            VAULT_TIMEOUT,
            OIDC_CA_FILES,
            OIDC_TIMEOUT,
            CONSOLE_OIDC_ISSUER,
            CONSOLE_OIDC_CLIENT_ID,
            CONSOLE_OIDC_SECRET_FILE,
            CONSOLE_OIDC_SCOPES,
            CONSOLE_OIDC_ROLES,
            OLD_SIGNATURES,
            ACCESS_LOG,
            LOG_INTERVAL,
            LOG_BUFFER_SIZE,
            QUIET_AUDITS);

    private S3Settings() {}
}
