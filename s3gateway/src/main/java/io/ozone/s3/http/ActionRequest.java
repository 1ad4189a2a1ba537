package io.ozone.s3.http;

import io.ozone.s3.error.S3Error;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A request to STS or IAM. Its parameters are a form in the body, and the signature covers every byte of it. */
public final class ActionRequest {
    private static final int MAX_BYTES = 64 << 10;
    private static final String TYPE = "application/x-www-form-urlencoded";
    private static final String SIGNED_FOR_S3 = "/" + Api.S3.service() + "/aws4_request";

    /** The version of IAM's API, which tells an unsigned request from one for STS. */
    public static final String IAM_VERSION = "2010-05-08";

    private final byte[] body;
    private final Api api;

    private ActionRequest(byte[] body, String authorization) {
        this.body = body;
        boolean forIam = authorization == null
                ? List.of(new String(body, StandardCharsets.ISO_8859_1).split("&"))
                        .contains("Version=" + IAM_VERSION)
                : authorization.contains("/" + Api.IAM.service() + "/aws4_request");
        this.api = forIam ? Api.IAM : Api.STS;
    }

    public Api api() {
        return api;
    }

    /** S3 has no such form, so a form that is not signed for S3 is for STS or IAM. */
    static boolean isSent(Exchange exchange) {
        String type = exchange.header("content-type");
        return exchange.method().equals("POST")
                && exchange.target().level() == Level.SERVICE
                && exchange.target().parameters().isEmpty()
                && type != null
                && type.strip().toLowerCase(Locale.ROOT).startsWith(TYPE)
                && isNotForS3(exchange.header("authorization"));
    }

    private static boolean isNotForS3(String authorization) {
        return authorization == null || (authorization.startsWith("AWS4-") && !authorization.contains(SIGNED_FOR_S3));
    }

    static ActionRequest read(Exchange exchange) throws IOException {
        if (exchange.body().length() > MAX_BYTES) {
            throw tooLong();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            for (ByteBuffer piece = exchange.body().read();
                    piece != null;
                    piece = exchange.body().read()) {
                byte[] more = new byte[piece.remaining()];
                piece.get(more);
                bytes.write(more);
                if (bytes.size() > MAX_BYTES) {
                    throw tooLong();
                }
            }
        } catch (IOException e) {
            throw S3Error.INCOMPLETE_BODY.failure(
                    e, "The body ended after " + bytes.size() + " bytes, or came too slowly");
        }
        return new ActionRequest(bytes.toByteArray(), exchange.header("authorization"));
    }

    private static RuntimeException tooLong() {
        return S3Error.ENTITY_TOO_LARGE.failure("The body has more than the %d bytes that are read here", MAX_BYTES);
    }

    /** As it was sent. */
    public byte[] body() {
        return body.clone();
    }

    /**
     * The target of the request, with the call's parameters.
     *
     * @throws io.ozone.s3.error.S3Exception ValidationError
     */
    public RequestTarget target(RequestTarget sent) {
        List<Parameter> parameters = RequestTarget.parameters(text());
        Set<String> names = new HashSet<>();
        for (Parameter parameter : parameters) {
            // With two Policy parameters it would be unclear which one applies.
            if (!names.add(parameter.name())) {
                throw S3Error.VALIDATION_ERROR.failure("The parameter '%s' is there more than once", parameter.name());
            }
        }
        return new RequestTarget(sent.rawPath(), sent.bucket(), sent.key(), parameters);
    }

    private String text() {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
        } catch (CharacterCodingException e) {
            throw S3Error.VALIDATION_ERROR.failure(e, "The body is not UTF-8");
        }
    }
}
