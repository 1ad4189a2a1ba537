package io.ozone.s3.auth;

import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.ActionRequest;
import io.ozone.s3.http.Api;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.eclipse.jetty.http.HttpFields;

/** Reads the claim of an {@code Authorization} header. */
final class HeaderClaim {
    private HeaderClaim() {}

    static Claim read(HttpFields headers) {
        return read(headers, Api.S3, null);
    }

    /**
     * Claim of a request to STS or IAM. The gateway hashes the body itself: clients send no hash, and a sent one is not
     * trusted.
     */
    static Claim ofCall(HttpFields headers, ActionRequest call) {
        return read(headers, call.api(), Crypto.hex(Crypto.sha256(call.body())));
    }

    /** @param bodyHash null = taken from the header */
    private static Claim read(HttpFields headers, Api api, String bodyHash) {
        String authorization = headers.get("authorization");
        if (!authorization.startsWith(Claim.ALGORITHM)) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The authorization mechanism '%s' is not supported; sign with %s",
                    firstWord(authorization), Claim.ALGORITHM);
        }
        String parts = authorization.substring(Claim.ALGORITHM.length());
        String credential = part(parts, "Credential");
        String signedHeaders = part(parts, "SignedHeaders");
        String signature = part(parts, "Signature");
        String timestamp = timestamp(headers);
        long millis = Timestamps.parse(timestamp);
        if (millis < 0) {
            throw S3Error.ACCESS_DENIED.failure("The x-amz-date '%s' is not of the form 20130524T000000Z", timestamp);
        }
        String payloadHash = bodyHash == null ? headers.get(Claim.CONTENT_SHA256) : bodyHash;
        if (payloadHash == null) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The header %s is missing; send the hash of the body, or %s",
                    Claim.CONTENT_SHA256, Claim.UNSIGNED_PAYLOAD);
        }
        String[] pieces = credentialPieces(credential, api);
        if (pieces == null) {
            throw malformed("the Credential '" + credential + "' is not of the form id/yyyymmdd/region/" + api.service()
                    + "/aws4_request");
        }
        Scope scope = new Scope(pieces[1], pieces[2], pieces[3]);
        if (!timestamp.startsWith(scope.date())) {
            throw malformed(
                    "the Credential's date '" + scope.date() + "' is not that of the timestamp '" + timestamp + "'");
        }
        return new Claim(
                accessId(pieces[0]), scope, split(signedHeaders), signature, timestamp, millis, payloadHash, false, 0);
    }

    /** Jetty reads a header as ISO 8859-1, and most clients send an id that is not ASCII in UTF-8. */
    private static String accessId(String sent) {
        if (CharMatcher.ascii().matchesAllOf(sent)) {
            return sent;
        }
        byte[] bytes = sent.getBytes(StandardCharsets.ISO_8859_1);
        return Utf8.isWellFormed(bytes) ? new String(bytes, StandardCharsets.UTF_8) : sent;
    }

    /** Access id, date, region, service; null when the text is not of that form. The id itself may hold slashes. */
    static String[] credentialPieces(String credential, Api api) {
        int end = credential.length();
        String[] pieces = new String[5];
        for (int i = 4; i > 0; i--) {
            int slash = credential.lastIndexOf('/', end - 1);
            if (slash < 0) {
                return null;
            }
            pieces[i] = credential.substring(slash + 1, end);
            end = slash;
        }
        pieces[0] = credential.substring(0, end);
        // Any region is accepted, and MinIO's admin library signs with an empty one.
        boolean good = !pieces[0].isEmpty()
                && pieces[1].length() == 8
                && pieces[3].equals(api.service())
                && pieces[4].equals(Scope.TERMINATOR);
        return good ? pieces : null;
    }

    static List<String> split(String signedHeaders) {
        List<String> names = new ArrayList<>();
        int start = 0;
        while (start <= signedHeaders.length()) {
            int end = signedHeaders.indexOf(';', start);
            end = end < 0 ? signedHeaders.length() : end;
            names.add(signedHeaders.substring(start, end).toLowerCase(Locale.ROOT));
            start = end + 1;
        }
        return names;
    }

    private static String timestamp(HttpFields headers) {
        String timestamp = headers.get("x-amz-date");
        if (timestamp != null) {
            return timestamp;
        }
        String date = headers.get("date");
        timestamp = date == null ? null : Timestamps.ofDateHeader(date);
        if (timestamp == null && date != null && Timestamps.parse(date) >= 0) {
            return date;
        }
        if (timestamp == null) {
            throw S3Error.ACCESS_DENIED.failure("The request has no x-amz-date and no Date that can be read");
        }
        return timestamp;
    }

    private static String part(String parts, String name) {
        int at = parts.indexOf(name + "=");
        // "Signature=" must not be found at the end of another word.
        while (at > 0 && parts.charAt(at - 1) != ' ' && parts.charAt(at - 1) != ',') {
            at = parts.indexOf(name + "=", at + 1);
        }
        if (at < 0) {
            throw malformed("it has no " + name);
        }
        int start = at + name.length() + 1;
        int end = parts.indexOf(',', start);
        String value = parts.substring(start, end < 0 ? parts.length() : end).strip();
        if (value.isEmpty()) {
            throw malformed("its " + name + " is empty");
        }
        return value;
    }

    private static String firstWord(String text) {
        int space = text.indexOf(' ');
        return space < 0 ? text : text.substring(0, space);
    }

    private static S3Exception malformed(String reason) {
        return S3Error.AUTHORIZATION_HEADER_MALFORMED.failure("The authorization header can't be used: " + reason);
    }
}
