package io.ozone.common.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Settings of the cluster's security that daemons and clients share. */
public final class SecuritySettings {
    public static final Setting<Boolean> ENABLED = Setting.flag(
                    "ozone.security.enabled",
                    false,
                    "If true, calls between clients and daemons are encrypted and authenticated. All hosts of a cluster"
                            + " need the same value. ozone.http.policy controls HTTPS separately.")
            .alias("ozone.security.enable");

    public static final Setting<List<Path>> JOIN_SECRET_FILE = Setting.paths(
            "ozone.security.join.secret.file",
            "",
            "This file holds the output of 'ozone scm --join-secret'. A new daemon uses the secret to get its"
                    + " certificate. Or put the secret in the environment variable OZONE_JOIN_SECRET.");

    public static final Setting<List<Path>> CLUSTER_SECRET_FILE = Setting.paths(
            "ozone.security.cluster.secret.file",
            "",
            "This file holds a random secret of at least 32 characters that all hosts of the cluster share. New daemons"
                    + " use it in place of a join secret. Or put the secret in the environment variable OZONE_CLUSTER_SECRET.");

    public static final Setting<List<Path>> CERTIFICATE_FILE = Setting.paths(
            "ozone.security.certificate.file",
            "",
            "Commands and programs on this host sign in with this PEM file. If empty, they use the certificate"
                    + " of a daemon on this host, provided that the user may read it.");

    public static final Setting<List<Path>> TOKEN_FILE = Setting.paths(
            "ozone.security.token.file",
            "",
            "Commands and programs sign in with the token in this file, which 'ozone sh token get' writes. Or"
                    + " name the file in the environment variable OZONE_TOKEN_FILE.");

    public static final Setting<List<String>> S3_ENDPOINT = Setting.list(
            "ozone.client.s3.endpoint",
            "",
            "Commands and programs sign in with an access key, a session or a web identity at these S3 endpoints,"
                    + " such as https://node1:9879. They find the credentials in the usual environment variables of"
                    + " AWS. Or name the endpoints in the environment variable OZONE_S3_ENDPOINT.");

    public static final Setting<String> S3_ACCESS_KEY = Setting.text(
            "ozone.client.s3.access.key",
            "",
            "A program signs in with this access key, and ignores the environment variables of AWS.");

    public static final Setting<String> S3_SECRET_KEY =
            Setting.text("ozone.client.s3.secret.key", "", "This is the secret of ozone.client.s3.access.key.");

    public static final Setting<String> S3_SESSION_TOKEN = Setting.text(
            "ozone.client.s3.session.token",
            "",
            "This is the session token of ozone.client.s3.access.key, if that key is temporary.");

    public static final Setting<List<String>> ADMINISTRATORS = Setting.list(
            "ozone.administrators",
            "",
            "These users may administer the cluster. The users that the daemons run as are always"
                    + " administrators.");

    public static final Setting<Duration> REFRESH_INTERVAL = Setting.duration(
            "ozone.security.refresh.interval",
            "1m",
            "A daemon fetches the secret keys and the list of revoked certificates from SCM at this interval.");

    public static final List<Setting<?>> ALL = List.of(
            ENABLED,
            JOIN_SECRET_FILE,
            CLUSTER_SECRET_FILE,
            CERTIFICATE_FILE,
            TOKEN_FILE,
            S3_ENDPOINT,
            S3_ACCESS_KEY,
            S3_SECRET_KEY,
            S3_SESSION_TOKEN,
            ADMINISTRATORS,
            REFRESH_INTERVAL);

    private SecuritySettings() {}

    /**
     * Whether users need rights: in a secure cluster, unless the settings say otherwise.
     *
     * @param own {@code ozone.acl.enabled}, as the daemon declares it
     */
    public static boolean checksRights(Settings settings, Setting<Boolean> own) {
        return settings.get(settings.isSet(own) ? own : ENABLED);
    }
}
