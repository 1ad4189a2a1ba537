package io.ozone.s3;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.server.security.OwnCertificate;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The names that all gateways have in their certificates. They are checked at the start, because a name that SCM can't
 * sign would keep a gateway from renewing its certificate.
 */
@NullMarked
public final class SharedNames {
    private static final String WILDCARD = "*.";
    private static final Pattern NAME = Pattern.compile("(\\*\\.)?([\\w-]{1,63}\\.)*(?!\\d+$)[\\w-]{1,63}");
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    /** Normalizing spells out all groups of a valid address. */
    private static final Pattern IPV6 = Pattern.compile("[0-9a-f]{1,4}(:[0-9a-f]{1,4}){7}");
    /** SCM signs certificates of up to 4 KB. */
    private static final int MOST_CHARACTERS = 1_500;

    private SharedNames() {}

    /** @throws OzoneException CONFIGURATION for names that a certificate can't have */
    public static List<String> of(Settings settings) {
        List<String> given = settings.get(S3Settings.SHARED_NAMES);
        int length = String.join(",", given).length();
        if (length > MOST_CHARACTERS) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The shared names have %d characters, and a certificate has room for %d. Give fewer names",
                    length, MOST_CHARACTERS);
        }
        List<String> names = given.stream().map(SharedNames::parse).distinct().toList();
        names.stream()
                .filter(name -> name.startsWith(WILDCARD))
                .forEach(name -> requireDomain(name.substring(WILDCARD.length()), settings));
        return names;
    }

    private static String parse(String text) {
        String name = OwnCertificate.normalize(text.replaceFirst("^\\[(.*)]$", "$1"));
        if (!NAME.matcher(name).matches()
                && !IPV4.matcher(name).matches()
                && !IPV6.matcher(name).matches()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The shared name '%s' is not a host name or an IP address. Write it without scheme and port, such"
                            + " as s3.example.com, in --shared-name or %s",
                    text, S3Settings.SHARED_NAMES.name());
        }
        return name;
    }

    /** Otherwise the gateway would take the first segment of a key for the bucket, and could hit a wrong one. */
    private static void requireDomain(String domain, Settings settings) {
        if (settings.get(S3Settings.DOMAIN_NAME).stream()
                .noneMatch(known -> known.toLowerCase(Locale.ROOT).equals(domain))) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The shared name '*.%s' is for buckets in host names, which also need -D %s=%s",
                    domain, S3Settings.DOMAIN_NAME.name(), domain);
        }
    }
}
