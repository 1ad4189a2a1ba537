package io.ozone.common.settings;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How daemons, and users and OM, know each other by Kerberos. */
public final class KerberosSettings {
    public static final Setting<String> OM_PRINCIPAL = Setting.text(
            "ozone.om.kerberos.principal",
            "om/_HOST",
            "The OMs use this Kerberos principal. _HOST stands for the host's name. Clients need the same value.");

    public static final Setting<List<Path>> OM_KEYTAB = Setting.paths(
            "ozone.om.kerberos.keytab.file",
            "",
            "This keytab file holds the keys of OM's principal. OM needs it to authenticate the Kerberos users"
                    + " of a secure cluster. If empty, users can't sign in with Kerberos.");

    /** By the name of the rules in {@link io.ozone.common.kerberos.AuthToLocal}. */
    public static final Setting<String> AUTH_TO_LOCAL = Setting.text(
            "hadoop.security.auth_to_local",
            "DEFAULT",
            "These rules map Kerberos principals to short user names, in Hadoop's syntax.");

    public static final Setting<String> CLIENT_PRINCIPAL = Setting.text(
            "ozone.client.kerberos.principal",
            "",
            "A program that has a keytab and no ticket from 'kinit' signs in as this Kerberos principal.");

    public static final Setting<List<Path>> CLIENT_KEYTAB = Setting.paths(
            "ozone.client.kerberos.keytab.file",
            "",
            "This keytab file holds the keys of ozone.client.kerberos.principal.");

    /** By the label of the daemons' role. */
    private static final Map<String, Setting<String>> PRINCIPALS = Map.of(
            "om", OM_PRINCIPAL,
            "scm", principal("hdds.scm", "scm"),
            "datanode", principal("hdds.datanode", "dn"),
            "s3g", principal("ozone.s3g", "s3g"),
            "recon", principal("ozone.recon", "recon"));

    private static final Map<String, Setting<List<Path>>> KEYTABS = Map.of(
            "om", OM_KEYTAB,
            "scm", keytab("hdds.scm"),
            "datanode", keytab("hdds.datanode"),
            "s3g", keytab("ozone.s3g"),
            "recon", keytab("ozone.recon"));

    /** Those of daemons. SCM knows by them which principals may get certificates. */
    public static final List<Setting<?>> OF_DAEMONS = Stream.concat(
                    PRINCIPALS.values().stream(), KEYTABS.values().stream())
            .sorted(Comparator.comparing(Setting::name))
            .toList();

    /** Those that OM reads alone. */
    public static final List<Setting<?>> OF_OM = List.of(AUTH_TO_LOCAL);

    private KerberosSettings() {}

    private static Setting<String> principal(String prefix, String service) {
        return Setting.text(
                prefix + ".kerberos.principal",
                service + "/_HOST",
                "The daemon authenticates as this Kerberos principal to get its certificate. _HOST stands for the"
                        + " host's name.");
    }

    private static Setting<List<Path>> keytab(String prefix) {
        return Setting.paths(
                prefix + ".kerberos.keytab.file",
                "",
                "This keytab file holds the keys of " + prefix
                        + ".kerberos.principal. If empty, the daemon needs a join secret to get its certificate.");
    }

    /** @param role the label of a daemon's role, such as "om" */
    public static Setting<String> principalOf(String role) {
        return PRINCIPALS.get(role);
    }

    public static Setting<List<Path>> keytabOf(String role) {
        return KEYTABS.get(role);
    }
}
