package io.ozone.s3.operation;

import io.ozone.s3.body.ContentChecksum;
import io.ozone.s3.error.S3Error;
import java.util.Set;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;

/**
 * Refuses headers that the operation does not support. Ignoring a header for encryption, a lock or a condition would
 * report success for something that did not happen.
 */
public final class HeaderRules {
    /**
     * Headers that every operation may be sent: identity, what asks for nothing, and how the body is framed
     * and checked, which SDKs send without one, too.
     */
    private static final Set<String> COMMON = Set.of(
            "x-amz-date",
            "x-amz-content-sha256",
            "x-amz-security-token",
            "x-amz-user-agent",
            "x-amz-cf-id",
            "x-amz-expected-bucket-owner",
            "x-amz-request-payer",
            "x-amz-api-version",
            "x-amz-te",
            "x-amz-decoded-content-length",
            "x-amz-trailer",
            "x-amz-sdk-checksum-algorithm");

    /** Headers without x-amz that change what an operation does. */
    private static final Set<String> CONDITIONS = Set.of(
            "if-match", "if-none-match", "if-modified-since", "if-unmodified-since", "if-range", "content-range");

    /** Conditions that RFC 9110 13.1.3 and 13.1.5 have ignored in a GET of what has no date, such as a list. */
    private static final Set<String> OF_DATED = Set.of("if-modified-since", "if-range");

    /** Clients with fixed extra headers send these with every request. */
    private static final Set<String> OF_NEW_OBJECTS = Set.of(
            "x-amz-acl",
            "x-amz-grant-*",
            "x-amz-meta-*",
            "x-amz-tagging",
            "x-amz-storage-class",
            "x-amz-website-redirect-location");

    private static final Set<String> METHODS_THAT_STORE = Set.of("PUT", "POST");
    /** An upload has got its properties when it began. */
    private static final Set<String> WITHOUT_PROPERTIES =
            Set.of("UploadPart", "CompleteMultipartUpload", "DeleteObjects");

    /** Only a lifecycle stores it. Other operations ignore it. */
    public static final String TRANSITION_MINIMUM = "x-amz-transition-default-minimum-object-size";

    private static final String AMAZON = "x-amz-";

    private HeaderRules() {}

    /** @throws io.ozone.s3.error.S3Exception NotImplemented */
    public static void check(Match match, HttpFields headers) {
        for (HttpField field : headers) {
            String name = field.getLowerCaseName();
            if (matters(name)
                    && !isCommon(name)
                    && !declared(match.headers(), name)
                    && !(match.method().equals("GET") && OF_DATED.contains(name))
                    && !asksForNothing(name, field)) {
                throw S3Error.NOT_IMPLEMENTED.failure(
                        "The header %s: %s is not implemented for %s; nothing was done",
                        name, name.endsWith("-customer-key") ? "…" : field.getValue(), match.name());
            }
        }
    }

    /** Whether a known header can't change this operation's result. It then must not satisfy a policy's condition. */
    public static boolean hasNoEffect(Match match, HttpField field) {
        String name = field.getLowerCaseName();
        if (!name.startsWith(AMAZON)
                || isCommon(name)
                || declared(match.headers(), name)
                || asksForNothing(name, field)) {
            return false;
        }
        boolean setsNoProperties =
                !METHODS_THAT_STORE.contains(match.method()) || WITHOUT_PROPERTIES.contains(match.name());
        return switch (name) {
            case "x-amz-checksum-mode", "x-amz-bucket-object-lock-token", TRANSITION_MINIMUM -> true;
            case "x-amz-checksum-type" -> setsNoProperties || "FULL_OBJECT".equals(field.getValue());
            case "x-amz-checksum-algorithm" -> setsNoProperties;
            default -> setsNoProperties && declared(OF_NEW_OBJECTS, name);
        };
    }

    /** Whether a header can change what is done. @param name lower case */
    public static boolean matters(String name) {
        return name.startsWith(AMAZON) || CONDITIONS.contains(name);
    }

    private static boolean isCommon(String name) {
        return COMMON.contains(name) || ContentChecksum.Kind.ofHeader(name) != null;
    }

    private static boolean declared(Set<String> headers, String name) {
        if (headers.contains(name)) {
            return true;
        }
        for (String header : headers) {
            if (header.endsWith("*") && name.startsWith(header.substring(0, header.length() - 1))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the value is the default, so that the header has no effect. */
    private static boolean asksForNothing(String name, HttpField field) {
        String value = field.getValue() == null ? "" : field.getValue().strip();
        switch (name) {
            case "x-amz-acl":
                return value.equals("private");
            case "x-amz-bucket-object-lock-enabled":
            case "x-amz-bypass-governance-retention":
                return value.equalsIgnoreCase("false");
            case "x-amz-metadata-directive":
            case "x-amz-tagging-directive":
                // Without a source, the request's own values count in any case. s3fs sends this with uploads.
                return value.equals("REPLACE");
            case "x-amz-storage-class":
                return value.equals("STANDARD");
            case "x-amz-optional-object-attributes":
                // Lists tell it of objects that are brought back from an archive, and there are none.
                return value.equals("RestoreStatus");
            default:
                return false;
        }
    }
}
